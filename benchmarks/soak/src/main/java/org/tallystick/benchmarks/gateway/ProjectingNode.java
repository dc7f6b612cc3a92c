package org.tallystick.benchmarks.gateway;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.postgresql.ds.PGSimpleDataSource;
import org.tallystick.api.Ledger;
import org.tallystick.api.Projection;
import org.tallystick.projection.SqlProjection;

/** The process that {@link ProjectionKills} kills: one node under load, with a projection into PostgreSQL. */
final class ProjectingNode {
    /** The environment variable for the JDBC URL, which contains a password. */
    static final String DATABASE = "DATABASE";

    private static final int TRANSFERS_PER_SECOND = 2_000;
    private static final Duration MAX_WAIT = Duration.ofMinutes(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private ProjectingNode() {}

    /** Takes the node's directory. Responds to each empty input line once another block has been projected. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setURL(System.getenv(DATABASE));
        Projection projection = SqlProjection.into(source);
        TransferNodes node = new TransferNodes(Path.of(arguments[0]), 1, projection);
        node.embedded(TRANSFERS_PER_SECOND);
        while (System.in.read() >= 0) {
            awaitFurtherBlock(node.first, projection);
            System.out.println();
            System.out.flush();
        }
        System.exit(0);
    }

    private static void awaitFurtherBlock(Ledger ledger, Projection projection) throws InterruptedException {
        long height = ledger.head().height();
        long startTime = System.nanoTime();
        while (projectedHeight(ledger, projection) <= height && System.nanoTime() - startTime < MAX_WAIT.toNanos()) {
            TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL.toMillis());
        }
    }

    private static long projectedHeight(Ledger ledger, Projection projection) {
        return ledger.head().height() - projection.lag().blocks();
    }
}
