package org.tallystick.examples.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.contract.ContractRevert;
import org.tallystick.node.cluster.ChildJvm;

/** The runs of {@link HostileContractsTest} give the same receipts, resource units and state roots in every JVM. */
@Timeout(600)
class HostileContractsIT {
    private static final int RUNS = 3;

    private final long seed = Long.getLong("seed", System.nanoTime());

    @TempDir
    Path directory;

    @Test
    void java17And25GiveEqualReceipts() throws Exception {
        String java25 = System.getenv("JAVA_25_HOME");
        assumeTrue(java25 != null, "JAVA_25_HOME names no JDK 25; .ci/acceptance finds or installs one");
        assumeTrue(Runtime.version().feature() == 17, "the tests themselves must run on Java 17");

        assertEqual(playInNewJvm(java25, 25), playInNewJvm(System.getProperty("java.home"), 17));
    }

    /** A node that has just restarted must not bill the initialisation of a class or a cache. */
    @Test
    void aColdJvmAndAWarmOneGiveEqualReceipts() throws Exception {
        play(seed + RUNS); // other runs, which use everything in another order

        assertEqual(
                playInNewJvm(System.getProperty("java.home"), Runtime.version().feature()), play(seed));
    }

    private void assertEqual(List<String> actual, List<String> expected) {
        assertThat(actual).isNotEmpty().hasSameSizeAs(expected);
        for (int i = 0; i < actual.size(); i++) {
            assertThat(actual.get(i)).as("-Dseed=%d, transaction %d", seed, i).isEqualTo(expected.get(i));
        }
    }

    private List<String> playInNewJvm(String javaHome, int version) throws Exception {
        try (ChildJvm child = ChildJvm.command(HostileContractsIT.class)
                .javaHome(Path.of(javaHome))
                .jvmOptions("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
                .arguments(seed, directory)
                .start()) {
            assertThat(child.process().waitFor())
                    .as("exit code, -Dseed=%d", seed)
                    .isZero();
        }
        return Files.readAllLines(directory.resolve("java-" + version));
    }

    private static List<String> play(long firstSeed) throws ContractRevert {
        List<String> transcript = new ArrayList<>();
        for (int run = 0; run < RUNS; run++) {
            transcript.addAll(HostileMarket.play(firstSeed + run).transcript);
        }
        return transcript;
    }

    /** Takes the seed and a directory, and writes the transcript to a file that is named after this JVM's version. */
    public static void main(String[] args) throws Exception {
        Files.write(Path.of(args[1], "java-" + Runtime.version().feature()), play(Long.parseLong(args[0])));
    }
}
