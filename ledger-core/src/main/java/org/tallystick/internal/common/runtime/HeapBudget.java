package org.tallystick.internal.common.runtime;

/**
 * The buffers that peers and clients can fill, each with its share of the maximum heap. A buffer keeps its own limit where that is
 * lower. The rest of the heap is for the {@linkplain CacheSizes caches} and the node's own work.
 */
public enum HeapBudget {
    /** Partially read frames. No larger message can be received. */
    UNFINISHED_FRAMES(11),
    /** Frames queued for peers. */
    SEND_QUEUES(12),
    /** Validators' messages that the engine has not read. */
    VALIDATOR_MESSAGES(6),
    /** Other peers' messages that the engine has not read. */
    OTHER_MESSAGES(3),
    /** Gossiped blocks that block sync has not read. */
    GOSSIPED_BLOCKS(3),
    /** Status messages that block sync has not read. */
    STATUSES(1),
    /** Requested blocks and snapshot chunks that have not been read. Holds any message that can be received. */
    SYNC_RESPONSES(11),
    /** Downloaded blocks that wait for their predecessors or their certificate. */
    DOWNLOADS(4),
    /** Transactions that await their signature checks. */
    UNVERIFIED_TRANSACTIONS(5),
    /** Pending transactions. */
    MEMPOOL(7),
    /** The gateway's requests and responses. */
    GATEWAY(6),
    /** Deposits and application calls in flight. Only a node with attachments or an application has any. */
    UPLOADS(14),
    /** The application's own appends and puts, until their outcome is known. Its node holds several more copies of each. */
    WRITES(7);

    /** A smaller heap gets the budgets of this one, because less would not hold the messages of block sync. */
    public static final long MIN_HEAP_BYTES = 170L << 20;

    private final int percent;

    HeapBudget(int percent) {
        this.percent = percent;
    }

    /** Returns this budget in bytes, for a maximum heap in bytes. */
    public long bytes(long heapBytes) {
        return Math.max(MIN_HEAP_BYTES, heapBytes) / 100 * percent;
    }

    /** Returns a buffer's own limit in bytes, or this budget in this JVM if that is lower. */
    public long limit(long maxBytes) {
        return Math.min(maxBytes, bytes(Runtime.getRuntime().maxMemory()));
    }

    /** Returns the heap in bytes for which this budget has the given size. */
    public long heapFor(long bytes) {
        return (bytes + percent - 1) / percent * 100;
    }
}
