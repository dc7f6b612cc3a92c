package org.tallystick.model;

import java.util.List;
import java.util.Objects;

/**
 * A transaction with its signatures.
 *
 * @param body what is asked
 * @param witnesses one to {@link #MAX_WITNESSES} signatures over the body, in ascending order of their keys, no key
 *     twice
 * @param sponsorWitnesses the same of the body's sponsor; none without one, and until it has signed
 */
public record SignedTransaction(
        Transaction body, List<TransactionSignature> witnesses, List<TransactionSignature> sponsorWitnesses) {
    /** The most signatures that one account gives a transaction. */
    public static final int MAX_WITNESSES = 16;

    /** Checks count and order, and copies the lists. */
    public SignedTransaction {
        Objects.requireNonNull(body, "body");
        witnesses = List.copyOf(witnesses);
        sponsorWitnesses = List.copyOf(sponsorWitnesses);
        check(witnesses);
        if (!sponsorWitnesses.isEmpty()) {
            check(sponsorWitnesses);
            if (body.sponsor().isEmpty()) {
                throw new IllegalArgumentException("a transaction that names no sponsor has no signatures of one");
            }
        }
    }

    /** With the sender's signatures alone. */
    public SignedTransaction(Transaction body, List<TransactionSignature> witnesses) {
        this(body, witnesses, List.of());
    }

    private static void check(List<TransactionSignature> witnesses) {
        if (witnesses.isEmpty() || witnesses.size() > MAX_WITNESSES) {
            throw new IllegalArgumentException("a transaction carries 1 to 16 signatures, not " + witnesses.size());
        }
        for (int i = 1; i < witnesses.size(); i++) {
            if (witnesses.get(i - 1).key().compareTo(witnesses.get(i).key()) >= 0) {
                throw new IllegalArgumentException("signatures must ascend by key, without duplicates");
            }
        }
    }
}
