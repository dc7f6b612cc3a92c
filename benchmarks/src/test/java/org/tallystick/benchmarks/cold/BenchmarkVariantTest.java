package org.tallystick.benchmarks.cold;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.benchmarks.Checkout;

class BenchmarkVariantTest {
    @TempDir
    private Path tree;

    @Test
    void aPlainOneReplacesTheFlagsOfTheScriptAndATunedOneLeavesThem() throws Exception {
        script("printf '{\"flags\": \"%s\", \"clients\": %s}' \"$BENCH_JVM\" \"$3\" >\"$5\"");

        ClusterResult plain = BenchmarkVariant.plain(tree).run("--clients 7");
        assertThat(plain.number("clients")).isEqualTo(7);
        assertThat(plain.fields()).containsEntry("flags", BenchmarkVariant.PLAIN_FLAGS);
        assertThat(BenchmarkVariant.tuned(tree).run("--clients 7").fields()).containsEntry("flags", "");
        assertThatThrownBy(() -> plain.number("finality_ms.p50")).hasMessageContaining("no number finality_ms.p50");
    }

    @Test
    void resultsOfAClusterThatFailedItsCheckAreNotUsed() throws Exception {
        script("echo '{}' >\"$5\"; exit 1");

        assertThatThrownBy(() -> BenchmarkVariant.plain(tree).run("--clients 7"))
                .hasMessageContaining("status 1");
    }

    @Test
    void documentedJitSettingsMatchTheStandaloneNode() throws Exception {
        String settings = Files.readAllLines(Checkout.root().resolve("ledger-core/server/cli/launch.sh")).stream()
                .filter(line -> line.matches("compiler='.+'"))
                .map(line -> line.substring("compiler='".length(), line.length() - 1))
                .findFirst()
                .orElseThrow();

        assertThat(Checkout.root().resolve("ledger-core/docs/reference/embedding.md"))
                .content()
                .contains("`" + settings + "`");
    }

    private void script(String text) throws IOException {
        Files.writeString(Files.createDirectories(tree.resolve("benchmarks")).resolve("bench.sh"), text + "\n");
    }
}
