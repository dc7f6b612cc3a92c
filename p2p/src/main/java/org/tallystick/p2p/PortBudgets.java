package org.tallystick.p2p;

/**
 * The memory budgets of a port, which do not grow with the number of ledgers.
 *
 * @param queues frames queued for writing
 * @param unfinished partially read frames
 * @param calls payloads being handed to the I/O thread
 * @param caches the ids and items cached for gossip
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
