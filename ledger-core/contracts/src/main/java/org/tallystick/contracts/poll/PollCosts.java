package org.tallystick.contracts.poll;

import static org.tallystick.contract.group.Group.ADD_UNITS;
import static org.tallystick.contract.group.Group.COMBINE_UNITS;
import static org.tallystick.contract.group.Group.COMPUTED_TERM_UNITS;
import static org.tallystick.contract.group.Group.DECODE_UNITS;
import static org.tallystick.contract.group.Group.ENCODE_UNITS;
import static org.tallystick.contract.group.Group.SCALAR_UNITS;
import static org.tallystick.contract.group.Group.TERM_UNITS;

import org.tallystick.contracts.poll.PollRecords.Terms;
import org.tallystick.contracts.poll.internal.Election;
import org.tallystick.contracts.poll.internal.Words;
import org.tallystick.model.Parameters;

/** Upper bounds on what the calls of a poll take, so that no poll opens whose ballots or count the ledger cannot execute. */
record PollCosts(Terms terms) {
    /** For the rows that a call reads and writes, and the few group operations that every call has. */
    private static final int UNITS_PER_CALL = 30_000;

    /** For the signatures and the other fields of a transaction. */
    private static final int TRANSACTION_OVERHEAD_BYTES = 2_048;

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
        long branches = (Election.ballotSize(terms.protocolQuestions()) / Words.SIZE - 2 * choices()) / 2;
        return choices() * 2 * (DECODE_UNITS + ENCODE_UNITS + 2 * ADD_UNITS)
                + branches * (2 * COMBINE_UNITS + 5 * TERM_UNITS + 2 * ADD_UNITS + 12 * SCALAR_UNITS)
                + terms.questions().size() * (2L * DECODE_UNITS + 2 * ENCODE_UNITS + 6 * COMPUTED_TERM_UNITS);
    }

    /** For each choice it decodes alpha and factor twice: for their own proof, and for the one over all choices. */
    private long decryptionUnits() {
        return choices() * (4 * DECODE_UNITS + 2 * COMBINE_UNITS + 6 * TERM_UNITS + ENCODE_UNITS + 12 * SCALAR_UNITS);
    }

    /** For each choice it decodes and multiplies a factor of each trustee, and the count. */
    private long announcementUnits() {
        long points = terms.threshold() + 1L;
        return choices() * (points * (DECODE_UNITS + TERM_UNITS + 5 * SCALAR_UNITS) + 2 * COMBINE_UNITS + ENCODE_UNITS);
    }

    private long batchUnits() {
        return batchSize() * (DECODE_UNITS + UNITS_PER_VOTER_ROW);
    }

    /** The last verification key: it decodes every commitment, and the first of each trustee once more. */
    private long ceremonyUnits() {
        return (terms.trustees().size() + 1L) * (terms.threshold() + 1) * (DECODE_UNITS + ADD_UNITS + TERM_UNITS);
    }

    /** A decryption is shorter than a ballot, and the commitments are no longer than a share. */
    private long largestMessage() {
        long deal = (terms.trustees().size() + 1L) * (Poll.MAX_SHARE + LENGTH_PREFIX_BYTES);
        return Math.max(
                Election.ballotSize(terms.protocolQuestions()),
                Math.max(deal, batchSize() * (Words.SIZE + LENGTH_PREFIX_BYTES)));
    }

    private long choices() {
        return Election.choices(terms.protocolQuestions());
    }

    private long batchSize() {
        return Math.min(Poll.BATCH_SIZE, terms.credentials().size());
    }
}
