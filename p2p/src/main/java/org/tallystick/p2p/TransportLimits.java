package org.tallystick.p2p;

import org.tallystick.internal.common.runtime.HeapBudget;
import org.tallystick.support.Experimental;

/**
 * The resource limits of a transport. All must be positive. On a {@link PeerPort}, the handshake limit and the two totals are
 * shared by all ledgers, and a ledger may use no more of a total than remains free. The other limits apply per ledger.
 *
 * <p>A port lowers the two totals to their shares of the JVM's maximum heap, so that peers cannot exhaust it.
 *
 * @param maxPeers established connections; further ones are rejected with the reason {@code FULL}
 * @param maxHandshakes inbound connections that carry no ledger, and TLS handshakes started per second. The same capacity is
 *     reserved for validator and configured addresses, and again for other members. A further connection evicts one from the
 *     subnet with the highest usage
 * @param maxAddresses addresses discovered from peers; a further one replaces a failing one or one of a node that has more, or
 *     is ignored
 * @param urgentQueueBytes consensus messages queued per peer; at the limit the peer is disconnected
 * @param promptQueueBytes status, requests and announcements queued per peer; at the limit new ones are dropped
 * @param bulkQueueBytes sync responses and gossip queued per peer; at the limit new ones are dropped
 * @param totalQueueBytes bytes queued for all peers, at most 12 % of the heap; an eighth is reserved for consensus messages, and an eighth is divided
 *     among the peers. At the limit a slow peer is disconnected if the frame is a consensus message or its receiver has less
 *     queued. The frame is dropped, unless it is a non-consensus message whose receiver is within its guaranteed part
 * @param totalUnfinishedBytes bytes of incomplete messages from all peers, at most 11 % of the heap; at the limit the largest consumer is disconnected
 * @param inboundBytesPerSecond the read rate limit per peer, with a one-second burst; above it, credit is delayed
 * @param inboundFramesPerSecond the same limit in frame segments
 * @param transactionStoreBytes the cache of published transactions, which peers request promptly or not at all; the oldest are
 *     evicted
 * @param blockStoreBytes the cache of published blocks; the oldest are evicted, but the newest is retained whatever its size
 */
