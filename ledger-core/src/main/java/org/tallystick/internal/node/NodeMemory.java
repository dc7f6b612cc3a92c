package org.tallystick.internal.node;

import java.util.Optional;
import org.tallystick.internal.common.runtime.HeapBudget;
import org.tallystick.internal.node.engine.CompactReceiver;
import org.tallystick.internal.node.engine.ConsensusDriver;
import org.tallystick.internal.node.mempool.Mempool;
import org.tallystick.internal.node.mempool.TransactionAdmission;
import org.tallystick.internal.node.sync.ChainSynchronizer;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Parameters;
import org.tallystick.support.ThrottledLogger;

/**
 * Limits a node's buffers to their {@linkplain HeapBudget shares of the heap}. A buffer exceeds its share if the ledger's blocks
 * need that, and the node then warns that its heap is too small. Called by one thread at a time.
 */
final class NodeMemory {
    private static final ThrottledLogger LOG = ThrottledLogger.of(NodeMemory.class);

    /** A multiple of the block size, with which the transport holds three blocks that arrive at once. */
    private static final int BLOCKS_PER_HEAP = 28;

    /** The default limit of the send queues, which a larger heap does not raise. */
    private static final long MAX_BROADCAST_BYTES = 288L << 20;

    /** For votes, and for an engine's message with several small blocks. */
    private static final long EXTRA_CONSENSUS_BYTES = 4L << 20;

    /** For the headers and the certificate of gossiped blocks. */
    private static final long EXTRA_GOSSIP_BYTES = 1L << 20;

    private final long heapBytes;
    private final ConsensusDriver driver;
    private final CompactReceiver receiver;
    private final ChainSynchronizer synchronizer;
    private final Mempool mempool;
    private final TransactionAdmission admission;
    private volatile long appliedEpoch = -1;

    NodeMemory(
            long heapBytes,
            ConsensusDriver driver,
            CompactReceiver receiver,
            ChainSynchronizer synchronizer,
            Mempool mempool,
            TransactionAdmission admission) {
        this.heapBytes = heapBytes;
        this.driver = driver;
        this.receiver = receiver;
        this.synchronizer = synchronizer;
        this.mempool = mempool;
        this.admission = admission;
    }

    /** Applies the limits for the active configuration, once per epoch. */
    void apply(LedgerConfig config) {
        if (config.validators().epoch() == appliedEpoch) {
            return;
        }
        appliedEpoch = config.validators().epoch();
        Parameters parameters = config.parameters();
        long twoBlocks = 2L * parameters.maxBlockBytes();
        driver.limitToHeap(heapBytes, twoBlocks + EXTRA_CONSENSUS_BYTES);
        receiver.limitToHeap(heapBytes, twoBlocks + EXTRA_CONSENSUS_BYTES, parameters.maxBlockTransactions());
        synchronizer.limitToHeap(heapBytes, twoBlocks + EXTRA_GOSSIP_BYTES);
        mempool.limitMemory(HeapBudget.MEMPOOL.bytes(heapBytes), parameters.maxTransactionBytes());
        admission.limitMemory(HeapBudget.UNVERIFIED_TRANSACTIONS.bytes(heapBytes));
        shortage(heapBytes, parameters.maxBlockBytes(), config.validators().size())
                .ifPresent(text -> LOG.warn("{}", text));
    }

    /** Returns the problem and its remedy if a heap is too small for full blocks, which a leader sends to every other validator. */
    static Optional<String> shortage(long heapBytes, int maxBlockBytes, int validators) {
        long broadcast = Math.min(MAX_BROADCAST_BYTES, (validators - 1L) * maxBlockBytes);
        long needed = Math.max(
                HeapBudget.MIN_HEAP_BYTES,
                Math.max((long) BLOCKS_PER_HEAP * maxBlockBytes, HeapBudget.SEND_QUEUES.heapFor(broadcast)));
        if (heapBytes >= needed) {
            return Optional.empty();
        }
        long neededMib = (needed + (1 << 20) - 1) >> 20;
        return Optional.of("the heap of " + (heapBytes >> 20) + " MiB is too small: with max_block_bytes "
                + maxBlockBytes + " and " + validators + " validators, a node needs " + neededMib
                + " MiB. Under load it may lose peers or run out of memory; give it more memory, or start it with -Xmx"
                + (neededMib + neededMib / 7) + "m"); // a collector may reserve an eighth of -Xmx
    }
}
