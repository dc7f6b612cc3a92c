package org.tallystick.benchmarks.soak.clients.checker;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.tallystick.benchmarks.soak.clients.checker.LedgerContents.LedgerChange;

/**
 * Checks that each event is the next matching change of the ledger. A subscription that is resumed from its position keeps its
 * id, so a position that has advanced too far shows as a gap. A final {@code drain} shows a subscription that has stalled.
 */
final class SubscriptionChecker {
    private final RecordedHistory history;
    private final LedgerContents ledger;
    private final Consumer<GuaranteeViolation> violations;
    private final Map<String, Long> lastDelivered = new HashMap<>();
    private final Set<String> ended = new HashSet<>();

    SubscriptionChecker(RecordedHistory history, LedgerContents ledger, Consumer<GuaranteeViolation> violations) {
        this.history = history;
        this.ledger = ledger;
        this.violations = violations;
    }

    /** The function gives the highest block that was known to be final when an operation began. */
    void check(ToLongFunction<RecordedOperation> finalHeightBefore) {
        for (HistoryLine line : history.lines()) {
            if (line.type().equals("event")) {
                onEvent(history.operation(line.text("id")), line);
            } else if (line.type().equals("ended")) {
                onEnd(history.operation(line.text("id")), line);
            } else if (line.type().equals("ok")) {
                RecordedOperation operation = history.operation(line.text("id"));
                if (operation.function().equals("drain")) {
                    onDrained(operation, finalHeightBefore.applyAsLong(operation));
                }
            }
        }
    }

    private void onEvent(RecordedOperation subscription, HistoryLine event) {
        Optional<LedgerChange> expected = nextOf(subscription);
        long position = event.integer("position");
        if (expected.filter(change ->
                        change.position() == position && change.value().equals(event.text("value")))
                .isEmpty()) {
            report(subscription, "expected " + expected + ", not " + event);
        }
        lastDelivered.put(subscription.id(), position);
    }

    private void onEnd(RecordedOperation subscription, HistoryLine end) {
        ended.add(subscription.id());
        if (end.text("reason").isEmpty()) {
            report(subscription, "it has ended without a reason in " + end);
        }
    }

    private void onDrained(RecordedOperation drain, long finalHeight) {
        RecordedOperation subscription = history.operation(drain.invocation().text("subscription"));
        if (!ended.contains(subscription.id())) {
            nextOf(subscription)
                    .filter(change -> change.height() <= finalHeight)
                    .ifPresent(change -> report(subscription, "it has neither ended nor delivered " + change));
        }
    }

    private Optional<LedgerChange> nextOf(RecordedOperation subscription) {
        HistoryLine request = subscription.invocation();
        String prefix = request.text("prefix");
        long afterHeight = request.integer("after_height");
        return ledger.next(
                request.text("target"),
                lastDelivered.getOrDefault(subscription.id(), request.integer("after_position")),
                change -> change.height() > afterHeight && change.key().startsWith(prefix));
    }

    private void report(RecordedOperation subscription, String why) {
        violations.accept(subscription.violates(Guarantee.GAPLESS_SUBSCRIPTION, why));
    }
}
