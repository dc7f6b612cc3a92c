package org.tallystick.examples.municipality.demo.story;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.tallystick.model.Bytes;

/** Compares actual with expected verdicts, per test case. Thread-safe. */
final class Verdicts {
    private static final int MAX_DESCRIBED = 20;

    private final Map<String, Long> cases = new TreeMap<>();
    private final List<String> described = new ArrayList<>();
    private long wrong;

    /** Returns a copy with one bit flipped. */
    static Bytes corrupted(Bytes file, int place) {
        byte[] bytes = file.toArray();
        bytes[place] ^= 1;
        return Bytes.wrap(bytes);
    }

    /** Records one verdict for a test case. */
    synchronized void expect(String name, Object expected, Object found) {
        cases.merge(name, 1L, Long::sum);
        if (!expected.equals(found)) {
            wrong++;
            if (described.size() < MAX_DESCRIBED) {
                described.add(name + ": expected " + expected + ", found " + found);
            }
        }
    }

    /** Reports the number of verdicts, their test cases and any mismatches. */
    synchronized void report(ScenarioResults results) {
        results.note(
                "verdicts", cases.values().stream().mapToLong(Long::longValue).sum());
        results.mustBeZero("wrong_verdicts", wrong);
        results.note("first_wrong_verdicts", List.copyOf(described));
        results.note("cases", new TreeMap<>(cases));
    }
}
