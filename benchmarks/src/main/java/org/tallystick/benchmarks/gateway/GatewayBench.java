package org.tallystick.benchmarks.gateway;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.tallystick.api.Projection;
import org.tallystick.benchmarks.fixture.TemporaryDirectory;
import org.tallystick.gateway.HttpGateway;
import org.tallystick.gateway.ReaderStatement;
import org.tallystick.projection.Postgres;
import org.tallystick.projection.SqlProjection;
import org.tallystick.projection.Town;

/** Compares throughputs in turns: each window with something is divided by the mean of the two around it without. */
public final class GatewayBench {
    private static final int WINDOW_SECONDS = 8;
    private static final int UNPACED = 1_000_000;

    private final TransferNodes nodes;
    private final URI gateway;
    private double before;

    private GatewayBench(TransferNodes nodes, URI gateway) {
        this.nodes = nodes;
        this.gateway = gateway;
    }

    /** Runs the parts that are named: {@code http}, {@code sql}, {@code attacks}, or {@code kills} alone. */
    public static void main(String[] words) throws Exception {
        List<String> all = List.of("http", "sql", "attacks");
        List<String> parts = words.length == 0 ? all : List.of(words);
        if (parts.equals(List.of("kills"))) {
            System.exit(ProjectionKills.run(30) ? 0 : 1);
        } else if (!all.containsAll(parts)) {
            System.err.println("Usage: gateway.sh [http] [sql] [attacks], or gateway.sh kills");
            System.exit(2);
        }
        HttpGateway gateway = HttpGateway.listen("127.0.0.1", 0).publicScope("").reader(Town.id(TransferNodes.key(0)));
        try (TemporaryDirectory directory = new TemporaryDirectory();
                TransferNodes nodes = new TransferNodes(directory.path(), 4, gateway)) {
            GatewayBench bench = new GatewayBench(nodes, gateway.uri());
            System.out.println("Four validators and 200 clients in one process; warming up for a minute.");
            bench.measure(nodes.overHttp(gateway.uri()), 30);
            bench.before = bench.measure(nodes.embedded(UNPACED), 20);
            for (int turn = 0; turn < 3 && parts.contains("http"); turn++) {
                bench.compare("over HTTP", bench.measure(nodes.overHttp(gateway.uri()), 1));
            }
            if (parts.contains("sql")) {
                bench.sql();
            }
            if (parts.contains("attacks")) {
                bench.attacks();
            }
        }
    }

    private double measure(AutoCloseable load, int settleSeconds) throws Exception {
        try (load) {
            TimeUnit.SECONDS.sleep(settleSeconds);
            long count = nodes.finals.get();
            long began = System.nanoTime();
            TimeUnit.SECONDS.sleep(WINDOW_SECONDS);
            return (nodes.finals.get() - count) * 1e9 / (System.nanoTime() - began);
        }
    }

    private void compare(String what, double with) throws Exception {
        double after = measure(nodes.embedded(UNPACED), 1);
        System.out.printf(
                Locale.ROOT,
                "%-34s %6.0f/s between %6.0f and %6.0f: %.2f%n",
                what,
                with,
                before,
                after,
                2 * with / (before + after));
        before = after;
    }

    private void beside(String what, AutoCloseable disturbance, int settleSeconds) throws Exception {
        double with;
        try (disturbance) {
            with = measure(nodes.embedded(UNPACED), settleSeconds);
        }
        compare(what, with);
    }

    private void sql() throws Exception {
        try (Postgres postgres = new Postgres()) {
            try (Projection projection = following(postgres);
                    AutoCloseable load = nodes.embedded(2_000)) {
                long count = nodes.finals.get();
                long began = System.nanoTime();
                long worst = 0;
                for (int i = 0; i < 400; i++) {
                    TimeUnit.MILLISECONDS.sleep(50);
                    worst = Math.max(worst, projection.lag().time().toMillis());
                }
                System.out.printf(
                        Locale.ROOT,
                        "PostgreSQL at %.0f/s: at most %d ms behind%n",
                        (nodes.finals.get() - count) * 1e9 / (System.nanoTime() - began),
                        worst);
            }
            before = measure(nodes.embedded(UNPACED), 1);
            for (int turn = 0; turn < 3; turn++) {
                beside("with a projection into PostgreSQL", following(postgres), 1);
            }
            Projection projection = following(postgres);
            postgres.kill();
            beside("with a dead database", projection, 1);
        }
    }

    /** A projection that has caught up with all blocks so far. */
    private Projection following(Postgres postgres) throws InterruptedException {
        Projection projection = SqlProjection.into(postgres.source());
        projection.start(nodes.first);
        ProjectionKills.awaitInStep(projection);
        return projection;
    }

    /** Each from an address of its own, measured once it has used up the five seconds of work that a client can save. */
    private void attacks() throws Exception {
        String none = "X: x";
        String foreign = ReaderStatement.sign(
                        nodes.first.chainId(),
                        URI.create("https://other.example"),
                        Town.id(Town.FAMILY),
                        nodes.first.now().plusSeconds(500),
                        Town.FAMILY)
                .token();
        List<String> headers =
                List.of("Origin: https://evil.example", "Host: evil.example", "Authorization: Bearer " + foreign);
        beside(
                "foreign origin, host, statement",
                flood(2, (http, i) -> http.ask("GET /v1/status", headers.get(i % 3), "")),
                6);
        beside("nested JSON", flood(3, (http, i) -> http.ask("POST /v1/transactions", none, "[".repeat(100_000))), 6);
        beside(
                "endless queries",
                flood(4, (http, i) -> http.ask("POST /v1/contracts/grants/queries/Endless", none, "{}")),
                6);
        beside(
                "requests byte by byte",
                flood(5, (http, i) -> {
                    http.write("G");
                    TimeUnit.MILLISECONDS.sleep(20);
                }),
                1);
        beside(
                "100 streams that are never read",
                hold(6, 100, (http, i) -> http.send("GET /v1/streams/events?from=1", none, "")),
                1);
        beside("5,000 idle connections", hold(7, 5_000, (http, i) -> {}), 1);
    }

    private interface Misuse {
        void on(RawHttp http, int index) throws Exception;
    }

    private AutoCloseable flood(int from, Misuse misuse) {
        return RawHttp.clients(24, (index, on) -> {
            while (on.getAsBoolean()) {
                try (RawHttp http = new RawHttp(gateway, from)) {
                    while (on.getAsBoolean()) {
                        misuse.on(http, index);
                    }
                } catch (IOException e) {
                    TimeUnit.MILLISECONDS.sleep(1); // the gateway has closed it
                }
            }
        });
    }

    private AutoCloseable hold(int from, int count, Misuse misuse) throws Exception {
        List<RawHttp> open = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            open.add(new RawHttp(gateway, from));
            misuse.on(open.get(i), i);
        }
        return () -> {
            for (RawHttp http : open) {
                http.close();
            }
        };
    }
}
