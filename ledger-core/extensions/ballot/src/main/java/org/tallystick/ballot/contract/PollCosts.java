package org.tallystick.ballot.contract;

import static org.tallystick.contract.group.Group.ADD_UNITS;
import static org.tallystick.contract.group.Group.COMBINE_UNITS;
import static org.tallystick.contract.group.Group.COMPUTED_TERM_UNITS;
import static org.tallystick.contract.group.Group.DECODE_UNITS;
import static org.tallystick.contract.group.Group.ENCODE_UNITS;
import static org.tallystick.contract.group.Group.SCALAR_UNITS;
import static org.tallystick.contract.group.Group.TERM_UNITS;

import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.model.Parameters;

/** Upper bounds on the cost of a poll's calls. Prevents opening a poll whose ballots or tally the ledger could not execute. */
record PollCosts(Terms terms) {
    /** Base cost of a call: row reads and writes, plus a few group operations. */
    private static final int UNITS_PER_CALL = 30_000;

    /** Allowance for a transaction's signatures and other fields. */
    private static final int TRANSACTION_OVERHEAD_BYTES = 2_048;

    /** The contract's own steps for each point or scalar that it reads, formats and hashes. */
    private static final int UNITS_PER_WORD = 120;

    private static final int UNITS_PER_VOTER_ROW = 60;
    private static final int LENGTH_PREFIX_BYTES = 4;

    boolean fit(Parameters limits) {
        long ofCount = Math.max(decryptionUnits(), announcementUnits());
        long units = Math.max(Math.max(ballotUnits(), ofCount), Math.max(batchUnits(), ceremonyUnits()));
        return UNITS_PER_CALL + units <= limits.maxResourceLimit()
                && TRANSACTION_OVERHEAD_BYTES + largestMessage() <= limits.maxTransactionBytes();
    }

    /** Each choice is decoded and added to the tally; each branch of a proof has two commitments; each question has a sum. */
    private long ballotUnits() {
        long words = Election.ballotSize(terms.protocolQuestions()) / Words.SIZE;
        long branches = (words - 2 * choices()) / 2;
        return words * UNITS_PER_WORD
                + choices() * 2 * (DECODE_UNITS + ENCODE_UNITS + 2 * ADD_UNITS)
                + branches * (2 * COMBINE_UNITS + 5 * TERM_UNITS + 2 * ADD_UNITS + 12 * SCALAR_UNITS)
                + terms.questions().size() * (2L * DECODE_UNITS + 2 * ENCODE_UNITS + 6 * COMPUTED_TERM_UNITS);
    }

    /** Decodes each choice's alpha and factor twice: for the per-choice proof and for the combined proof. */
    private long decryptionUnits() {
        return choices()
                * (4 * DECODE_UNITS
                        + 2 * COMBINE_UNITS
                        + 6 * TERM_UNITS
                        + ENCODE_UNITS
                        + 12 * SCALAR_UNITS
                        + 2 * UNITS_PER_WORD);
    }

    /** For each choice, decodes and multiplies one factor per trustee, plus the count. */
    private long announcementUnits() {
        long points = terms.threshold() + 1L;
        return choices()
                * (points * (DECODE_UNITS + TERM_UNITS + 5 * SCALAR_UNITS + UNITS_PER_WORD)
                        + 2 * COMBINE_UNITS
                        + ENCODE_UNITS);
    }

    private long batchUnits() {
        return batchSize() * (DECODE_UNITS + UNITS_PER_VOTER_ROW + UNITS_PER_WORD);
    }

    /** Cost of the last verification key, which decodes every commitment, and each trustee's first commitment again. */
    private long ceremonyUnits() {
        return (terms.trustees().size() + 1L)
                * (terms.threshold() + 1)
                * (DECODE_UNITS + ADD_UNITS + TERM_UNITS + UNITS_PER_WORD);
    }

    /** A decryption is shorter than a ballot, and the commitments are no longer than a share. */
    private long largestMessage() {
        long deal = (terms.trustees().size() + 1L) * (TrusteeRecords.MAX_SHARE + LENGTH_PREFIX_BYTES);
        return Math.max(
                Election.ballotSize(terms.protocolQuestions()),
                Math.max(deal, batchSize() * (Words.SIZE + LENGTH_PREFIX_BYTES)));
    }

    private long choices() {
        return Election.choices(terms.protocolQuestions());
    }

    private long batchSize() {
        return Math.min(PollRecords.BATCH_SIZE, terms.credentials().size());
    }
}
