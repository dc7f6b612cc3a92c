package org.tallystick.examples.municipality.demo.story;

import org.tallystick.application.PrintedCode;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.Shopkeepers;
import org.tallystick.examples.municipality.demo.Till;
import org.tallystick.examples.municipality.shops.ShopOperations;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopDetails;
import org.tallystick.model.AccountId;

/** A simulated shop with one point of sale. */
record ScenarioShop(ShopDetails details, Scheme scheme, Till till) {
    /** Registers a shop, without granting it any rights. */
    static ScenarioShop register(DemoTown town, ShopDetails details, Scheme scheme) {
        PrivateKey key = PrintedCode.random(ShopOperations.CODE_KIND).key("");
        Shopkeepers.register(town, key, details);
        return new ScenarioShop(details, scheme, new Till(town, key, details.trade()));
    }

    AccountId account() {
        return till.client().account();
    }

    String iban() {
        return details.iban();
    }
}
