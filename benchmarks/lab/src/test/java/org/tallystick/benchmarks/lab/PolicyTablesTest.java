package org.tallystick.benchmarks.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.benchmarks.Checkout;
import org.tallystick.spi.consensus.ConsensusEngine;

class PolicyTablesTest {
    private static final List<ConsensusEngine> ENGINES = Stream.of(
                    "bft", "tendermint", "ibft", "hotstuff", "jolteon", "raft", "minimmit")
            .map(name -> Engines.named(name).engine())
            .toList();

    private static String markdown(ResultTable table) {
        return Stream.concat(
                        Stream.of(
                                row(table.headings()),
                                "|" + "---|".repeat(table.headings().size())),
                        table.rows().stream().map(PolicyTablesTest::row))
                .collect(Collectors.joining("\n", "\n\n", "\n\n"));
    }

    private static String row(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |";
    }

    /** If this fails, copy the expected table into the page. */
    @Test
    void theManualHasThePoliciesOfTheReport() throws IOException {
        Path page = Checkout.root().resolve("ledger-core/docs/extend/comparing-engines.md");

        assertThat(Files.readString(page).replace("\r\n", "\n")).contains(markdown(PolicyTables.policies(ENGINES)));
    }

    @Test
    void eachDeviationIsInOneRowThatNamesItsEngine() {
        List<List<String>> rows = PolicyTables.deviations(ENGINES).rows();

        for (ConsensusEngine engine : ENGINES) {
            assertThat(engine.deviations())
                    .isNotEmpty()
                    .allSatisfy(deviation -> assertThat(rows)
                            .filteredOn(row -> row.get(1).contains(deviation))
                            .singleElement()
                            .satisfies(row -> assertThat(row.get(0).split(", ")).contains(engine.name())));
        }
    }
}
