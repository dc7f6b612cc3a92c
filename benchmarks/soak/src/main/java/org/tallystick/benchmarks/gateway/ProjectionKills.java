package org.tallystick.benchmarks.gateway;

import static org.tallystick.benchmarks.Output.printLine;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerState;
import org.tallystick.api.Projection;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.benchmarks.fixture.TemporaryDirectory;
import org.tallystick.fixtures.Postgres;
import org.tallystick.fixtures.Town;
import org.tallystick.node.cluster.ChildJvm;
import org.tallystick.projection.SqlProjection;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Kills a node and its PostgreSQL under load, then compares the database with the node's state and blocks. */
@Command(
        name = "kills",
        description = {
            "Checks that a projection survives kills of its node and its database.",
            "Requires the PostgreSQL binaries."
        })
final class ProjectionKills implements Callable<Integer> {
    private static final Duration MAX_KILL_DELAY = Duration.ofMillis(600);
    private static final Duration MAX_CATCH_UP = Duration.ofMinutes(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** The first byte of a balance key in the token contract's state. The query prepends it to each row. */
    private static final int BALANCE_KEY_PREFIX = 1;

    private static final String BALANCES_QUERY =
            "select '01' || asset || account, amount from ledger_token_balances order by 1";
    private static final String TRANSFERS_QUERY =
            "select transaction_id from ledger_token_transferred_events order by row_key";

    /** The kill targets, which are used round-robin. */
    private enum Victim {
        DATABASE,
        NODE,
        BOTH
    }

    @Option(names = "--kills", paramLabel = "N", description = "Number of kills. Default: ${DEFAULT-VALUE}.")
    private int kills = 30;

    private ProjectionKills() {}

    @Override
    public Integer call() throws Exception {
        try (TemporaryDirectory directory = new TemporaryDirectory();
                Postgres postgres = new Postgres()) {
            killRoundRobin(nodeCommand(directory.path(), postgres), postgres);
            Projection projection = SqlProjection.into(postgres.source());
            try (TransferNodes restarted = new TransferNodes(directory.path(), 1, projection)) {
                awaitSynchronized(projection);
                return ExitStatus.of(compare(restarted.first, postgres.source()));
            }
        }
    }

    private static ChildJvm.Command nodeCommand(Path directory, Postgres postgres) {
        String url = postgres.source().getURL() + "&user=test&password="
                + postgres.source().getPassword();
        return ChildJvm.command(ProjectingNode.class)
                .jvmOptions("-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + directory)
                .arguments(directory)
                .environment(ProjectingNode.DATABASE, url)
                .errorsTo(directory.resolve("log"));
    }

    private void killRoundRobin(ChildJvm.Command command, Postgres postgres) throws Exception {
        ChildJvm node = command.start();
        for (int kill = 0; kill < kills; kill++) {
            if (!node.isAlive()) {
                node = command.start();
            }
            node.ask(""); // returns when the projection is writing again
            TimeUnit.MILLISECONDS.sleep(ThreadLocalRandom.current().nextLong(MAX_KILL_DELAY.toMillis()));
            Victim victim = Victim.values()[kill % Victim.values().length];
            if (victim != Victim.DATABASE) {
                node.kill();
            }
            if (victim != Victim.NODE) {
                postgres.kill();
                postgres.start();
            }
        }
        node.kill();
    }

    /** Waits for a projection to catch up with its node; times out after five minutes. */
    static void awaitSynchronized(Projection projection) throws InterruptedException {
        long startTime = System.nanoTime();
        while (projection.lag().blocks() > 0) {
            if (System.nanoTime() - startTime > MAX_CATCH_UP.toNanos()) {
                throw new IllegalStateException(projection.lag().toString());
            }
            TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL.toMillis());
        }
    }

    private boolean compare(Ledger ledger, DataSource database) throws SQLException {
        List<String> balances = balancesInState(ledger);
        List<String> transfers = transfersInBlocks(ledger);
        boolean equal = Town.sql(database, BALANCES_QUERY).equals(balances)
                && Town.sql(database, TRANSFERS_QUERY).equals(transfers);
        printLine(
                "%s: %d kills, %d balances and %d events compared",
                equal ? "PASSED" : "FAILED", kills, balances.size(), transfers.size());
        return equal;
    }

    /** The key and the amount of each balance, sorted. */
    private static List<String> balancesInState(Ledger ledger) {
        List<String> balances = new ArrayList<>();
        try (LedgerState.StateScan scan = ledger.state().scan()) {
            scan.forEach(entry -> {
                if (entry.contract().equals("token") && entry.key().get(0) == BALANCE_KEY_PREFIX) {
                    long amount = entry.value().orElseThrow().toBuffer().getLong();
                    balances.add(entry.key().toHex() + " " + amount);
                }
            });
        }
        return balances.stream().sorted().toList();
    }

    /** The transaction id of each transfer, in chain order. */
    private static List<String> transfersInBlocks(Ledger ledger) {
        return LongStream.rangeClosed(1, ledger.head().height())
                .mapToObj(height -> ledger.chain().block(height).join().orElseThrow())
                .flatMap(block -> block.receipts().stream())
                .filter(receipt -> receipt.events().get(0).name().equals("Transferred"))
                .map(receipt -> receipt.transactionId().toHex())
                .toList();
    }
}
