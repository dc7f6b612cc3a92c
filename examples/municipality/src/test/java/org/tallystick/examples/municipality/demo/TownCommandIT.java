package org.tallystick.examples.municipality.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.cluster.ChildJvm;

/** The demonstration's command in a process of its own. */
@Timeout(900)
class TownCommandIT {
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    @TempDir
    private Path directory;

    private final List<String> printed = new CopyOnWriteArrayList<>();

    private ChildJvm start(Path home) {
        printed.clear();
        return ChildJvm.command(TownCommand.class)
                .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED")
                .jvmOptions("-Djava.io.tmpdir=" + directory)
                .arguments("--dir", home)
                .errorsTo(directory.resolve("errors"))
                .onLine(printed::add)
                .start();
    }

    private String errors() throws IOException {
        return Files.readString(directory.resolve("errors"));
    }

    private boolean hasPrinted(String text) {
        return printed.stream().anyMatch(line -> line.contains(text));
    }

    private void awaitMoment(ChildJvm town, BooleanSupplier moment) throws IOException {
        await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(2))
                .until(() -> moment.getAsBoolean() || !town.isAlive());
        assertThat(town.isAlive()).as("%s%n%s", printed, errors()).isTrue();
    }

    /** Each start gets a little further than the one before. */
    @Test
    void aStartThatIsKilledAtAnyStepCanBeRepeatedAndSoCanATakeover() throws IOException {
        Path home = directory.resolve("town");
        List<BooleanSupplier> moments = new ArrayList<>();
        for (String file : List.of(
                "local-cluster.properties",
                "neighbour/node.p12",
                "municipality/service.p12",
                "auditor/store",
                "municipality/vault")) {
            moments.add(() -> Files.exists(home.resolve(file)));
        }
        for (String step : List.of("mandates", "Making up")) {
            moments.add(() -> hasPrinted(step));
        }
        for (BooleanSupplier moment : moments) {
            try (ChildJvm town = start(home)) {
                awaitMoment(town, moment);
            }
        }

        try (ChildJvm town = start(home)) {
            awaitMoment(town, () -> hasPrinted("Ctrl-C"));
            town.process()
                    .outputWriter(StandardCharsets.UTF_8)
                    .append("takeover\n")
                    .flush();
            awaitMoment(town, () -> Files.exists(home.resolve("municipality-at-neighbour")));
        }
        try (ChildJvm town = start(home)) {
            awaitMoment(town, () -> hasPrinted("Ctrl-C"));
            assertThat(String.join("\n", printed)).contains("Officer", "Auditor", "Ledger", "Starting their nodes");
            assertThat(errors()).isEmpty();
            assertFails(home, "another program runs the town");
        }
        assertThat(Files.readAllLines(home.resolve("town.log")))
                .filteredOn(line -> line.startsWith("The town starts"))
                .hasSize(moments.size() + 3);
    }

    @Test
    void aDirectoryThatCannotBeUsedIsOneSentence() throws IOException {
        assertFails(Files.createFile(directory.resolve("file")), "cannot be used");
    }

    private void assertFails(Path home, String sentence) throws IOException {
        try (ChildJvm town = start(home)) {
            assertThat(town.process().onExit().join().exitValue()).isEqualTo(1);
        }
        assertThat(errors()).contains(sentence).doesNotContain("Exception", "\tat ");
    }
}
