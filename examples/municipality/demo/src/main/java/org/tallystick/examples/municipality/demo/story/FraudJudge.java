package org.tallystick.examples.municipality.demo.story;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.tallystick.examples.municipality.demo.story.FraudAttempt.FraudVerdict;
import org.tallystick.gateway.WebApplication.OperationRejectedException;

/** Runs fraud attempts and classifies their observed outcome. No other client may be active meanwhile. */
final class FraudJudge {
    private final Supplier<Object> money;
    private final List<FraudAttempt> attempts = new ArrayList<>();

    /** Takes a supplier of balance snapshots, which are equal if no money has moved. */
    FraudJudge(Supplier<Object> money) {
        this.money = money;
    }

    /** Names the next attempt. */
    PendingAttempt newAttempt(String name, String tried) {
        return new PendingAttempt(name, tried);
    }

    /** All so far. */
    List<FraudAttempt> attempts() {
        return List.copyOf(attempts);
    }

    /** An attempt to be run by calling one of its methods. */
    final class PendingAttempt {
        private final String name;
        private final String tried;

        private PendingAttempt(String name, String tried) {
            this.name = name;
            this.tried = tried;
        }

        /** The attempt must be rejected with the given reason and move no money. */
        void mustBeRejected(String reason, Runnable attempt) {
            mustBeRejected(reason, attempt, rejection -> Optional.empty());
        }

        /** Expects a rejection, then runs a final check that can report anything else the attacker gained. */
        void mustBeRejected(
                String reason, Runnable attempt, Function<OperationRejectedException, Optional<String>> gain) {
            Object before = money.get();
            try {
                attempt.run();
                conclude(FraudVerdict.UNSEEN, "it was not refused");
            } catch (OperationRejectedException rejection) {
                Optional<String> amiss = Optional.of("refused with " + rejection.getMessage() + " instead of " + reason)
                        .filter(any -> !rejection.getMessage().equals(reason))
                        .or(() -> money.get().equals(before)
                                ? Optional.empty()
                                : Optional.of("refused, but money has moved"))
                        .or(() -> gain.apply(rejection));
                conclude(amiss.isPresent() ? FraudVerdict.UNSEEN : FraudVerdict.REFUSED, amiss.orElse(reason));
            }
        }

        /**
         * The fraud must succeed and be detectable.
         *
         * @param trace looks for evidence on the auditor's node, given the fraud's result; empty if there is none
         */
        <T> void mustBeDetected(Supplier<T> deed, Function<T, Optional<String>> trace) {
            try {
                Optional<String> shown = trace.apply(deed.get());
                conclude(
                        shown.isPresent() ? FraudVerdict.SEEN : FraudVerdict.UNSEEN,
                        shown.orElse("the auditor's pages do not show it"));
            } catch (OperationRejectedException rejection) {
                conclude(FraudVerdict.UNSEEN, "stopped half-way by " + rejection.getMessage());
            }
        }

        private void conclude(FraudVerdict verdict, String evidence) {
            attempts.add(new FraudAttempt(name, tried, verdict, evidence));
        }
    }
}
