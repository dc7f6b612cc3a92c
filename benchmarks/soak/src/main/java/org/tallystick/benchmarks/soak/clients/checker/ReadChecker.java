package org.tallystick.benchmarks.soak.clients.checker;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.tallystick.benchmarks.soak.clients.checker.LedgerContents.HeightInterval;

/**
 * Checks reads and proofs in one pass. A result is true for an interval of heights, and each guarantee gives a session a lower
 * bound on the height. A read is stale if its interval ends below a bound that its session had when the read began. The bounds
 * are heights, so a read of one key also binds reads of other keys and of the log.
 */
final class ReadChecker {
    private static final LowerBound NONE = new LowerBound(0, 0);

    private final RecordedHistory history;
    private final LedgerContents ledger;
    private final Consumer<GuaranteeViolation> violations;
    private final List<RecordedOperation> faults;
    private final Map<String, Map<Guarantee, LowerBound>> boundsBySession = new HashMap<>();
    private final Map<String, Map<Guarantee, LowerBound>> boundsAtInvocation = new HashMap<>();
    private final Map<String, LowerBound> finalAtInvocation = new HashMap<>();

    /** The highest block that any client has shown to be final. */
    private LowerBound finalAnywhere = NONE;

    /** A height, and the line that establishes it. */
    private record LowerBound(long height, int line) {
        LowerBound max(LowerBound other) {
            return other.height > height ? other : this;
        }
    }

    ReadChecker(RecordedHistory history, LedgerContents ledger, Consumer<GuaranteeViolation> violations) {
        this.history = history;
        this.ledger = ledger;
        this.violations = violations;
        this.faults = history.operations().stream()
                .filter(operation -> operation.client().equals(HistoryChecker.NEMESIS))
                .toList();
    }

    void check() {
        for (HistoryLine line : history.lines()) {
            switch (line.type()) {
                case "invoke" -> onInvocation(history.operation(line.text("id")));
                case "ok" -> onSuccess(history.operation(line.text("id")));
                case "event" -> onEvent(history.operation(line.text("id")), line);
                default -> {}
            }
        }
    }

    /** Returns the highest block that was known to be final when an operation began. Call it after {@link #check}. */
    long finalHeightBefore(RecordedOperation operation) {
        return finalAtInvocation.get(operation.id()).height();
    }

    private void onInvocation(RecordedOperation operation) {
        finalAtInvocation.put(operation.id(), finalAnywhere);
        if (!operation.isWrite()) {
            boundsAtInvocation.put(operation.id(), new EnumMap<>(boundsOf(operation)));
        }
    }

    private void onSuccess(RecordedOperation operation) {
        HistoryLine result = operation.result();
        if (operation.isWrite()) {
            ledger.executionOf(operation)
                    .ifPresent(change -> observe(operation, Guarantee.READ_YOUR_WRITES, change.height(), result));
            return;
        }
        switch (operation.function()) {
            case "head" -> checkFreshness(operation, exactly(result.integer("height")));
            case "get", "size", "proof" -> intervalOf(operation).ifPresent(at -> checkFreshness(operation, at));
            case "first-proof" -> intervalOf(operation).ifPresent(at -> checkFirstProof(operation, at));
            case "as-of" -> checkAsOf(operation);
            case "barrier" -> raise(operation, Guarantee.READ_BARRIER, finalAtInvocation.get(operation.id()));
            case "adopt" -> raise(operation, Guarantee.POSITION_TOKEN, boundOfToken(operation));
            default -> {}
        }
    }

    private void onEvent(RecordedOperation subscription, HistoryLine event) {
        ledger.at(subscription.invocation().text("target"), event.integer("position"))
                .ifPresent(change -> observe(subscription, Guarantee.MONOTONIC_READS, change.height(), event));
    }

    /** A proof also names its height, which must be in the interval of its value. */
    private Optional<HeightInterval> intervalOf(RecordedOperation read) {
        HistoryLine result = read.result();
        Optional<HeightInterval> interval = ledger.whenCurrent(read.invocation().text("key"), result);
        if (result.has("height")) {
            long height = result.integer("height");
            interval = interval.filter(at -> at.first() <= height && height <= at.last())
                    .map(at -> exactly(height));
        }
        if (interval.isEmpty()) {
            violations.accept(read.violates(Guarantee.READS_COMMITTED_STATE, "the ledger never had this state"));
        }
        return interval;
    }

    private void checkFreshness(RecordedOperation read, HeightInterval interval) {
        boundsAtInvocation.get(read.id()).forEach((guarantee, bound) -> {
            if (interval.last() < bound.height()) {
                String why = "line " + bound.line() + " requires block " + bound.height()
                        + ", but the result is from block " + interval.last() + " or earlier";
                violations.accept(read.violates(guarantee, why));
            }
        });
        observe(read, Guarantee.MONOTONIC_READS, interval.first(), read.result());
    }

    /** During a fault the honest gateway may be unable to respond, which leaves only the liar's proof. */
    private void checkFirstProof(RecordedOperation proof, HeightInterval interval) {
        if (interval.last() < proof.result().integer("honest_height")
                && faults.stream().noneMatch(proof::overlaps)) {
            violations.accept(proof.violates(Guarantee.FIRST_PROOF, "the honest gateway had a later block"));
        }
    }

    private void checkAsOf(RecordedOperation read) {
        HistoryLine request = read.invocation();
        String key = request.text("key");
        boolean isByTime = request.has("time");
        long limit = request.integer(isByTime ? "time" : "height");
        long expected = ledger.lastPosition(key, change -> (isByTime ? change.time() : change.height()) <= limit);
        HistoryLine result = read.result();
        if (result.integer("position") != expected
                || ledger.whenCurrent(key, result).isEmpty()) {
            violations.accept(read.violates(Guarantee.AS_OF_READ, "expected the value of version " + expected));
        }
    }

    private LowerBound boundOfToken(RecordedOperation adoption) {
        return boundsAtInvocation.get(adoption.invocation().text("token")).values().stream()
                .max(Comparator.comparingLong(LowerBound::height))
                .orElse(NONE);
    }

    private void observe(RecordedOperation operation, Guarantee guarantee, long height, HistoryLine evidence) {
        LowerBound bound = new LowerBound(height, evidence.number());
        raise(operation, guarantee, bound);
        finalAnywhere = finalAnywhere.max(bound);
    }

    private void raise(RecordedOperation operation, Guarantee guarantee, LowerBound bound) {
        boundsOf(operation).merge(guarantee, bound, LowerBound::max);
    }

    private Map<Guarantee, LowerBound> boundsOf(RecordedOperation operation) {
        return boundsBySession.computeIfAbsent(operation.session(), session -> new EnumMap<>(Guarantee.class));
    }

    private static HeightInterval exactly(long height) {
        return new HeightInterval(height, height);
    }
}
