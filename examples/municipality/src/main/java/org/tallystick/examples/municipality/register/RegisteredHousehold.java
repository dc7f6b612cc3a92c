package org.tallystick.examples.municipality.register;

import java.util.List;
import java.util.Optional;

/**
 * A person with the nearest relatives who have a current record. They need not live together; see
 * {@link RegisteredPerson#livesWith}.
 *
 * @param partner the spouse or registered partner, unless that has ended
 * @param children own children of any age, and other minors over whom the person has authority
 */
public record RegisteredHousehold(
        RegisteredPerson person, Optional<RegisteredPerson> partner, List<RegisteredChild> children) {
    /** Whether the person has parental authority or guardianship over a child. */
    public enum ParentalAuthority {
        /** The register says so. */
        YES,
        /** The register names others, or the child is an adult. */
        NO,
        /** The register cannot determine it or is investigating it, or the town may not ask. */
        UNKNOWN
    }

    /** A child, and the authority over it of the household's {@link RegisteredHousehold#person}. */
    public record RegisteredChild(RegisteredPerson person, ParentalAuthority authority) {}

    /** Copies the list. */
    public RegisteredHousehold {
        children = List.copyOf(children);
    }
}
