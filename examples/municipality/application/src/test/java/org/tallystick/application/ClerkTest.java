package org.tallystick.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClerkTest {
    private static final List<String> THINGS = List.of("Fine", "Lost", "Broken", "Fine");

    private final List<String> attempts = new ArrayList<>();

    private void work(String thing) {
        attempts.add(thing);
        Operation.require(thing.equals("Fine"), thing);
    }

    @Test
    void eachThingGetsItsTurnAndTheFirstFaultComesAtTheEnd() {
        assertThatThrownBy(() -> Clerk.forEach(THINGS, this::work)).hasMessage("Lost");

        assertThat(attempts).isEqualTo(THINGS);
    }

    @Test
    void aTaskThatIsBeingClosedEndsAtItsNextFault() {
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> Clerk.forEach(THINGS, this::work)).hasMessage("Lost");
        } finally {
            Thread.interrupted();
        }

        assertThat(attempts).containsExactly("Fine", "Lost");
    }
}