@Experimental
public record TransportLimits(
        int maxPeers,
        int maxHandshakes,
        int maxAddresses,
        long urgentQueueBytes,
        long promptQueueBytes,
        long bulkQueueBytes,
        long totalQueueBytes,
        long totalUnfinishedBytes,
        long inboundBytesPerSecond,
        long inboundFramesPerSecond,
        long transactionStoreBytes,
        long blockStoreBytes) {

    /** Sized for 64 peers and blocks of the maximum size. */
    public static final TransportLimits DEFAULT = new TransportLimits(
            64, 128, 256, 72 << 20, 2 << 20, 72 << 20, 288 << 20, 288 << 20, 256 << 20, 200_000, 4 << 20, 8 << 20);

    /** Checks each limit. */
    public TransportLimits {
        atLeast("maxPeers", maxPeers, 1);
        atLeast("maxHandshakes", maxHandshakes, 1);
        atLeast("maxAddresses", maxAddresses, 1);
        atLeast("urgentQueueBytes", urgentQueueBytes, 1 << 10);
        atLeast("promptQueueBytes", promptQueueBytes, 1 << 10);
        atLeast("bulkQueueBytes", bulkQueueBytes, 1 << 10);
        atLeast("totalQueueBytes", totalQueueBytes, 1 << 10);
        atLeast("totalUnfinishedBytes", totalUnfinishedBytes, 1 << 10);
        atLeast("inboundBytesPerSecond", inboundBytesPerSecond, 1 << 10);
        atLeast("inboundFramesPerSecond", inboundFramesPerSecond, 1);
        atLeast("transactionStoreBytes", transactionStoreBytes, 1);
        atLeast("blockStoreBytes", blockStoreBytes, 1);
    }

    /** Returns a copy with another peer limit. */
    public TransportLimits withMaxPeers(int count) {
        return new TransportLimits(
                count,
                maxHandshakes,
                maxAddresses,
                urgentQueueBytes,
                promptQueueBytes,
                bulkQueueBytes,
                totalQueueBytes,
                totalUnfinishedBytes,
                inboundBytesPerSecond,
                inboundFramesPerSecond,
                transactionStoreBytes,
                blockStoreBytes);
    }

    /** Returns a copy with another limit on pending inbound connections. */
    public TransportLimits withMaxHandshakes(int total) {
        return new TransportLimits(
                maxPeers,
                total,
                maxAddresses,
                urgentQueueBytes,
                promptQueueBytes,
                bulkQueueBytes,
                totalQueueBytes,
                totalUnfinishedBytes,
                inboundBytesPerSecond,
                inboundFramesPerSecond,
                transactionStoreBytes,
                blockStoreBytes);
    }

    /** Returns a copy with other per-peer queue sizes; the total for all peers is four times as much. */
    public TransportLimits withQueues(long urgent, long prompt, long bulk) {
        return new TransportLimits(
                maxPeers,
                maxHandshakes,
                maxAddresses,
                urgent,
                prompt,
                bulk,
                4 * Math.max(urgent, bulk),
                totalUnfinishedBytes,
                inboundBytesPerSecond,
                inboundFramesPerSecond,
                transactionStoreBytes,
                blockStoreBytes);
    }

    /** Returns a copy with another limit on incomplete messages. */
    public TransportLimits withTotalUnfinishedBytes(long bytes) {
        return new TransportLimits(
                maxPeers,
                maxHandshakes,
                maxAddresses,
                urgentQueueBytes,
                promptQueueBytes,
                bulkQueueBytes,
                totalQueueBytes,
                bytes,
                inboundBytesPerSecond,
                inboundFramesPerSecond,
                transactionStoreBytes,
                blockStoreBytes);
    }

    /** Returns a copy with other per-peer rate limits. */
    public TransportLimits withInboundRates(long bytesPerSecond, long framesPerSecond) {
        return new TransportLimits(
                maxPeers,
                maxHandshakes,
                maxAddresses,
                urgentQueueBytes,
                promptQueueBytes,
                bulkQueueBytes,
                totalQueueBytes,
                totalUnfinishedBytes,
                bytesPerSecond,
                framesPerSecond,
                transactionStoreBytes,
                blockStoreBytes);
    }

    /** Returns a copy with other cache sizes for published items. */
    public TransportLimits withStores(long transactionBytes, long blockBytes) {
        return new TransportLimits(
                maxPeers,
                maxHandshakes,
                maxAddresses,
                urgentQueueBytes,
                promptQueueBytes,
                bulkQueueBytes,
                totalQueueBytes,
                totalUnfinishedBytes,
                inboundBytesPerSecond,
                inboundFramesPerSecond,
                transactionBytes,
                blockBytes);
    }

    /** Returns a copy whose totals fit their shares of a heap of the given size in bytes. */
    TransportLimits withinHeap(long heapBytes) {
        return new TransportLimits(
                maxPeers,
                maxHandshakes,
                maxAddresses,
                urgentQueueBytes,
                promptQueueBytes,
                bulkQueueBytes,
                Math.min(totalQueueBytes, HeapBudget.SEND_QUEUES.bytes(heapBytes)),
                Math.min(totalUnfinishedBytes, HeapBudget.UNFINISHED_FRAMES.bytes(heapBytes)),
                inboundBytesPerSecond,
                inboundFramesPerSecond,
                transactionStoreBytes,
                blockStoreBytes);
    }

    private static void atLeast(String name, long value, long min) {
        if (value < min) {
            throw new IllegalArgumentException(name + " is " + value + ", must be at least " + min);
        }
    }
}
