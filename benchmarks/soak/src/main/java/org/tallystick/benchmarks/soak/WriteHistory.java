package org.tallystick.benchmarks.soak;

import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.benchmarks.load.driver.RandomText;

/**
 * Compares the acknowledged writes to a log or a key-value store with its content. Ids ascend in the order in which a run makes
 * its writes. A write's position is its index in the log, or the version of its new key. Thread-safe.
 */
final class WriteHistory {
    /** The name of the log and of the store. */
    static final String NAME = "kills";

    private static final long IDS_PER_RUN = 1_000_000_000;

    /**
     * The result of the comparison.
     *
     * @param lost acknowledged writes that are not at their acknowledged position
     * @param repeated further copies of a write, and positions without one, as a repeated put leaves them
     * @param reordered writes that follow a later write of the same run
     * @param damaged values that no run has written
     */
    record Findings(long acknowledged, long lost, long repeated, long reordered, long damaged) {
        boolean isClean() {
            return lost + repeated + reordered + damaged == 0;
        }

        @Override
        public String toString() {
            return acknowledged + " acknowledged, " + lost + " lost, " + repeated + " repeated, " + reordered
                    + " reordered, " + damaged + " damaged";
        }
    }

    private final long firstPosition;
    private final Map<Long, Long> acknowledgedPositions = new HashMap<>();
    private final TreeMap<Long, Long> idsByPosition = new TreeMap<>();
    private long damaged;

    WriteHistory(long firstPosition) {
        this.firstPosition = firstPosition;
    }

    static long firstIdOf(int run) {
        return run * IDS_PER_RUN;
    }

    /** The value of a write: its id in hexadecimal, and random text. */
    static String textOf(long id) {
        String prefix = HexFormat.of().toHexDigits(id);
        return prefix + RandomText.of(id).substring(prefix.length());
    }

    synchronized void acknowledged(long id, long position) {
        acknowledgedPositions.put(id, position);
    }

    /** Records a value that was read back. */
    synchronized void found(long position, String text) {
        Optional<Long> id = idOf(text);
        if (id.isEmpty() || idsByPosition.put(position, id.get()) != null) {
            damaged++;
        }
    }

    private static Optional<Long> idOf(String text) {
        return Optional.of(text)
                .filter(value -> value.matches("[0-9a-f]{16}.*"))
                .map(value -> HexFormat.fromHexDigitsToLong(value, 0, 2 * Long.BYTES))
                .filter(id -> textOf(id).equals(text));
    }

    synchronized Findings check() {
        long lost = acknowledgedPositions.entrySet().stream()
                .filter(write -> !write.getKey().equals(idsByPosition.get(write.getValue())))
                .count();
        long positions = idsByPosition.isEmpty() ? 0 : idsByPosition.lastKey() - firstPosition + 1;
        long repeated = positions - idsByPosition.values().stream().distinct().count();
        long reordered = 0;
        Map<Long, Long> latestByRun = new HashMap<>();
        for (long id : idsByPosition.values()) {
            if (latestByRun.merge(id / IDS_PER_RUN, id, Math::max) > id) {
                reordered++;
            }
        }
        return new Findings(acknowledgedPositions.size(), lost, repeated, reordered, damaged);
    }
}
