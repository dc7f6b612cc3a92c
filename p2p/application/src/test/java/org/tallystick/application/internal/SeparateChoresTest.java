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

class SeparateChoresTest {
    private final Set<String> broken = new HashSet<>();
    private final List<String> attempts = new ArrayList<>();
    private Duration now = Duration.ZERO;
    private final SeparateChores<String> chores = new SeparateChores<>(this::choreOf, () -> Instant.EPOCH.plus(now));

    private Chore choreOf(String thing) {
        return new Chore("run " + thing, Duration.ofSeconds(1), () -> {
            attempts.add(thing);
            Operation.require(!broken.contains(thing), "Broken");
            return true;
        });
    }

    private static String warningOf(String thing) {
        return "The application cannot run " + thing + ": Broken. It tries again.";
    }

    @Test
    void eachFailureIsNamedAlsoWhileOtherWorkGoesOn() {
        broken.addAll(List.of("a", "c"));

        assertThat(chores.turn(List.of("a", "b", "c"))).isTrue();

        assertThat(chores.warnings()).containsExactly(warningOf("a"), warningOf("c"));
    }

    @Test
    void onlyTheWorkThatFailsPauses() {
        broken.add("a");
        List<Long> secondsOfAttempts = new ArrayList<>();

        for (long second = 0; second < 20; second++) {
            now = Duration.ofSeconds(second);
            attempts.clear();
            chores.turn(List.of("a", "b"));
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
        chores.turn(List.of("a"));

        now = Duration.ofHours(-1);
        chores.turn(List.of("a"));

        assertThat(attempts).containsExactly("a", "a");
    }

    @Test
    void aWarningEndsWithASuccessOrWithItsThing() {
        broken.addAll(List.of("a", "b"));
        assertThat(chores.turn(List.of("a", "b"))).isFalse();

        chores.turn(List.of("a"));
        assertThat(chores.warnings()).containsExactly(warningOf("a"));

        broken.clear();
        now = Duration.ofSeconds(2);
        chores.turn(List.of("a"));
        assertThat(chores.warnings()).isEmpty();
    }

    @Test
    void healthNamesFiveAndCountsTheOthers() {
        List<String> things = List.of("a", "b", "c", "d", "e", "f", "g");
        broken.addAll(things);

        chores.turn(things);

        assertThat(chores.warnings()).hasSize(6).endsWith(warningOf("e"), "The log names 2 more of this kind.");
    }
}
