package org.tallystick.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Replays the chains in {@code src/test/resources/chains}. A different receipt, state root or block hash means that this version
 * would fork from the one that recorded them. CONTRIBUTING.md has the command that records them anew.
 */
class RecordedChainsTest {
    /** The kinds of network, each with its script. */
    enum Network {
        PLAIN(ChainScripts::plain),
        CLOSED(ChainScripts::closed),
        HYBRID(ChainScripts::hybrid),
        OPEN(OpenChainScript::record),
        RAISED(RaisedChainScript::record);

        @SuppressWarnings("ImmutableEnumChecker") // a static method
        private final Supplier<ChainRecorder> script;

        Network(Supplier<ChainRecorder> script) {
            this.script = script;
        }

        String file() {
            return name().toLowerCase(Locale.ROOT) + ".txt";
        }

        List<String> recorded() throws IOException {
            try (InputStream in = RecordedChainsTest.class.getResourceAsStream("/chains/" + file())) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .toList();
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRecordedChainReplaysToTheSameReceiptsRootsAndHashes(Network network) throws IOException {
        List<String> recorded = network.recorded();

        ChainReplay replay = new ChainReplay();
        recorded.stream().filter(line -> !line.startsWith(ChainReplay.RESULT)).forEach(replay::execute);

        assertSameLines(network, replay.transcript(), recorded);
        assertThat(replay.head().height()).isPositive();
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void theScriptProducesTheRecordedChain(Network network) throws IOException {
        List<String> transcript = network.script.get().transcript();
        String folder = System.getProperty("tallystick.chains.record");
        if (folder == null) {
            assertSameLines(network, transcript, network.recorded());
        } else {
            Files.writeString(Path.of(folder, network.file()), String.join("\n", transcript) + "\n");
        }
    }

    /** Reports only the first difference, since all later hashes follow from it. */
    private static void assertSameLines(Network network, List<String> actual, List<String> recorded) {
        for (int i = 0; i < Math.min(actual.size(), recorded.size()); i++) {
            assertThat(actual.get(i)).as("%s, line %d", network.file(), i + 1).isEqualTo(recorded.get(i));
        }
        assertThat(actual).hasSameSizeAs(recorded);
    }
}
