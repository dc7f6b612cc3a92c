package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Operation;

class KeyedTaskSchedulerTest {
    private final Set<String> broken = new HashSet<>();
    private final List<String> attempts = new ArrayList<>();
    private Duration now = Duration.ZERO;
    private final KeyedTaskScheduler<String> scheduler =
            new KeyedTaskScheduler<>(this::taskOf, () -> Instant.EPOCH.plus(now));

    private ApplicationTask taskOf(String key) {
        return new ApplicationTask("run " + key, Duration.ofSeconds(1), () -> {
            attempts.add(key);
            Operation.require(!broken.contains(key), "Broken");
            return true;
        });
    }

    private static String warningOf(String key) {
        return "The application cannot run " + key + ": Broken. Retrying.";
    }

    @Test
    void eachFailureIsNamedAlsoWhileOtherWorkContinues() {
        broken.addAll(List.of("a", "c"));

        assertThat(scheduler.runRound(List.of("a", "b", "c"))).isTrue();

        assertThat(scheduler.warnings()).containsExactly(warningOf("a"), warningOf("c"));
    }

    @Test
    void onlyTheWorkThatFailsPauses() {
        broken.add("a");
        List<Long> secondsOfAttempts = new ArrayList<>();

        for (long second = 0; second < 20; second++) {
            now = Duration.ofSeconds(second);
            attempts.clear();
            scheduler.runRound(List.of("a", "b"));
            assertThat(attempts).contains("b");
            if (attempts.contains("a")) {
                secondsOfAttempts.add(second);
            }
        }

        assertThat(secondsOfAttempts).containsExactly(0L, 2L, 6L, 14L);
    }

    @Test
    void aClockThatIsSetBackDoesNotLengthenAPause() {
        broken.add("a");
        scheduler.runRound(List.of("a"));

        now = Duration.ofHours(-1);
        scheduler.runRound(List.of("a"));

        assertThat(attempts).containsExactly("a", "a");
    }

    @Test
    void aWarningEndsWithASuccessOrWithItsThing() {
        broken.addAll(List.of("a", "b"));
        assertThat(scheduler.runRound(List.of("a", "b"))).isFalse();

        scheduler.runRound(List.of("a"));
        assertThat(scheduler.warnings()).containsExactly(warningOf("a"));

        broken.clear();
        now = Duration.ofSeconds(2);
        scheduler.runRound(List.of("a"));
        assertThat(scheduler.warnings()).isEmpty();
    }

    @Test
    void healthNamesFiveAndCountsTheOthers() {
        List<String> things = List.of("a", "b", "c", "d", "e", "f", "g");
        broken.addAll(things);

        scheduler.runRound(things);

        assertThat(scheduler.warnings())
                .hasSize(6)
                .endsWith(warningOf("e"), "See the log for 2 more failures of this kind.");
    }
}
