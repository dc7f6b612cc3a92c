package org.tallystick.examples.municipality.polls;

import java.time.Instant;
import java.util.List;
import org.tallystick.model.Hash;

/**
 * The values of the letter template {@link #TEMPLATE}. The voting code is the letter's only code.
 *
 * @param chainId the ledger to which the letter's QR code pins the voting page
 * @param recoveries the ids of that ledger's recoveries, which the page must accept
 * @param isReplacement whether it follows a cancellation
 */
public record VotingLetter(
        String poll,
        String name,
        Instant opens,
        Instant closes,
        Hash chainId,
        List<Hash> recoveries,
        boolean isReplacement) {
    /** The name of the template. */
    public static final String TEMPLATE = "poll";
}
