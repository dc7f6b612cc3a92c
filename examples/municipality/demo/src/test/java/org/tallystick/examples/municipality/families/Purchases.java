package org.tallystick.examples.municipality.families;

import java.time.Duration;
import java.util.Optional;
import org.tallystick.api.Ledger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contracts.entitlement.PaymentRecords.Mode;
import org.tallystick.contracts.entitlement.PaymentRecords.Pass;
import org.tallystick.contracts.entitlement.PaymentRecords.Pay;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.Residents;
import org.tallystick.examples.municipality.demo.Residents.Resident;
import org.tallystick.examples.municipality.demo.Shopkeepers;

/** Lets a family spend. */
final class Purchases {
    private Purchases() {}

    /** The family's phone pays at a new shop. */
    static PaymentId make(DemoTown town, Resident family, Scheme scheme, long cents) {
        PrivateKey phone = Residents.activate(town, family, scheme);
        PrivateKey shop = Shopkeepers.admitted(town, Trade.TOYS, scheme);
        Ledger ledger = town.ledger();
        Pass pass = new Pass(
                Mode.EXACT,
                Optional.of(AccountCodec.idOf(shop.publicKey())),
                Trade.TOYS.product(),
                Quantity.cents(cents),
                1,
                town.now().plus(Duration.ofMinutes(5)));
        Pay pay = Pay.of(ledger.state()
                .codec(Pay.class)
                .sign(ledger.chainId(), pass, AccountCodec.idOf(phone.publicKey()), phone));
        town.catchUp();
        ledger.account(shop).callForOutcome(pay).join().resultOrThrow();
        town.catchUp();
        return pay.id();
    }
}
