package org.tallystick.benchmarks.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.benchmarks.cli.Bench;
import org.w3c.dom.Document;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class GrowthCommandTest {
    private final StringWriter output = new StringWriter();

    /** The command fails unless every transfer succeeds, so this also checks the entries that it writes for an account. */
    @Test
    @Tag("slow")
    void measuresEachSizeAndDrawsThreePanels(@TempDir Path out) throws Exception {
        assertThat(growth("--accounts=10,100", "--blocks=4", "--block=20", "--out=" + out))
                .as("%s", output)
                .isZero();

        JsonNode sizes = JsonMapper.builder()
                .build()
                .readTree(Files.readString(out.resolve("growth.json")))
                .get("per_transfer");
        assertThat(sizes.size()).isEqualTo(2);
        assertThat(sizes.get(1).get("accounts").asInt()).isEqualTo(100);
        assertThat(sizes.get(1).get("thread_cpu_us").asDouble()).isPositive();
        Document svg = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(out.resolve("growth.svg").toFile());
        assertThat(svg.getDocumentElement().getElementsByTagName("svg").getLength())
                .isEqualTo(3);
    }

    /** Otherwise one block would hold all balances, and exhaust the heap. */
    @Test
    void theKeysOfOneContractAreSpreadOverAllPartitions() {
        int[] sizes = new int[4];
        for (int key = 0; key < 400; key++) {
            sizes[GrowingLedger.partitionOf(StateWorkload.key(key), sizes.length)]++;
        }

        assertThat(Arrays.stream(sizes)).allMatch(size -> size > 50);
    }

    @Test
    void sizesMustAscend() {
        assertThat(growth("--accounts=100,10")).isEqualTo(ExitStatus.USAGE);
        assertThat(output.toString()).contains("must ascend");
    }

    private int growth(String... options) {
        PrintWriter writer = new PrintWriter(output, true);
        return Bench.execute(
                writer,
                writer,
                Stream.concat(Stream.of("growth"), Stream.of(options)).toArray(String[]::new));
    }
}
