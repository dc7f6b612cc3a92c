package org.tallystick.internal.attachment;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;

/** The copies that other holders did not show when they were last asked. Thread-safe. */
final class AuditFindings {
    private final Map<Hash, List<String>> lacking = new HashMap<>();
    private final SortedMap<String, Long> byHolder = new TreeMap<>();

    /** Replaces what is known of an attachment by the organisations of the holders that lack it. */
    synchronized void put(Hash commitment, List<String> holders) {
        List<String> before = holders.isEmpty() ? lacking.remove(commitment) : lacking.put(commitment, holders);
        holders.forEach(holder -> byHolder.merge(holder, 1L, Long::sum));
        if (before != null) {
            before.forEach(holder -> byHolder.computeIfPresent(holder, (same, count) -> count > 1 ? count - 1 : null));
        }
    }

    synchronized boolean has(Hash commitment, String holder) {
        return lacking.getOrDefault(commitment, List.of()).contains(holder);
    }

    synchronized void clear() {
        lacking.clear();
        byHolder.clear();
    }

    /** The number of copies. */
    synchronized long count() {
        return byHolder.values().stream().mapToLong(Long::longValue).sum();
    }

    synchronized List<String> warnings() {
        return byHolder.entrySet().stream()
                .map(holder -> "The holder " + SafeText.line(holder.getKey()) + " did not show its copy of "
                        + holder.getValue()
                        + " of this node's attachments. Tell its operator, or give the class another"
                        + " holder.")
                .toList();
    }
}
