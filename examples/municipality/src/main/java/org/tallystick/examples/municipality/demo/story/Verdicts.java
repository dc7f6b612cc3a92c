package org.tallystick.examples.municipality.demo.story;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.tallystick.model.Bytes;

/** Compares each verdict with the one that the story expects, case by case. Safe for use by several threads. */
final class Verdicts {
    private static final int MAX_DESCRIBED = 20;

    private final Map<String, Long> cases = new TreeMap<>();
    private final List<String> described = new ArrayList<>();
    private long wrong;

    /** The same bytes with one bit changed. */
    static Bytes damaged(Bytes file, int place) {
        byte[] bytes = file.toArray();
        bytes[place] ^= 1;
        return Bytes.wrap(bytes);
    }

    /** Counts one verdict of a case. */
    synchronized void expect(String name, Object expected, Object found) {
        cases.merge(name, 1L, Long::sum);
        if (!expected.equals(found)) {
            wrong++;
            if (described.size() < MAX_DESCRIBED) {
                described.add(name + ": expected " + expected + ", found " + found);
            }
        }
    }

    /** Adds how many there were, of which cases, and which were wrong. */
    synchronized void report(StoryFigures figures) {
        figures.note(
                "verdicts", cases.values().stream().mapToLong(Long::longValue).sum());
        figures.mustBeZero("wrong_verdicts", wrong);
        figures.note("first_wrong_verdicts", List.copyOf(described));
        figures.note("cases", new TreeMap<>(cases));
    }
}
