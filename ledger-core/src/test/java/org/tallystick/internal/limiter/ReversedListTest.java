package org.tallystick.internal.limiter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ReversedListTest {
    @Test
    void aChangeThroughTheViewAbortsTheCallAndOneOfTheOriginalShows() {
        List<Integer> original = new ArrayList<>(List.of(1, 2));
        List<Integer> reversed = Java21Methods.reversed(original);
        List<Consumer<List<Integer>>> changes =
                List.of(list -> list.add(3), List::clear, list -> list.removeIf(item -> true), Replacements::sort);

        for (Consumer<List<Integer>> change : changes) {
            assertThatExceptionOfType(ExecutionLimitError.class)
                    .isThrownBy(() -> ExecutionLimiter.forQuery().run(() -> {
                        change.accept(reversed);
                        return null;
                    }))
                    .withMessageContaining("change the original list");
        }
        original.add(3);

        assertThat(reversed).containsExactly(3, 2, 1);
    }
}
