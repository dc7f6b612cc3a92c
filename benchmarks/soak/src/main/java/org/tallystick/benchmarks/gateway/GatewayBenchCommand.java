package org.tallystick.benchmarks.gateway;

import static org.tallystick.benchmarks.Output.printLine;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.tallystick.api.Projection;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.benchmarks.fixture.TemporaryDirectory;
import org.tallystick.fixtures.Postgres;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.projection.SqlProjection;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Measures how much throughput a ledger retains while one node serves HTTP, a projection or attachments. */
@Command(
        name = "gateway",
        description = {
            "Measures the overhead of HTTP, SQL, attacks and attachments.",
            "Four validators and 200 clients run in one process, and warm up for five minutes. Each line compares the"
                    + " throughput in one window with that of the undisturbed windows before and after it."
        },
        subcommands = ProjectionKills.class)
public final class GatewayBenchCommand implements Callable<Integer> {
    private static final int VALIDATORS = 4;
    private static final int ROUNDS = 3;

    private static final Duration WARM_UP_PER_ATTACK = Duration.ofSeconds(3);
    private static final Duration WARM_UP_PER_CLIENT_KIND = Duration.ofSeconds(130);
    private static final int WARM_UP_ATTACHMENT_BYTES = 200_000;
    private static final List<Integer> ATTACHMENT_BYTES = List.of(1_000, 1_000_000, 1_000, 1_000_000);

    /** The rate limiter allows a burst of five seconds of work. A flood is measured after it has used that burst. */
    private static final Duration FLOOD_SETTLING = Duration.ofSeconds(7);

    /** Warm-up attacks use different addresses, so that the measured attacks start with full budgets. */
    private static final int FIRST_WARM_UP_ADDRESS = 102;

    private static final int FIRST_MEASURED_ADDRESS = 2;

    private static final int LAG_TRANSFERS_PER_SECOND = 2_000;
    private static final int LAG_SAMPLES = 400;
    private static final Duration LAG_SAMPLE_INTERVAL = Duration.ofMillis(50);

    /** The available measurements. */
    enum Part {
        HTTP,
        SQL,
        ATTACKS,
        ATTACHMENTS
    }

    @Parameters(
            paramLabel = "PART",
            description = "Any of http, sql, attacks and attachments. Default: all. sql needs PostgreSQL's programs.")
    private List<Part> parts = List.of(Part.values());

    private TransferNodes nodes;
    private URI gateway;
    private ThroughputComparison comparison;

    private GatewayBenchCommand() {}

    @Override
    public Integer call() throws Exception {
        HttpGateway service = HttpGateway.listen("127.0.0.1", 0).publicScope("").reader(Town.id(TransferNodes.key(0)));
        try (TemporaryDirectory directory = new TemporaryDirectory();
                TransferNodes started = new TransferNodes(directory.path(), VALIDATORS, service)) {
            nodes = started;
            gateway = service.uri();
            comparison = new ThroughputComparison(nodes);
            warmUp();
            if (parts.contains(Part.HTTP)) {
                measureHttp();
            }
            if (parts.contains(Part.ATTACKS)) {
                measureAttacks();
            }
            if (parts.contains(Part.ATTACHMENTS)) {
                measureAttachments();
            }
            if (parts.contains(Part.SQL)) {
                measureProjection();
            }
        }
        return ExitStatus.PASSED;
    }

    /** Exercises every measured code path first, because a new path makes the JIT recompile the socket code. */
    private void warmUp() throws Exception {
        printLine("Four validators and 200 clients in one process; warming up for five minutes.");
        for (GatewayAttacks.Kind attack : GatewayAttacks.Kind.values()) {
            try (AutoCloseable running = start(attack, FIRST_WARM_UP_ADDRESS)) {
                TimeUnit.MILLISECONDS.sleep(WARM_UP_PER_ATTACK.toMillis());
            }
        }
        try (AutoCloseable attachments = nodes.attachments(WARM_UP_ATTACHMENT_BYTES)) {
            comparison.warmUp(nodes.overHttp(gateway), WARM_UP_PER_CLIENT_KIND);
        }
        comparison.measureBaseline(WARM_UP_PER_CLIENT_KIND);
    }

    private void measureHttp() throws Exception {
        for (int turn = 0; turn < ROUNDS; turn++) {
            comparison.withOtherClients("over HTTP", nodes.overHttp(gateway));
        }
    }

    private void measureAttacks() throws Exception {
        for (GatewayAttacks.Kind attack : GatewayAttacks.Kind.values()) {
            comparison.withDisturbance(attack.label(), start(attack, FIRST_MEASURED_ADDRESS), FLOOD_SETTLING);
        }
    }

    /** Each attack uses a separate source address. */
    private AutoCloseable start(GatewayAttacks.Kind attack, int firstAddress) throws Exception {
        return new GatewayAttacks(gateway, nodes.first, firstAddress + attack.ordinal()).start(attack);
    }

    private void measureAttachments() throws Exception {
        for (int bytes : ATTACHMENT_BYTES) {
            comparison.withDisturbance("attachments of " + bytes + " bytes", nodes.attachments(bytes), FLOOD_SETTLING);
        }
    }

    private void measureProjection() throws Exception {
        Duration settling = ThroughputComparison.SHORT_SETTLING;
        try (Postgres postgres = new Postgres()) {
            measureLag(postgres);
            comparison.measureBaseline(settling);
            for (int turn = 0; turn < ROUNDS; turn++) {
                comparison.withDisturbance(
                        "with a projection into PostgreSQL", synchronizedProjection(postgres), settling);
            }
            Projection projection = synchronizedProjection(postgres);
            postgres.kill();
            comparison.withDisturbance("with a dead database", projection, settling);
        }
    }

    private void measureLag(Postgres postgres) throws Exception {
        try (Projection projection = synchronizedProjection(postgres);
                AutoCloseable load = nodes.embedded(LAG_TRANSFERS_PER_SECOND)) {
            long finalsBefore = nodes.finals.get();
            long startTime = System.nanoTime();
            long maxLagMillis = 0;
            for (int sample = 0; sample < LAG_SAMPLES; sample++) {
                TimeUnit.MILLISECONDS.sleep(LAG_SAMPLE_INTERVAL.toMillis());
                maxLagMillis = Math.max(maxLagMillis, projection.lag().time().toMillis());
            }
            double seconds = (System.nanoTime() - startTime) / 1e9;
            double rate = (nodes.finals.get() - finalsBefore) / seconds;
            printLine("PostgreSQL at %.0f/s: at most %d ms behind", rate, maxLagMillis);
        }
    }

    /** Starts a projection and waits until it has caught up with the chain. */
    private Projection synchronizedProjection(Postgres postgres) throws InterruptedException {
        Projection projection = SqlProjection.into(postgres.source());
        projection.start(nodes.first);
        ProjectionKills.awaitSynchronized(projection);
        return projection;
    }
}
