package org.tallystick.proof;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.store.LogContract.Segment;
import org.tallystick.model.Bytes;

/** The segments of a log whose rows a proof has, with or without their entries. */
final class ProvenSegments {
    /** A segment has up to 64 KB, so that these and the result of a query fit an {@link ExportPage}. */
    private static final int MAX_FURTHER_SEGMENTS = 32;

    private final String log;
    private final Map<Bytes, Claim.Held> rows = new HashMap<>();
    private final SortedMap<Long, Segment> segments = new TreeMap<>();

    ProvenSegments(Proof proof, String log) throws MalformedException {
        this.log = log;
        Bytes sample = ExportPage.keyOf(log, 0);
        Bytes prefix = sample.view(0, sample.size() - Long.BYTES);
        for (Claim claim : proof.claims()) {
            if (claim instanceof Claim.Held held && held.value().isPresent()) {
                rows.put(held.key(), held);
                CanonicalReader key = CanonicalReader.of(held.key());
                if (key.take(prefix)) {
                    segments.put(
                            key.i64("segment"),
                            ExportPage.CONTRACT.segments().decode(held.value().get()));
                }
            }
        }
    }

    /** Returns the consecutive segments with their entries, from the one with an entry up to an index; empty if it is missing. */
    List<ExportPage.Source> sources(long first, long end) {
        List<ExportPage.Source> sources = new ArrayList<>();
        Optional<ExportPage.Source> next = segments.entrySet().stream()
                .filter(row -> row.getValue().index() <= first
                        && first < row.getValue().index() + row.getValue().count())
                .findFirst()
                .flatMap(row -> source(row.getKey()));
        while (next.isPresent() && next.get().segment().index() < end) {
            sources.add(next.get());
            next = source(next.get().number() + 1);
        }
        return sources;
    }

    private Optional<ExportPage.Source> source(long number) {
        Segment segment = segments.get(number);
        return Optional.ofNullable(segment == null ? null : rows.get(entriesKey(segment)))
                .map(entries -> new ExportPage.Source(
                        number,
                        segment,
                        rows.get(ExportPage.keyOf(log, number)),
                        entries.value().orElseThrow()));
    }

    /**
     * Returns the state keys for the page that starts with a segment. The key of a segment's entries is in its row, so they
     * include the rows for the page after that.
     *
     * @param end the index after the last wanted entry
     */
    List<Bytes> keysFrom(long number, long end) {
        List<Bytes> keys = new ArrayList<>();
        for (int i = 0; i < 2 * MAX_FURTHER_SEGMENTS; i++) {
            keys.add(ExportPage.keyOf(log, number + i));
            Segment known = segments.get(number + i);
            if (i < MAX_FURTHER_SEGMENTS && known != null && known.index() < end) {
                keys.add(entriesKey(known));
            }
        }
        return keys;
    }

    private Bytes entriesKey(Segment segment) {
        return ExportPage.CONTRACT.entries().stateKey(new LogContract.Position(log, segment.index()));
    }
}
