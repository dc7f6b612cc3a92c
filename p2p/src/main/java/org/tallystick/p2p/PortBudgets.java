package org.tallystick.p2p;

/**
 * The memory of a port, which does not grow with the number of its ledgers.
 *
 * @param queues frames that wait to be written
 * @param unfinished frames of which a part has been read
 * @param calls payloads on their way to the I/O thread
 * @param caches the ids and items that gossip keeps
 */
record PortBudgets(ByteBudget queues, ByteBudget unfinished, ByteBudget calls, ByteBudget caches) {
    private static final long CALL_BYTES = 72L << 20;
    private static final long MIN_CACHE_BYTES = 72L << 20;

    static PortBudgets of(TransportLimits limits) {
        long stores = limits.transactionStoreBytes() + limits.blockStoreBytes();
        return new PortBudgets(
                new ByteBudget(limits.totalQueueBytes()),
                new ByteBudget(limits.totalUnfinishedBytes()),
                new ByteBudget(CALL_BYTES),
                new ByteBudget(Math.max(MIN_CACHE_BYTES, 4 * stores)));
    }
}
