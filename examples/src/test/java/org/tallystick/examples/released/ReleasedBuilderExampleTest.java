package org.tallystick.examples.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.crypto.KeyFile;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.fixtures.Programs;

/** The program of the builder guide of 0.10.0, which must never be edited, keeps its chain id after recompiling. */
@Tag("slow")
@Timeout(180)
class ReleasedBuilderExampleTest {
    /** Computed by 0.10.0, with the keys below. */
    private static final String CHAIN_ID = "9ff7f339dbfa2a38f835a622bdfecc6a0e4c407592c79459dafd9262f88800c2";

    @TempDir
    private Path directory;

    private static PrivateKey key(int fill) {
        byte[] seed = new byte[32];
        Arrays.fill(seed, (byte) fill);
        return PrivateKey.fromSeed(seed);
    }

    @Test
    void itKeepsItsChainIdAndLetsAnyAccountWrite() throws Exception {
        KeyFile.create(
                directory.resolve("example.keys"),
                Map.of("node", key(1), "validator", key(2)),
                "a passphrase".toCharArray());
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

        String output = Programs.run(new ProcessBuilder(
                        java, "-Xmx256m", "-cp", System.getProperty("java.class.path"), BuilderExample.class.getName())
                .directory(directory.toFile()));

        assertThat(output).contains("Block 1 is final");
        assertThat(directory.resolve("example.keys.watermarks").resolve(CHAIN_ID))
                .exists();
    }
}
