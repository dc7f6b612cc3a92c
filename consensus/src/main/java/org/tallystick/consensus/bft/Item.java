package org.tallystick.consensus.bft;

import java.util.List;
import java.util.Optional;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.ProposedBlock;

/** An item in a consensus message. */
sealed interface Item
        permits Item.Unsigned,
                Item.VoteQuery,
                Item.SignedVoteReport,
                Item.BarrierReport,
                Certificate,
                BftProposal,
                Vote {
    /** Unsigned requests and responses. */
    sealed interface Unsigned extends Item {}

    /** Requests a non-final block. */
    record BlockRequest(Hash block) implements Unsigned {}

    /** A block, authenticated by its hash. */
    record BlockReply(ProposedBlock block) implements Unsigned {}

    /**
     * Requests the certificates of a range of views, and the newest finalization.
     *
     * @param from the first view
     * @param to the last, less than {@link Limits#MAX_RANGE} further
     */
    record CertificateRequest(long from, long to) implements Unsigned {
        public CertificateRequest {
            if (from < 0 || to < from || to - from >= Limits.MAX_RANGE || to > Limits.MAX_VIEW) {
                throw new IllegalArgumentException("invalid view range: " + from + " to " + to);
            }
        }
    }

    /**
     * Queries which of a validator's votes the receiver has seen.
     *
     * @param validator the requester
     * @param nonce identifies this start of the requester
     * @param signature by the requester's voting key; verified unless its own node delivers the query
     */
    record VoteQuery(int validator, long nonce, Bytes signature) implements Item {}

    /**
     * The response to a {@link VoteQuery} from a connected validator. Counts only when the reporter's own node delivers it, which
     * makes it authentic without a signature.
     *
     * @param about the validator asked about
     * @param nonce that of the query, which makes the report fresh
     * @param height that of the reporter's last final block
     * @param highest its vote with the highest view that the reporter holds, if any
     */
    record VoteReport(int about, long nonce, long height, Optional<Vote> highest) implements Unsigned {}

    /** The response to a relayed {@link VoteQuery}, signed with the reporter's voting key. Counts from any sender. */
    record SignedVoteReport(VoteReport report, int reporter, Bytes signature) implements Item {}

    /** Queries whether the receiver considers the epoch open. */
    record EpochQuery() implements Unsigned {}

    /**
     * The response to {@link EpochQuery}: the sender, a voting validator, has cast no vote that could end the epoch. Counts
     * only when the reporter's own node delivers it.
     */
    record EpochReport() implements Unsigned {}

    /**
     * Queries the receiver's highest notarized view, for a read barrier.
     *
     * @param validator the requester, to which the response to a relayed query goes; -1 for an observer
     * @param finalView that of the requester's head; the response includes only later certificates
     */
    record BarrierQuery(int validator, Hash nonce, long finalView) implements Unsigned {}

    /**
     * The response to a batch of {@link BarrierQuery} items, signed with the reporter's voting key. Counts from any sender.
     *
     * @param view the highest with a notarization or finalization that the reporter had after those queries arrived
     * @param nonces those of the queries, 1 to {@link Limits#MAX_BARRIER_NONCES}
     */
    record BarrierReport(int reporter, long view, List<Hash> nonces, Bytes signature) implements Item {
        public BarrierReport {
            nonces = List.copyOf(nonces);
            if (nonces.isEmpty() || nonces.size() > Limits.MAX_BARRIER_NONCES) {
                throw new IllegalArgumentException("invalid number of nonces: " + nonces.size());
            }
        }

        BarrierReport withSignature(Bytes signed) {
            return new BarrierReport(reporter, view, nonces, signed);
        }
    }
}
