package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitException;
import org.tallystick.api.SubmitResult;
import org.tallystick.contract.attachments.AttachmentRecords.StoreMark;
import org.tallystick.internal.common.runtime.NodeResumingException;
import org.tallystick.model.Hash;

class RecurringTaskTest {

    private static final Duration PAUSE = Duration.ofMillis(200);

    private final SimulatedTime time = new SimulatedTime();
    private final List<CompletableFuture<Void>> rounds = new ArrayList<>();
    private final RecurringTask task = new RecurringTask("erase", PAUSE, time.runtime(), () -> {
        rounds.add(new CompletableFuture<>());
        return rounds.get(rounds.size() - 1);
    });

    @Test
    void wakeUpsDuringARoundCauseOneMoreRoundAfterThePause() {
        task.wake();
        time.passMoment();
        task.wake();
        task.wake();
        time.pass(PAUSE);
        assertThat(rounds).hasSize(1);

        rounds.get(0).complete(null);
        time.passMoment();
        assertThat(rounds).hasSize(1);
        time.pass(PAUSE);
        rounds.get(1).complete(null);
        time.pass(Duration.ofMinutes(1));
        assertThat(rounds).hasSize(2);
    }

    @Test
    void aRoundThatMeetsAResumingNodeIsRepeatedAndIsNoProblem() {
        task.wake();
        time.passMoment();
        rounds.get(0).completeExceptionally(new NodeResumingException());
        time.pass(RecurringTask.RETRY_DELAY);

        assertThat(task.problem()).isEmpty();
        assertThat(rounds).hasSize(2);
    }

    @Test
    void aFailedRoundIsAProblemUntilItsRepetitionSucceeds() {
        task.wake();
        time.passMoment();
        rounds.get(0).completeExceptionally(new IOException("a secret path"));
        assertThat(task.problem()).contains("This node cannot erase attachments; see the log.");

        time.pass(RecurringTask.RETRY_DELAY);
        rounds.get(1).completeExceptionally(StoreLossException.of(StoreMark.NONE));
        assertThat(task.problem().orElseThrow()).contains("serves no attachments", "declare-loss=");

        time.pass(RecurringTask.RETRY_DELAY);
        rounds.get(2).complete(null);
        assertThat(task.problem()).isEmpty();
    }

    private void endRound(SubmitResult result) {
        rounds.get(rounds.size() - 1).completeExceptionally(new SubmitException(result));
        time.pass(RecurringTask.RETRY_DELAY);
    }

    private static SubmitResult rejected(Rejection.Reason reason) {
        return new SubmitResult.Rejected(new Rejection(reason, "for the test"));
    }

    @Test
    void callsThatExpireAreMadeAgainAndAreAProblemOnlyWhenThatContinues() {
        task.wake();
        time.passMoment();
        endRound(rejected(Rejection.Reason.EXPIRED));
        endRound(new SubmitResult.Dropped(Hash.ZERO, "it expired"));
        assertThat(task.problem()).isEmpty();
        assertThat(rounds).hasSize(3);

        endRound(new SubmitResult.Indeterminate(Hash.ZERO, "it has expired"));
        assertThat(task.problem()).isPresent();

        rounds.get(3).complete(null);
        task.wake();
        time.pass(PAUSE);
        endRound(rejected(Rejection.Reason.EXPIRED));
        assertThat(task.problem()).isEmpty();
    }

    @Test
    void aCallThatIsRejectedForAnotherReasonIsAProblemAtOnce() {
        task.wake();
        time.passMoment();
        endRound(rejected(Rejection.Reason.QUOTA_EXCEEDED));
        assertThat(task.problem()).isPresent();
    }
}
