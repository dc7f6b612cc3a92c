package org.tallystick.examples.municipality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.Secrets;
import org.tallystick.examples.municipality.SharedChecks.Check;
import org.tallystick.model.Hash;

@Timeout(60)
class SharedChecksTest {
    private static final Duration MAX_WAIT = Duration.ofMillis(60);

    private final Hash household = Secrets.random();
    private volatile Instant now = Instant.parse("2027-03-01T09:00:00Z");
    private final SharedChecks checks = new SharedChecks(() -> now, MAX_WAIT);

    private Check share() {
        return checks.share(household, checks.newCheck());
    }

    @Test
    void requestsShareARunningCheckAndThenItsAnswerForTwoMinutes() {
        Check first = share();
        now = now.plusSeconds(5);
        assertThat(share()).isSameAs(first);
        first.succeed();
        first.fail();

        now = now.plusSeconds(114);
        assertThat(share()).isSameAs(first);
        now = now.plusSeconds(1);
        assertThat(share()).isNotSameAs(first);
    }

    @Test
    void aClockThatIsSetBackProlongsNoAnswer() {
        Check first = share();
        first.succeed();

        now = now.minus(Duration.ofHours(1));

        assertThat(share()).isNotSameAs(first);
    }

    @Test
    void aFailureOfTheRegisterKeepsAccessAndIsRetriedAfterADelay() {
        Check failed = share();
        failed.fail();

        assertThatCode(() -> checks.await(List.of(failed))).doesNotThrowAnyException();
        assertThat(share()).isSameAs(failed);
        now = now.plus(SharedChecks.RETRY_DELAY);
        assertThat(share()).isNotSameAs(failed);
    }

    @Test
    void afterATimeoutTheWaitIsShortUntilTheRegisterAnswers() {
        Check silent = share();
        assertThat(silent.maxWait()).isEqualTo(MAX_WAIT);

        checks.await(List.of(silent));

        assertThat(checks.newCheck().maxWait()).isEqualTo(MAX_WAIT.dividedBy(12));
        silent.answered();
        assertThat(checks.newCheck().maxWait()).isEqualTo(MAX_WAIT);
    }

    @Test
    void aTimeoutOfLongAgoShortensNoWait() {
        checks.await(List.of(share()));

        now = now.plus(SharedChecks.OUTAGE_PERIOD);

        assertThat(checks.newCheck().maxWait()).isEqualTo(MAX_WAIT);
    }

    @Test
    void afterAnAnswerRequestsWaitForTheRevocationAndFailWithIt() throws InterruptedException {
        Check check = share();
        Check follower = checks.newCheck();
        follower.follow(check);
        check.answered();
        FutureTask<Void> request = new FutureTask<>(() -> checks.await(List.of(follower)), null);
        Thread thread = new Thread(request);
        thread.start();
        thread.join(MAX_WAIT.multipliedBy(2).toMillis());
        assertThat(request).isNotDone();

        check.fail();

        assertThatThrownBy(request::get).hasCauseInstanceOf(LedgerBusyException.class);
    }
}
