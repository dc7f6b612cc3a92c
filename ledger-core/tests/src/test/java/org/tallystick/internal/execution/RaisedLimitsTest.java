package org.tallystick.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Contract;

/** Replays a chain of 0.10.0 whose contract grows buffers and exceeds limits, and then raises its protocol. */
@Tag("slow")
class RaisedLimitsTest {
    @Test
    void theStoredCallsReplayAndTheSameCodeThenGetsTheRulesOfProtocol3() throws IOException {
        List<String> recorded = recorded();

        ChainRecorder chain = new ChainRecorder(recorded);

        assertThat(chain.transcript()).containsExactlyElementsOf(recorded);
        assertThat(chain.config().parameters().protocol()).isEqualTo(2);
        Contract<?> loaded = chain.contracts().find(LimitsScript.CODEC.id()).orElseThrow();

        LimitsScript.raiseProtocol(chain, 3);

        assertThat(chain.config().parameters().protocol()).isEqualTo(3);
        assertThat(chain.contracts().find(loaded.id())).containsSame(loaded);
        LimitsScript.sendAll(chain);
    }

    private static List<String> recorded() throws IOException {
        try (InputStream in = RaisedLimitsTest.class.getResourceAsStream("/chains/limits.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }
}
