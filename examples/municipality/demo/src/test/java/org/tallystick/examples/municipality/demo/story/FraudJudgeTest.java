package org.tallystick.examples.municipality.demo.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Operation;
import org.tallystick.examples.municipality.demo.story.FraudAttempt.FraudVerdict;

class FraudJudgeTest {
    private final AtomicLong money = new AtomicLong();
    private final FraudJudge judge = new FraudJudge(money::get);
    private final FraudJudge.PendingAttempt trial = judge.newAttempt("shop/test", "Something");

    private static void reject(String reason) {
        throw Operation.rejection(reason);
    }

    private void assertVerdict(FraudVerdict verdict, String evidence) {
        assertThat(judge.attempts()).containsExactly(new FraudAttempt("shop/test", "Something", verdict, evidence));
    }

    @Test
    void theExpectedRejectionWithoutMoneyMovingIsRejected() {
        trial.mustBeRejected("Suspended", () -> reject("Suspended"));
        assertVerdict(FraudVerdict.REFUSED, "Suspended");
    }

    @Test
    void anAttemptThatGoesThroughIsUnseen() {
        trial.mustBeRejected("Suspended", () -> {});
        assertVerdict(FraudVerdict.UNSEEN, "it was not refused");
    }

    @Test
    void aRejectionForAnotherReasonProvesNothing() {
        trial.mustBeRejected("Suspended", () -> reject("NotFound"));
        assertVerdict(FraudVerdict.UNSEEN, "refused with NotFound instead of Suspended");
    }

    @Test
    void aRejectionAfterMoneyHasMovedIsUnseen() {
        trial.mustBeRejected("Suspended", () -> {
            money.incrementAndGet();
            reject("Suspended");
        });
        assertVerdict(FraudVerdict.UNSEEN, "refused, but money has moved");
    }

    @Test
    void aRejectionWithAnotherGainIsUnseen() {
        trial.mustBeRejected("Suspended", () -> reject("Suspended"), rejection -> Optional.of("it tells the balance"));
        assertVerdict(FraudVerdict.UNSEEN, "it tells the balance");
    }

    @Test
    void aDeedWithATraceIsSeen() {
        trial.mustBeDetected(money::incrementAndGet, cents -> Optional.of(cents + " cent"));
        assertVerdict(FraudVerdict.SEEN, "1 cent");
    }

    @Test
    void aDeedWithoutATraceIsUnseen() {
        trial.mustBeDetected(money::incrementAndGet, cents -> Optional.empty());
        assertVerdict(FraudVerdict.UNSEEN, "the auditor's pages do not show it");
    }

    @Test
    void aDeedThatStopsHalfWayProvesNothing() {
        trial.mustBeDetected(
                () -> {
                    throw Operation.rejection("NotFound");
                },
                any -> Optional.of("an old trace"));
        assertVerdict(FraudVerdict.UNSEEN, "stopped half-way by NotFound");
    }
}
