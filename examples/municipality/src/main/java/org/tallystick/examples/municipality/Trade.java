package org.tallystick.examples.municipality;

import org.tallystick.contracts.entitlement.SchemeRecords.Product;

/** A shop's line of business. */
public enum Trade {
    CLOTHES,
    TOYS,
    BICYCLES,
    SPORT,
    CULTURE,
    SCHOOL;

    /** The product for which a shop of this trade is admitted. */
    public Product product() {
        return new Product(name());
    }
}
