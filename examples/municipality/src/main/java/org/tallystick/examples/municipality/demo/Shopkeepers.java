package org.tallystick.examples.municipality.demo;

import java.util.List;
import org.tallystick.application.Secrets;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.shops.ShopsPart.AddSampleShop;

/** Makes up shops for tests. */
public final class Shopkeepers {
    private Shopkeepers() {}

    /** Two officers admit a new shop to some schemes. Returns its key. */
    public static PrivateKey admitted(MadeUpTown town, Trade trade, Scheme... schemes) {
        PrivateKey key = town.key("shop " + Secrets.random());
        town.carryOut(new AddSampleShop(AccountCodec.idOf(key.publicKey()), trade, List.of(schemes)));
        return key;
    }
}
