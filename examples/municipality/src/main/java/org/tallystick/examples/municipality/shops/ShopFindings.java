package org.tallystick.examples.municipality.shops;

import java.util.List;

/**
 * The warnings about a shop's details at the time an order was prepared. As a listed dossier it is readable by the auditor, who
 * cannot read families, and it survives later changes to the other records.
 */
public record ShopFindings(List<Suspicion> suspicions) {
    /** A reason for closer review. */
    public enum Concern {
        /** Another shop has a very similar name. */
        SIMILAR_NAME,
        /** The name contains letters from another script. */
        UNUSUAL_LETTERS,
        /** Another shop has the same chamber of commerce number. */
        SAME_NUMBER,
        /** Another shop has the same address. */
        SAME_ADDRESS,
        /** Another shop has this IBAN. */
        SAME_IBAN,
        /** A similar shop is suspended. */
        LIKE_SUSPENDED,
        /** A family lives at this address. */
        FAMILY_ADDRESS,
        /** A family has this IBAN. */
        FAMILY_IBAN,
        /** The shop's key matches an officer's browser key. */
        STAFF_KEY,
        /** The bank account holder's name closely resembles an officer's. */
        STAFF_NAME
    }

    /**
     * One warning.
     *
     * @param other the name of the shop or officer; never that of a family
     */
    public record Suspicion(Concern concern, String other) {}
}
