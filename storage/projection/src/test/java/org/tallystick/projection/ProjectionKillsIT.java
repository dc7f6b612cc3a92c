package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.Projection;
import org.tallystick.fixtures.Postgres;
import org.tallystick.fixtures.Town;
import org.tallystick.model.Receipt;

/** A node and its PostgreSQL are killed while they write. Afterwards the tables have each call exactly once. */
@EnabledIf(
        value = "org.tallystick.projection.PostgresProjectionIT#isInstalled",
        disabledReason = "needs the programs of PostgreSQL")
@Timeout(300)
class ProjectionKillsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int CALLS_IN_FLIGHT = 50;
    private static final String EVENTS = "select transaction_id from ledger_grants_given_events order by row_key";

    @TempDir
    private Path directory;

    @Test
    void theTablesMatchTheBlocksAfterKillsOfTheDatabaseTheNodeAndBoth() throws Exception {
        try (Postgres postgres = new Postgres()) {
            PGSimpleDataSource source = postgres.source();
            Process node = startNode(source);
            try {
                awaitMoreEvents(source, 0);
                for (int kill = 0; kill < 6; kill++) {
                    if (kill % 3 != 0) {
                        node.destroyForcibly().waitFor();
                    }
                    if (kill % 3 != 1) {
                        postgres.kill();
                        postgres.start();
                    }
                    int events = Town.sql(source, EVENTS).size();
                    node = node.isAlive() ? node : startNode(source);
                    awaitMoreEvents(source, events);
                }
            } finally {
                node.destroyForcibly().waitFor();
            }

            Projection projection = SqlProjection.into(source);
            try (Ledger ledger = Town.node(directory).service(projection).open()) {
                await().atMost(TIMEOUT).untilAsserted(() -> {
                    List<String> calls = callsInBlocks(ledger);
                    assertThat(Town.sql(source, EVENTS)).isEqualTo(calls);
                    assertThat(Town.sql(source, "select id from ledger_grants_given"))
                            .hasSameSizeAs(calls);
                });
            }
        }
    }

    private Process startNode(PGSimpleDataSource source) throws Exception {
        ProcessBuilder command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + directory,
                "-cp",
                System.getProperty("java.class.path"),
                ProjectionKillsIT.class.getName(),
                directory.toString());
        command.environment().put("DATABASE", source.getURL() + "&user=test&password=" + source.getPassword());
        return command.redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
    }

    private static void awaitMoreEvents(PGSimpleDataSource source, int events) {
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> Town.sql(source, EVENTS).size() > events + 2 * CALLS_IN_FLIGHT);
    }

    private static List<String> callsInBlocks(Ledger ledger) {
        return LongStream.rangeClosed(1, ledger.head().height())
                .mapToObj(height -> ledger.chain().block(height).join().orElseThrow())
                .flatMap(block -> block.receipts().stream())
                .filter(receipt ->
                        receipt.events().stream().anyMatch(event -> event.name().equals("Given")))
                .map(Receipt::transactionId)
                .map(Object::toString)
                .toList();
    }

    /** Runs the node under load, until it is killed or its parent ends. */
    public static void main(String[] directory) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setURL(System.getenv("DATABASE"));
        ProcessHandle parent = ProcessHandle.current().parent().orElseThrow();
        try (Ledger ledger = Town.node(Path.of(directory[0]))
                .service(SqlProjection.into(source))
                .open()) {
            AccountClient account = ledger.account(Town.MUNICIPALITY);
            // Not from the head: after a kill, a block with the previous process's orders may still become final.
            for (long first = System.currentTimeMillis() * 1_000; parent.isAlive(); first += CALLS_IN_FLIGHT) {
                CompletableFuture.allOf(LongStream.range(first, first + CALLS_IN_FLIGHT)
                                .mapToObj(order -> account.callForOutcome(Town.grant(order, 1, "")))
                                .toArray(CompletableFuture<?>[]::new))
                        .join();
            }
        }
    }
}
