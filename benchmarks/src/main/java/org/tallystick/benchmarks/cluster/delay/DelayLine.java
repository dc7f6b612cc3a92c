package org.tallystick.benchmarks.cluster.delay;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.PriorityQueue;
import org.tallystick.testkit.sim.SimProfile;

/**
 * A queue that delays each packet by the latency between its two nodes, preserving order per pair. A packet is an Ethernet
 * frame in VXLAN (RFC 7348); the last byte of a MAC address is the node number, from 1. Not thread-safe.
 */
final class DelayLine {
    /** About 100 MB. Excess packets are dropped, as in a router with full buffers. */
    static final int MAX_PACKETS = 65_536;

    private static final int VXLAN_HEADER_BYTES = 8;
    private static final int MAC_BYTES = 6;
    private static final int DESTINATION = VXLAN_HEADER_BYTES;
    private static final int SOURCE = DESTINATION + MAC_BYTES;
    private static final byte MAC_PREFIX = 2; // locally administered, unicast

    /** A packet addressed to node {@code to}. */
    @SuppressWarnings("ArrayRecordComponent") // never compared, and passed on without copying
    record Packet(long dueNanos, long number, int to, byte[] bytes) {}

    private final SimProfile profile;
    private final int nodes;
    private final PriorityQueue<Packet> waiting =
            new PriorityQueue<>(Comparator.comparingLong(Packet::dueNanos).thenComparingLong(Packet::number));
    private long accepted;
    private long dropped;

    DelayLine(SimProfile profile, int nodes) {
        this.profile = profile;
        this.nodes = nodes;
    }

    /** Returns the MAC address of the given node. */
    static String macOf(int node) {
        return String.format(Locale.ROOT, "%02x:00:00:00:00:%02x", MAC_PREFIX, node + 1);
    }

    /** Enqueues a packet; ignores any that is not between two nodes. */
    void add(byte[] bytes, long nowNanos) {
        int from = nodeAt(bytes, SOURCE);
        int to = nodeAt(bytes, DESTINATION);
        if (from < 0 || to < 0) {
            return;
        }
        if (waiting.size() == MAX_PACKETS) {
            dropped++;
        } else {
            waiting.add(new Packet(nowNanos + profile.oneWay(from, to), accepted++, to, bytes));
        }
    }

    private int nodeAt(byte[] bytes, int offset) {
        if (bytes.length < offset + MAC_BYTES || bytes[offset] != MAC_PREFIX) {
            return -1;
        }
        int node = Byte.toUnsignedInt(bytes[offset + MAC_BYTES - 1]) - 1;
        return node < nodes ? node : -1;
    }

    /** Nanoseconds until the next packet is due: 0 or less if due now, {@link Long#MAX_VALUE} if the queue is empty. */
    long nanosToNext(long nowNanos) {
        return waiting.isEmpty() ? Long.MAX_VALUE : waiting.peek().dueNanos() - nowNanos;
    }

    /** Removes the first packet that is due. */
    Optional<Packet> poll(long nowNanos) {
        return nanosToNext(nowNanos) <= 0 ? Optional.of(waiting.remove()) : Optional.empty();
    }

    /** The number of packets dropped because the queue was full. */
    long dropped() {
        return dropped;
    }
}
