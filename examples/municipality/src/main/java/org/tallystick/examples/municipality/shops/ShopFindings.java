package org.tallystick.examples.municipality.shops;

import java.util.List;

/**
 * The warnings about a shop's details at the time an order was prepared. As a listed dossier it is readable by the auditor, who
 * cannot read families, and it survives later changes to the other records.
 */
public record ShopFindings(List<Suspicion> suspicions) {
    /** A reason for closer review. */
    public enum Concern {
        /** Another shop has nearly this name. */
        SIMILAR_NAME,
        /** The name has letters of another script. */
        UNUSUAL_LETTERS,
        /** Another shop has this number at the chamber of commerce. */
        SAME_NUMBER,
        /** Another shop is in this house. */
        SAME_ADDRESS,
        /** Another shop has this IBAN. */
        SAME_IBAN,
        /** A shop that it resembles is suspended. */
        LIKE_SUSPENDED,
        /** A family lives in this house. */
        FAMILY_ADDRESS,
        /** A family has this IBAN. */
        FAMILY_IBAN,
        /** The shop's key is that of an officer's browser. */
        STAFF_KEY,
        /** The bank account is in nearly the name of an officer. */
        STAFF_NAME
    }

    /**
     * One warning.
     *
     * @param other the name of the shop or officer; never that of a family
     */
    public record Suspicion(Concern concern, String other) {}
}
