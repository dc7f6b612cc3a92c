package org.tallystick.spi.consensus;

import java.util.List;
import java.util.Optional;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.storage.SigningWatermark;
import org.tallystick.spi.storage.VoteJournal;
import org.tallystick.support.Experimental;

/** An input to a consensus protocol. */
@Experimental
public sealed interface EngineEvent {
    /**
     * The first event, once.
     *
     * @param head header of the last final block
     * @param headHash its hash
     * @param certificate the certificate of exactly that block; empty for genesis, and when only a descendant's is known
     * @param journal what this node persisted earlier, in order
     * @param readyTransactions as in {@link PendingTransactions}
     * @param epochInfo the epoch information after the head; its configuration is that of the {@link EngineContext}
     * @param watermark how far this node has signed; see {@link Effect.RaiseWatermark}. If the journal ends below it, the engine
     *     must not sign anything that could conflict with the missing records
     * @param nonce a non-negative number for this start, by which the engine recognises fresh responses. Its low 35 bits are
     *     random, and the others are the system clock's minute, so a later start usually has a higher one
     */
    record Start(
            BlockHeader head,
            Hash headHash,
            Bytes certificate,
            List<VoteJournal.Entry> journal,
            int readyTransactions,
            EpochInfo epochInfo,
            SigningWatermark watermark,
            long nonce)
            implements EngineEvent {
        /** Creates an event for tests, without a watermark and with the nonce 0. */
        public Start(
                BlockHeader head,
                Hash headHash,
                Bytes certificate,
                List<VoteJournal.Entry> journal,
                int readyTransactions,
                EpochInfo epochInfo) {
            this(head, headHash, certificate, journal, readyTransactions, epochInfo, SigningWatermark.NONE, 0);
        }
    }

    /**
     * A consensus message was received. It has not been validated.
     *
     * @param from the delivering node, which is not necessarily the author
     * @param relayed whether the message was relayed for a node that is not directly connected. If so, the author is unknown,
     *     and anything that depends on the author's identity must be ignored
     */
    record Received(NodeId from, Bytes message, boolean relayed) implements EngineEvent {
        /** Creates an event for a message that was not relayed. */
        public Received(NodeId from, Bytes message) {
            this(from, message, false);
        }
    }

    /**
     * The result of {@link Effect.Verify}.
     *
     * @param request the request id
     * @param allGood whether every signature of the request is good
     */
    record Verified(long request, boolean allGood) implements EngineEvent {}

    /**
     * The result of {@link Effect.Build}.
     *
     * @param request the request id
     * @param block the new block; empty when there was nothing to order and an empty block was not asked for, or when
     *     the parent is not known here. It counts as checked and valid. Empty says nothing of transactions that came
     *     after the effect: a {@link PendingTransactions} between the two asks for another try
     * @param epochInfo the epoch information after the block; present if the block is
     */
    record Built(long request, Optional<ProposedBlock> block, Optional<EpochInfo> epochInfo) implements EngineEvent {}

    /** The result of {@link Effect.Check}. */
    record Checked(Hash block, CheckResult result) implements EngineEvent {}

    /**
     * So many validators report that they could not reproduce a block's result that the others cannot finalize it. The engine
     * may abandon the block without waiting for a timeout. The reports are unsigned, and may come from faulty validators.
     *
     * @param block the hash of a block that this node has built or checked
     */
    record BlockRejected(Hash block) implements EngineEvent {}

    /**
     * A validator has recently reported a different result for a transaction, so proposals may fail however long the engine waits.
     * The engine should keep its timeouts from growing, for example by finalizing an empty block. Repeated about twice per second
     * while the dispute lasts. The report may be false.
     */
    record ResultsDisputed() implements EngineEvent {}

    /** The result of {@link Effect.Compute}. */
    record Computed(long request, Bytes result) implements EngineEvent {}

    /**
     * The result of {@link Effect.Sign}.
     *
     * @param signature empty if the key is unavailable
     */
    record Signed(long request, Optional<Bytes> signature) implements EngineEvent {}

    /**
     * The application waits for a read barrier; the engine responds with {@link Effect.CompleteBarrier}. Sent only to an engine
     * that {@linkplain ConsensusEngine#supportsReadBarrier supports it}. The node repeats the event with backoff while it waits,
     * so that the engine can retransmit.
     *
     * @param nonce unpredictable; a new one replaces the previous barrier
     */
    record ReadBarrier(Hash nonce) implements EngineEvent {}

    /** A timer fired. Not sent for cancelled or replaced timers. */
    record TimerFired(int timer) implements EngineEvent {}

    /**
     * The number of pending transactions that are ready for ordering, based on the final state. Sent when new ones arrive and
     * when the count drops to zero.
     *
     * @param blockCostMillis the time that this node has recently needed to execute and commit a block, rounded down. Execution
     *     counts for no more than the commit. An engine may batch for longer while blocks are expensive
     * @param isRationed whether the node rations execution time, so that batching would only delay the clients that use little
     * @param lanes the number of account lanes with pending transactions, at most {@code readyTransactions}. Each stands for one
     *     caller, since a client reuses a lane only when it has the receipts of all transactions in it
     */
    record PendingTransactions(int readyTransactions, int blockCostMillis, boolean isRationed, int lanes)
            implements EngineEvent {
        /** Creates the event for transactions that each have a lane of their own. */
        public PendingTransactions(int readyTransactions, int blockCostMillis, boolean isRationed) {
            this(readyTransactions, blockCostMillis, isRationed, readyTransactions);
        }

        /** Creates the event of a node on which blocks take no time. */
        public PendingTransactions(int readyTransactions) {
            this(readyTransactions, 0, false);
        }
    }

    /**
     * A block has become final here and is on disk, through {@link Effect.Finalize} or by catching up. Heights may be
     * skipped: all blocks before it are final too. The last block of an epoch is never skipped.
     *
     * @param certificate the certificate of exactly that block; empty when only a descendant's is known here
     * @param epochInfo the epoch information after the block; a changed epoch number starts a new epoch
     */
    record Finalized(BlockHeader head, Hash hash, Bytes certificate, EpochInfo epochInfo) implements EngineEvent {}

    /** A peer connected; it may have missed any earlier message. */
    record PeerConnected(NodeId peer) implements EngineEvent {}
}
