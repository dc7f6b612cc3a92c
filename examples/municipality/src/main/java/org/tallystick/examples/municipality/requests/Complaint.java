package org.tallystick.examples.municipality.requests;

import java.util.List;
import java.util.Optional;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * A family's report of an unauthorised action. It is immutable, readable by the auditor, and not erased with the family. It
 * contains no free text or names; those are in an {@link Inquiry}.
 *
 * @param card the card or coupon that is meant, or that has paid
 * @param payment the number of that card's payment
 * @param involved the officers who made the paper or the change, or saw the code
 */
public record Complaint(
        Topic topic, Hash household, Optional<AccountId> card, Optional<Long> payment, List<Hash> involved) {
    /** What a complaint is about. */
    public enum Topic {
        /** A payment in a shop. */
        PAYMENT,
        /** A card or coupon that the family did not request. */
        PAPER,
        /** A change of the bank account. */
        BANK_ACCOUNT,
        /** Someone else has the letter or phone. */
        LETTER,
        /** Reported to an officer. */
        AT_DESK
    }

    /** The outcome of a complaint closed by two officers. Visible to the auditor. */
    public record ComplaintFinding(Hash complaint, boolean isUpheld) {}
}
