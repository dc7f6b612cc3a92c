package org.tallystick.benchmarks.gateway;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerState;
import org.tallystick.api.Projection;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.benchmarks.fixture.TemporaryDirectory;
import org.tallystick.node.cluster.ChildJvm;
import org.tallystick.projection.Postgres;
import org.tallystick.projection.SqlProjection;
import org.tallystick.projection.Town;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Kills a node and its PostgreSQL under load, then compares the database with the node's state and blocks. */
@Command(
        name = "kills",
        description = {
            "Checks that a projection survives kills of its node and its database.",
            "Needs PostgreSQL's programs."
        })
final class ProjectionKills implements Callable<Integer> {
    @Option(names = "--kills", paramLabel = "N", description = "Number of kills. Default: ${DEFAULT-VALUE}.")
    private int kills = 30;

    private ProjectionKills() {}

    /** The node that is killed. It answers each empty line of its input once the database has taken further blocks. */
    public static void main(String[] words) throws Exception {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setURL(System.getenv("DATABASE"));
        Projection projection = SqlProjection.into(source);
        TransferNodes node = new TransferNodes(Path.of(words[0]), 1, projection);
        node.embedded(2_000);
        while (System.in.read() >= 0) {
            long head = node.first.head().height();
            for (int i = 0;
                    i < 3_000 && node.first.head().height() - projection.lag().blocks() <= head;
                    i++) {
                TimeUnit.MILLISECONDS.sleep(20);
            }
            System.out.println();
            System.out.flush();
        }
        System.exit(0);
    }

    @Override
    public Integer call() throws Exception {
        try (TemporaryDirectory directory = new TemporaryDirectory();
                Postgres postgres = new Postgres()) {
            String database = postgres.source().getURL() + "&user=test&password="
                    + postgres.source().getPassword();
            ChildJvm.Command command = ChildJvm.command(ProjectionKills.class)
                    .jvmOptions("-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + directory.path())
                    .arguments(directory.path())
                    .environment("DATABASE", database)
                    .errorsTo(directory.path().resolve("log"));
            ChildJvm node = command.start();
            for (int kill = 0; kill < kills; kill++) { // the database, the node, both
                node = node.isAlive() ? node : command.start();
                node.ask("");
                TimeUnit.MILLISECONDS.sleep(ThreadLocalRandom.current().nextInt(600));
                if (kill % 3 != 0) {
                    node.kill();
                }
                if (kill % 3 != 1) {
                    postgres.kill();
                    postgres.start();
                }
            }
            node.kill();
            Projection projection = SqlProjection.into(postgres.source());
            try (TransferNodes last = new TransferNodes(directory.path(), 1, projection)) {
                awaitSynchronized(projection);
                return ExitStatus.of(compare(last.first, postgres.source(), kills));
            }
        }
    }

    static void awaitSynchronized(Projection projection) throws InterruptedException {
        for (int i = 0; projection.lag().blocks() > 0; i++) {
            if (i == 6_000) {
                throw new IllegalStateException(projection.lag().suggestion());
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    private static boolean compare(Ledger ledger, DataSource source, int kills) throws SQLException {
        List<String> balances = new ArrayList<>();
        try (LedgerState.StateScan scan = ledger.state().scan()) {
            scan.forEach(entry -> {
                if (entry.contract().equals("token") && entry.key().get(0) == 1) {
                    balances.add(entry.key().toHex() + " "
                            + entry.value().orElseThrow().toBuffer().getLong());
                }
            });
        }
        List<String> transfers = LongStream.rangeClosed(1, ledger.head().height())
                .mapToObj(height -> ledger.chain().block(height).join().orElseThrow())
                .flatMap(block -> block.receipts().stream())
                .filter(receipt -> receipt.events().get(0).name().equals("Transferred"))
                .map(receipt -> receipt.transactionId().toHex())
                .toList();
        boolean good = Town.sql(source, "select '01' || asset || account, amount from ledger_token_balances order by 1")
                        .equals(balances.stream().sorted().toList())
                && Town.sql(source, "select transaction_id from ledger_token_transferred_events order by row_key")
                        .equals(transfers);
        System.out.println((good ? "PASSED" : "FAILED") + ": " + kills + " kills, " + balances.size() + " balances and "
                + transfers.size() + " events compared");
        return good;
    }
}
