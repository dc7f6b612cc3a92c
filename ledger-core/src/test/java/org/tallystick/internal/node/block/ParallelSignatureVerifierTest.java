package org.tallystick.internal.node.block;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class ParallelSignatureVerifierTest {
    /** A node that found a certified block invalid would report that it has diverged. */
    @Test
    void runningOutOfMemoryGivesNoVerdict() {
        List<Boolean> verdicts = new ArrayList<>();
        Predicate<List<Integer>> exhausted = items -> {
            throw new OutOfMemoryError("made for the test");
        };
        ParallelSignatureVerifier verifier = new ParallelSignatureVerifier(Runnable::run, 1);

        assertThatThrownBy(() -> verifier.checkAll(List.of(1), exhausted, verdicts::add))
                .isInstanceOf(OutOfMemoryError.class);
        assertThat(verdicts).isEmpty();
    }
}
