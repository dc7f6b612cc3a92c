package org.tallystick.benchmarks.soak.clients.checker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Every change of the log and the store, as the nodes report them at the end of a history. A change's position counts from 1: it
 * is the log's size after an append, or the version of a put. The log is treated as one key, the empty one.
 */
final class LedgerContents {
    static final String LOG = "log";
    static final String STORE = "store";

    private final Map<String, NavigableMap<Long, LedgerChange>> byTarget =
            Map.of(LOG, new TreeMap<>(), STORE, new TreeMap<>());
    private final Map<String, NavigableMap<Long, LedgerChange>> byKey = new HashMap<>();
    private final Map<String, List<LedgerChange>> byValue = new HashMap<>();

    /** An append or a put, with the height and the time of its block. */
    record LedgerChange(String target, long position, String key, String value, long height, long time) {}

    /** The blocks after which a read has a certain result, both inclusive. */
    record HeightInterval(long first, long last) {}

    LedgerContents(RecordedHistory history, Consumer<GuaranteeViolation> violations) {
        Consumer<String> inconsistencies =
                why -> violations.accept(new GuaranteeViolation(Guarantee.CONSISTENT_LEDGER, "", why));
        history.lines("change").forEach(line -> add(line, inconsistencies));
        List<HistoryLine> totals = history.lines("final");
        if (totals.isEmpty()) {
            inconsistencies.accept("no node has reported its final contents");
        }
        byTarget.forEach((target, changes) -> {
            long last = changes.isEmpty() ? 0 : changes.lastKey();
            long total = totals.stream().mapToLong(line -> line.integer(target)).reduce(last, Math::max);
            if (changes.size() != total) {
                inconsistencies.accept(
                        "the nodes have " + changes.size() + " of " + total + " changes of the " + target);
            }
        });
    }

    private void add(HistoryLine line, Consumer<String> inconsistencies) {
        LedgerChange change = new LedgerChange(
                line.text("target"),
                line.integer("position"),
                line.text("key"),
                line.text("value"),
                line.integer("height"),
                line.integer("time"));
        LedgerChange known = byTarget.get(change.target()).putIfAbsent(change.position(), change);
        if (known == null) {
            byKey.computeIfAbsent(change.key(), key -> new TreeMap<>()).put(change.position(), change);
            byValue.computeIfAbsent(change.value(), value -> new ArrayList<>()).add(change);
        } else if (!known.equals(change)) {
            inconsistencies.accept("another node has " + known + ": " + line);
        }
    }

    /** Returns the changes by their values. Each write has a value of its own, so several changes are several executions. */
    Map<String, List<LedgerChange>> byValue() {
        return byValue;
    }

    /** Returns the execution that a successful write has reported; empty if there is none such. */
    Optional<LedgerChange> executionOf(RecordedOperation write) {
        HistoryLine result = write.result();
        return byValue.getOrDefault(write.invocation().text("value"), List.of()).stream()
                .filter(change -> change.key().equals(write.invocation().text("key")))
                .filter(change -> !result.has("position") || change.position() == result.integer("position"))
                .findFirst();
    }

    Optional<LedgerChange> at(String target, long position) {
        return Optional.ofNullable(byTarget.get(target).get(position));
    }

    /** Returns the first change after a position that matches. */
    Optional<LedgerChange> next(String target, long position, Predicate<LedgerChange> filter) {
        return byTarget.get(target).tailMap(position, false).values().stream()
                .filter(filter)
                .findFirst();
    }

    /** Returns the position of a key's last change that matches; 0 if none does. */
    long lastPosition(String key, Predicate<LedgerChange> filter) {
        return changesOf(key).descendingMap().values().stream()
                .filter(filter)
                .findFirst()
                .map(LedgerChange::position)
                .orElse(0L);
    }

    /** Returns when a key was at the result's position, with its value if it has one; empty if that was after no block. */
    Optional<HeightInterval> whenCurrent(String key, HistoryLine result) {
        long position = result.integer("position");
        NavigableMap<Long, LedgerChange> changes = changesOf(key);
        LedgerChange change = changes.get(position);
        if (position != 0
                && (change == null || (result.has("value") && !change.value().equals(result.text("value"))))) {
            return Optional.empty();
        }
        Map.Entry<Long, LedgerChange> next = changes.higherEntry(position);
        long first = position == 0 ? 0 : change.height();
        long last = next == null ? Long.MAX_VALUE : next.getValue().height() - 1;
        return first <= last ? Optional.of(new HeightInterval(first, last)) : Optional.empty();
    }

    private NavigableMap<Long, LedgerChange> changesOf(String key) {
        return byKey.getOrDefault(key, new TreeMap<>());
    }
}
