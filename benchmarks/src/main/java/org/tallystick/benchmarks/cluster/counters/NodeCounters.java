package org.tallystick.benchmarks.cluster.counters;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.api.Ledger;
import org.tallystick.api.Metrics;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.spi.transport.PeerInfo;

/**
 * The counters of one node process at a moment, or their growth in an interval.
 *
 * @param readings in any order; a counter that the platform lacks has none
 */
public record NodeCounters(List<CounterReading> readings) {
    private static final int MAX_TEXT = 1024;

    /** Copies the list. */
    public NodeCounters {
        readings = List.copyOf(readings);
    }

    /** Reads the counters of the node in this process. Blocks for a few milliseconds. */
    public static NodeCounters read(Ledger ledger, MeteredStorage storage) {
        List<CounterReading> readings = new ArrayList<>(ThreadCounters.ofThisProcess());
        readings.addAll(storage.readings());
        Metrics metrics = ledger.operations().metrics();
        readings.add(CounterReading.of(Counter.BLOCKS, metrics.head().height()));
        readings.add(CounterReading.of(Counter.TRANSACTIONS, metrics.transactions()));
        readings.add(CounterReading.of(Counter.SIGNATURES_MADE, metrics.signaturesMade()));
        readings.add(CounterReading.of(Counter.SIGNATURES_VERIFIED, metrics.signaturesVerified()));
        for (PeerInfo peer : ledger.operations().peers()) {
            String connection = peer.id() + " " + peer.address();
            readings.add(new CounterReading(Counter.MESSAGES_SENT, connection, "", peer.messagesSent()));
            readings.add(new CounterReading(Counter.BYTES_SENT, connection, "", peer.bytesSent()));
        }
        return new NodeCounters(readings);
    }

    /**
     * Returns the growth since an earlier reading of the same process. A thread or connection that has started in between counts
     * in full, and one that has ended does not count.
     */
    public NodeCounters since(NodeCounters earlier) {
        Map<Map.Entry<Counter, String>, Long> before = new HashMap<>();
        earlier.readings.forEach(
                reading -> before.put(Map.entry(reading.counter(), reading.source()), reading.value()));
        List<CounterReading> growth = new ArrayList<>();
        for (CounterReading reading : readings) {
            long start = before.getOrDefault(Map.entry(reading.counter(), reading.source()), 0L);
            long grown = start <= reading.value() ? reading.value() - start : reading.value();
            growth.add(new CounterReading(reading.counter(), reading.source(), reading.thread(), grown));
        }
        return new NodeCounters(growth);
    }

    /** Returns the sum over all sources; 0 if there is none. */
    public long total(Counter counter) {
        return readings.stream()
                .filter(reading -> reading.counter() == counter)
                .mapToLong(CounterReading::value)
                .sum();
    }

    /** Encodes the counters for the control channel. */
    public byte[] encode() {
        CanonicalWriter out = new CanonicalWriter(8 << 10);
        for (CounterReading reading : readings) {
            out.text(reading.counter().name())
                    .text(reading.source())
                    .text(reading.thread())
                    .u64(reading.value());
        }
        return out.toArray();
    }

    /** Decodes the result of {@link #encode}. */
    public static NodeCounters decode(byte[] payload) throws MalformedException {
        CanonicalReader in = new CanonicalReader(payload);
        List<CounterReading> readings = new ArrayList<>();
        while (in.remaining() > 0) {
            readings.add(new CounterReading(
                    Counter.valueOf(in.text("counter", MAX_TEXT)),
                    in.text("source", MAX_TEXT),
                    in.text("thread", MAX_TEXT),
                    in.u64("value")));
        }
        return new NodeCounters(readings);
    }
}
