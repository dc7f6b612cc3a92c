package org.tallystick.ballot.contract.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Hash;

class EventChainTest {
    private final EventChain.Step setup = EventChain.setup(Hash.ZERO, Hash.ZERO, Hash.ZERO);

    @Test
    void onlyTheFirstEventHasNoParentAndOnlyTheEndOfBallotsNoPayload() {
        assertThat(setup.event())
                .isEqualTo(
                        "{\"height\":0,\"type\":\"Setup\",\"payload\":\"%s\"}",
                        hexOf(setup.data().get(0)));
        assertThat(setup.chain().endBallots().event())
                .isEqualTo("{\"parent\":\"%s\",\"height\":1,\"type\":\"EndBallots\"}", hexOf(setup.event()));
    }

    @Test
    void theLastHashFixesAllDataOfAStep() {
        for (EventChain.Step step :
                List.of(setup.chain().tally("[1]", 2, 3), setup.chain().decryption(4, "[1]"))) {
            assertThat(step.data()).hasSize(2).startsWith("[1]");
            assertThat(step.data().get(1)).contains(hexOf("[1]"));
            assertThat(step.event()).contains(hexOf(step.data().get(1)));
            assertThat(step.chain()).isEqualTo(new EventChain(RecordJson.hash(step.event()), 2));
        }
    }

    private static String hexOf(String text) {
        return RecordJson.hash(text).toHex();
    }
}
