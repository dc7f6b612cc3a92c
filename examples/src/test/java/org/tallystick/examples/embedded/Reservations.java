package org.tallystick.examples.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.embedded.TokenLedger.call;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contracts.entitlement.Entitlement;
import org.tallystick.contracts.entitlement.HolderRecords.Activate;
import org.tallystick.contracts.entitlement.HolderRecords.Instruction;
import org.tallystick.contracts.entitlement.HolderRecords.Relay;
import org.tallystick.contracts.entitlement.PaymentRecords.Booking;
import org.tallystick.contracts.entitlement.PaymentRecords.Mode;
import org.tallystick.contracts.entitlement.PaymentRecords.Pass;
import org.tallystick.contracts.entitlement.PaymentRecords.Pay;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.RightRecords.Issue;
import org.tallystick.contracts.entitlement.RightRecords.Medium;
import org.tallystick.contracts.entitlement.RightRecords.Possession;
import org.tallystick.contracts.entitlement.SchemeRecords.Admit;
import org.tallystick.contracts.entitlement.SchemeRecords.Product;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Rules;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.contracts.entitlement.SchemeRecords.SetScheme;
import org.tallystick.contracts.entitlement.SchemeRecords.SetState;
import org.tallystick.contracts.entitlement.SchemeRecords.State;
import org.tallystick.contracts.entitlement.SchemeRecords.Terms;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.node.cluster.LocalCluster;

/** Sets up a scheme of the town delft, which the governors issue. */
record Reservations(LocalCluster cluster, Scheme scheme) {
    /** Starts a scheme in which a shop holds a reservation. */
    PaymentId reserve(AccountClient shop) {
        AccountId right = new AccountId(Hash.ZERO);
        PrivateKey letter = PrivateKey.generate(new SecureRandom());
        PrivateKey phone = PrivateKey.generate(new SecureRandom());
        Instant now = cluster.node(0).now().truncatedTo(ChronoUnit.SECONDS);
        Instant soon = now.plus(Duration.ofMinutes(10));
        Amount all = Amount.of(30_000);
        var governors = new AccessContract.Holder(Entitlement.ISSUER, GovernanceContract.ACCOUNT, "delft");
        cluster.decide(
                new AccessContract.GrantToGuest(governors, AccessContract.Terms.UNLIMITED),
                new AccessContract.GrantToGuest(
                        new AccessContract.Holder(Entitlement.CLERK, shop.id(), "delft"),
                        AccessContract.Terms.UNLIMITED),
                new SetScheme(
                        scheme, new Terms(Instant.EPOCH, now.plus(Duration.ofDays(365)), all, all, Rules.money())),
                new SetState(scheme, State.ACTIVE),
                new Admit(scheme, shop.id(), List.of()),
                new Issue(scheme, right, Quantity.cents(30_000), List.of(AccountCodec.idOf(letter.publicKey()))));
        Activate activate = new Activate(sign(phone, new Possession(right, Medium.PHONE, 0, soon)));
        call(shop, new Relay(sign(letter, new Instruction(activate, 0, soon))));
        Pass pass = new Pass(
                Mode.RESERVATION, Optional.of(shop.id()), new Product("bicycle"), Quantity.cents(9_000), 1, soon);
        Pay pay = Pay.of(sign(phone, pass));
        assertThat(call(shop, pay)).isEqualTo(Booking.RESERVED);
        return pay.id();
    }

    private <T extends Statement> Signed<T> sign(PrivateKey key, T statement) {
        Ledger ledger = cluster.node(0);
        return ledger.state()
                .codec(statement.getClass())
                .sign(ledger.chainId(), statement, AccountCodec.idOf(key.publicKey()), key);
    }

    private static <R> R call(AccountClient sender, Call<R> call) {
        return sender.callForOutcome(call).join().resultOrThrow();
    }
}
