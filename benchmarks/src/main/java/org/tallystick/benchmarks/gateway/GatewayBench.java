package org.tallystick.benchmarks.gateway;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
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
    private String profile;

    private GatewayBench(TransferNodes nodes, URI gateway) {
        this.nodes = nodes;
        this.gateway = gateway;
    }

    /** Runs the parts that are named: {@code http}, {@code sql}, {@code attacks}, {@code attachments}, or {@code kills} alone. */
    public static void main(String[] words) throws Exception {
        List<String> all = List.of("http", "sql", "attacks", "attachments");
        List<String> parts = words.length == 0 ? all : List.of(words);
        if (parts.equals(List.of("kills"))) {
            System.exit(ProjectionKills.run(30) ? 0 : 1);
        } else if (!all.containsAll(parts)) {
            System.err.println("Usage: gateway.sh [http] [sql] [attacks] [attachments], or gateway.sh kills");
            System.exit(2);
        }
        HttpGateway gateway = HttpGateway.listen("127.0.0.1", 0).publicScope("").reader(Town.id(TransferNodes.key(0)));
        try (TemporaryDirectory directory = new TemporaryDirectory();
                TransferNodes nodes = new TransferNodes(directory.path(), 4, gateway)) {
            GatewayBench bench = new GatewayBench(nodes, gateway.uri());
            System.out.println("Four validators and 200 clients in one process; warming up for five minutes.");
            // With all that is measured later: each path that is new to the JIT makes it compile the sockets' code
            // again.
            for (Callable<AutoCloseable> attack : bench.attacks(100).values()) {
                try (AutoCloseable on = attack.call()) {
                    TimeUnit.SECONDS.sleep(3);
                }
            }
            try (AutoCloseable small = nodes.attachments(200_000)) {
                bench.measure(nodes.overHttp(gateway.uri()), 130);
            }
            bench.before = bench.measure(nodes.embedded(UNPACED), 130);
            for (int turn = 0; turn < 3 && parts.contains("http"); turn++) {
                bench.compare("over HTTP", bench.measure(nodes.overHttp(gateway.uri()), 1));
            }

            if (parts.contains("attacks")) {
                for (var attack : bench.attacks(0).entrySet()) {
                    bench.beside(attack.getKey(), attack.getValue().call(), 7);
                }
            }
            for (int bytes :
                    parts.contains("attachments") ? List.of(1_000, 1_000_000, 1_000, 1_000_000) : List.<Integer>of()) {
                bench.beside("attachments of " + bytes + " bytes", nodes.attachments(bytes), 7);
            }
            if (parts.contains("sql")) {
                bench.sql();
            }
        }
    }

    private double measure(AutoCloseable load, int settleSeconds) throws Exception {
        try (load) {
            TimeUnit.SECONDS.sleep(settleSeconds);
            long count = nodes.finals.get();
            long services = serviceNanos();
            long compiling = ManagementFactory.getCompilationMXBean().getTotalCompilationTime();
            long began = System.nanoTime();
            TimeUnit.SECONDS.sleep(WINDOW_SECONDS);
            profile = String.format(
                    Locale.ROOT,
                    "(of a core: services %.0f %%, JIT busy %.0f %%)",
                    (serviceNanos() - services) / 1e7 / WINDOW_SECONDS,
                    (ManagementFactory.getCompilationMXBean().getTotalCompilationTime() - compiling)
                            / 10.0
                            / WINDOW_SECONDS);
            return (nodes.finals.get() - count) * 1e9 / (System.nanoTime() - began);
        }
    }

    @SuppressWarnings("deprecation") // Java 17 has no threadId
    private static long serviceNanos() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().matches(".*(gateway|projection|attachments|contract-queries).*"))
                .mapToLong(thread -> ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.getId()))
                .sum();
    }

    private void compare(String what, double with) throws Exception {
        String during = profile;
        double after = measure(nodes.embedded(UNPACED), 1);
        System.out.printf(
                Locale.ROOT,
                "%-34s %6.0f/s between %6.0f and %6.0f: %.2f %s%n",
                what,
                with,
                before,
                after,
                2 * with / (before + after),
                during);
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
    private Map<String, Callable<AutoCloseable>> attacks(int from) {
        Map<String, Callable<AutoCloseable>> all = new LinkedHashMap<>();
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
        all.put(
                "foreign origin, host, statement",
                () -> flood(from + 2, (http, i) -> http.ask("GET /v1/status", headers.get(i % 3), "")));
        all.put(
                "nested JSON",
                () -> flood(from + 3, (http, i) -> http.ask("POST /v1/transactions", none, "[".repeat(100_000))));
        all.put(
                "endless queries",
                () -> flood(from + 4, (http, i) -> http.ask("POST /v1/contracts/grants/queries/Endless", none, "{}")));
        all.put(
                "requests byte by byte",
                () -> flood(from + 5, (http, i) -> {
                    http.write("G");
                    TimeUnit.MILLISECONDS.sleep(20);
                }));
        all.put(
                "100 streams that are never read",
                () -> hold(from + 6, 100, (http, i) -> http.send("GET /v1/streams/events?from=1", none, "")));
        all.put("5,000 idle connections", () -> hold(from + 7, 5_000, (http, i) -> {}));
        return all;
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
