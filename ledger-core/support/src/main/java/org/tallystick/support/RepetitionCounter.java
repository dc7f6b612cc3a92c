package org.tallystick.support;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The state of a {@link LogScope}: which messages were logged recently, and how often they have recurred. Not thread-safe. */
final class RepetitionCounter {
    static final Duration FIRST_REPORT_DELAY = Duration.ofSeconds(10);
    static final Duration REPORT_INTERVAL = Duration.ofMinutes(1);

    /** A message that has not occurred for this long is new again. */
    static final Duration EXPIRY = Duration.ofMinutes(10);

    /** A report starts with the age of the last occurrence, so that it is not mistaken for the current state. */
    private static final Duration MIN_REPORTED_AGE = Duration.ofSeconds(2);

    static final int MAX_ENTRIES = 512;
    static final int MAX_VARIANTS = 10;

    /** No variant is equal to this, since its digits would have been masked. */
    private static final String OTHER_VARIANTS = "0";

    private record Key(String site, String variant) {}

    private static final class Entry {
        long writtenAt;
        long dueAt;
        long seenAt;
        long count; // since it was last written
        LogMessage latest; // null while the count is zero
    }

    private final Map<Key, Entry> entries = new LinkedHashMap<>(); // in the order of their last occurrence
    private final Map<String, Integer> variantCounts = new HashMap<>();

    /**
     * Records an occurrence.
     *
     * @param reports receives the counts of the entries that were removed to make room
     * @return whether the message is new
     */
    boolean add(LogMessage abridged, String site, String variant, long now, List<LogMessage> reports) {
        Key key = new Key(site, variant);
        if (!entries.containsKey(key) && !makeRoomAt(site, now)) {
            key = new Key(site, OTHER_VARIANTS);
        }
        Entry entry = remove(key);
        boolean isNew = entry == null || (entry.count == 0 && now - entry.seenAt >= EXPIRY.toNanos());
        if (isNew) {
            entry = new Entry();
            entry.writtenAt = now;
            entry.dueAt = now + FIRST_REPORT_DELAY.toNanos();
        } else {
            entry.count++;
            entry.latest = abridged;
        }
        entry.seenAt = now;
        if (entries.size() == MAX_ENTRIES) {
            Key eldest = entries.keySet().iterator().next();
            report(eldest, remove(eldest), now, reports);
        }
        entries.put(key, entry);
        variantCounts.merge(site, 1, Integer::sum);
        return isNew;
    }

    /** Returns whether a site can have another variant. One that has stopped recurring gives up its place. */
    private boolean makeRoomAt(String site, long now) {
        if (variantCounts.getOrDefault(site, 0) < MAX_VARIANTS) {
            return true;
        }
        List<Key> idle = entries.entrySet().stream()
                .takeWhile(entry -> now - entry.getValue().seenAt >= REPORT_INTERVAL.toNanos())
                .filter(entry ->
                        entry.getValue().count == 0 && entry.getKey().site.equals(site))
                .map(Map.Entry::getKey)
                .toList();
        idle.forEach(this::remove);
        return variantCounts.getOrDefault(site, 0) < MAX_VARIANTS;
    }

    private Entry remove(Key key) {
        Entry entry = entries.remove(key);
        if (entry != null) {
            variantCounts.computeIfPresent(key.site, (site, count) -> count == 1 ? null : count - 1);
        }
        return entry;
    }

    /** Returns the reports that are due, or all of them, and restarts their counts. */
    List<LogMessage> takeReports(long now, boolean includesEarly) {
        List<LogMessage> reports = new ArrayList<>();
        entries.forEach((key, entry) -> {
            if (includesEarly || now - entry.dueAt >= 0) {
                report(key, entry, now, reports);
            }
        });
        return reports;
    }

    private static void report(Key key, Entry entry, long now, List<LogMessage> reports) {
        if (entry.count == 0) {
            return;
        }
        String what = key.variant.equals(OTHER_VARIANTS) ? "this or a similar message repeated " : "repeated ";
        long seconds = Math.max(1, Duration.ofNanos(now - entry.writtenAt).toSeconds());
        String times = entry.count == 1 ? "1 time" : entry.count + " times";
        Duration silence = Duration.ofNanos(now - entry.seenAt);
        String age = silence.compareTo(MIN_REPORTED_AGE) < 0 ? "" : silence.toSeconds() + " s ago: ";
        reports.add(entry.latest.between(age, " (" + what + times + " in the last " + seconds + " s)"));
        entry.count = 0;
        entry.latest = null;
        entry.writtenAt = now;
        entry.dueAt = now + REPORT_INTERVAL.toNanos();
    }

    /** Whether any repetition has not been reported. */
    boolean hasCounts() {
        return entries.values().stream().anyMatch(entry -> entry.count > 0);
    }
}
