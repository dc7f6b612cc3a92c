package org.tallystick.cli.internal.governance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MandatePartsTest {
    private static List<Integer> calls(int count) {
        return IntStream.range(0, count).boxed().toList();
    }

    @Test
    void aMandateThatFitsIsOneProposal() {
        assertThat(MandateParts.requireSinglePart(calls(32))).hasSize(32);
        assertThatThrownBy(() -> MandateParts.part(calls(32), 2)).hasMessageContaining("1 to 1");
    }

    @Test
    void aLongerOneIsProposedInParts() {
        assertThatThrownBy(() -> MandateParts.requireSinglePart(calls(33))).hasMessageContaining("needs 2 proposals");
        assertThat(MandateParts.part(calls(33), 1)).isEqualTo(calls(32));
        assertThat(MandateParts.part(calls(33), 2)).containsExactly(32);
        assertThatThrownBy(() -> MandateParts.part(calls(33), 0)).hasMessageContaining("1 to 2");
    }
}
