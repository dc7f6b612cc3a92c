package org.tallystick.internal.attachment;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;

/**
 * The copies that other holders did not show when they were last asked, and those that have no other holder left. Only attachments
 * that this node holds are entered, so {@link SealedFiles#MAX_FILES} bounds both. Thread-safe.
 */
final class AuditFindings {
    private final Map<Hash, List<String>> lacking = new HashMap<>();
    private final SortedMap<String, Long> byHolder = new TreeMap<>();
    private final Map<DataClass, Set<Hash>> lastCopies = new LinkedHashMap<>(); // no set is empty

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

    synchronized void addLastCopy(DataClass dataClass, Hash commitment) {
        lastCopies.computeIfAbsent(dataClass, unused -> new LinkedHashSet<>()).add(commitment);
    }

    /** One last copy of each class that has any. */
    synchronized List<Hash> lastCopyOfEachClass() {
        return lastCopies.values().stream()
                .map(copies -> copies.iterator().next())
                .toList();
    }

    synchronized void forgetLastCopies(DataClass dataClass) {
        lastCopies.remove(dataClass);
    }

    synchronized void forget(Hash commitment) {
        put(commitment, List.of());
        lastCopies.values().forEach(copies -> copies.remove(commitment));
        lastCopies.values().removeIf(Set::isEmpty);
    }

    synchronized void clear() {
        lastCopies.clear();
        lacking.clear();
        byHolder.clear();
    }

    /** The number of copies that are missing. */
    synchronized long count() {
        return byHolder.values().stream().mapToLong(Long::longValue).sum()
                + lastCopies.values().stream().mapToLong(Set::size).sum();
    }

    synchronized List<String> warnings() {
        Stream<String> notShown = byHolder.entrySet().stream()
                .map(holder -> "The holder " + SafeText.line(holder.getKey()) + " did not show its copy of "
                        + holder.getValue()
                        + " of this node's attachments. Tell its operator, or give the class another"
                        + " holder.");
        Stream<String> alone = lastCopies.entrySet().stream()
                .map(copies -> "This node is the only holder left of "
                        + copies.getValue().size()
                        + " attachments in the class "
                        + SafeText.quote(copies.getKey().name()) + " of "
                        + SafeText.line(copies.getKey().organisation())
                        + ". Have its controller name another node in SetClass.");
        return Stream.concat(notShown, alone).toList();
    }
}
