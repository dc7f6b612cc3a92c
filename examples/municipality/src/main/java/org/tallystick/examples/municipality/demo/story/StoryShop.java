package org.tallystick.examples.municipality.demo.story;

import org.tallystick.application.PrintedCode;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.demo.MadeUpTown;
import org.tallystick.examples.municipality.demo.Shopkeepers;
import org.tallystick.examples.municipality.demo.Till;
import org.tallystick.examples.municipality.shops.ShopOperations;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopDetails;
import org.tallystick.model.AccountId;

/** A shop with its one till. */
record StoryShop(ShopDetails details, Scheme scheme, Till till) {
    /** Registers a shop. That gives it no rights. */
    static StoryShop register(MadeUpTown town, ShopDetails details, Scheme scheme) {
        PrivateKey key = PrintedCode.random(ShopOperations.CODE_KIND).key("");
        Shopkeepers.register(town, key, details);
        return new StoryShop(details, scheme, new Till(town, key, details.trade()));
    }

    AccountId account() {
        return till.client().account();
    }

    String iban() {
        return details.iban();
    }
}
