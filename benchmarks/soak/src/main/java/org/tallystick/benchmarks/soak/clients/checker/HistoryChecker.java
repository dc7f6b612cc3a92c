package org.tallystick.benchmarks.soak.clients.checker;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Judges a history by every {@link Guarantee}. It does not know which clients have seeded bugs. Not thread-safe. */
public final class HistoryChecker {
    /** The client whose operations are the faults. */
    public static final String NEMESIS = "nemesis";

    private final RecordedHistory history;

    /**
     * Parses the lines of a history file.
     *
     * @throws RuntimeException if they are malformed
     */
    public HistoryChecker(List<String> lines) {
        history = new RecordedHistory(lines);
    }

    /** Returns all violations. */
    public List<GuaranteeViolation> violations() {
        List<GuaranteeViolation> violations = new ArrayList<>();
        LedgerContents ledger = new LedgerContents(history, violations::add);
        new WriteChecker(history, ledger, violations::add).check();
        ReadChecker reads = new ReadChecker(history, ledger, violations::add);
        reads.check();
        new SubscriptionChecker(history, ledger, violations::add).check(reads::finalHeightBefore);
        for (HistoryLine error : history.lines("error")) {
            violations.add(new GuaranteeViolation(Guarantee.DOCUMENTED_ERRORS, error.text("client"), error.toString()));
        }
        return violations;
    }

    /** Counts the events that the subscriptions of some clients have delivered. */
    public long events(Predicate<String> clients) {
        return history.lines("event").stream()
                .filter(event ->
                        clients.test(history.operation(event.text("id")).client()))
                .count();
    }

    /** Returns the number of blocks that every node has pruned at the end. */
    public long prunedBlocks() {
        return history.lines("final").stream()
                .mapToLong(node -> Math.max(0, node.integer("first_retained") - 1))
                .min()
                .orElse(0);
    }

    /** Counts the operations of some clients, by function and then by outcome: {@code ok}, {@code fail} or {@code info}. */
    public Map<String, Map<String, Long>> outcomes(Predicate<String> clients) {
        Map<String, Map<String, Long>> counts = new TreeMap<>();
        for (RecordedOperation operation : history.operations()) {
            if (clients.test(operation.client())) {
                counts.computeIfAbsent(operation.function(), function -> new TreeMap<>())
                        .merge(operation.outcome(), 1L, Long::sum);
            }
        }
        return counts;
    }
}
