package org.tallystick.anchor.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.support.AtomicFiles;

class WitnessesTest {
    private static final URI ADDRESS = URI.create("http://127.0.0.1:1/");
    private static final InstantSource CLOCK = InstantSource.fixed(Instant.EPOCH);

    @TempDir
    private Path directory;

    @Test
    void anAuthorityNeedsItsRoot() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Witnesses.timeStampAuthority("tsa", ADDRESS, WitnessTrust.NONE, CLOCK))
                .withMessageContaining("root certificate");
    }

    @Test
    void anEthereumWitnessIsValidatedEagerlyButDoesNotConnect() throws IOException {
        Path key = directory.resolve("key");
        assertThatIOException().isThrownBy(() -> Witnesses.ethereum("chain", List.of(ADDRESS), 1, key, 1, CLOCK));
        AtomicFiles.restrictToOwner(Files.writeString(key, "1".repeat(64)));

        assertThat(Witnesses.ethereum("chain", List.of(ADDRESS), 1, key, 1, CLOCK)
                        .kind())
                .isEqualTo("ethereum");
        assertThatIllegalArgumentException().isThrownBy(() -> Witnesses.ethereum("chain", List.of(), 1, key, 1, CLOCK));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Witnesses.ethereum("chain", List.of(ADDRESS), 0, key, 1, CLOCK));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Witnesses.ethereum("chain", List.of(ADDRESS), 1, key, 0, CLOCK));
    }
}
