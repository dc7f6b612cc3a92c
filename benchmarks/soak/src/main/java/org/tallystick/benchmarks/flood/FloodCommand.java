package org.tallystick.benchmarks.flood;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.tallystick.api.Ledger;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.benchmarks.Json;
import org.tallystick.benchmarks.Median;
import org.tallystick.benchmarks.Output;
import org.tallystick.benchmarks.fixture.ProcessUsage;
import org.tallystick.benchmarks.fixture.TemporaryDirectory;
import org.tallystick.benchmarks.flood.FloodProcess.Totals;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.crypto.Signer;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Economy;
import org.tallystick.node.cluster.LocalCluster;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares the throughput of paying clients in alternating windows with and without spam from unfunded accounts. */
@Command(
        name = "flood",
        description = {
            "Measures the effect of spam from unfunded accounts on paying ones.",
            "Four validators and 200 paying clients run in one process. From another, peers and HTTP clients flood the"
                    + " node that the clients use. One of each forges the calls of a funded account, and a banned peer"
                    + " returns under a new key. Passes if the clients keep 90 %% of their rate."
        })
public final class FloodCommand implements Callable<Integer> {
    private static final int VALIDATORS = 4;
    private static final int CLIENTS = 200;
    private static final double MIN_RATIO = 0.9;

    /** The target is unreachable, so that price changes do not affect the measurement. */
    private static final Economy.FeeTerms TERMS = new Economy.FeeTerms(1, 1_000, 4, 1_000_000_000_000L, 10_000);

    @Option(
            names = "--peer-rate",
            paramLabel = "N",
            description =
                    "Unfunded transactions per second from peers, plus a tenth as many forged ones. Default: 5000.")
    private int peerRate = 5_000;

    @Option(names = "--http-rate", paramLabel = "N", description = "Transactions per second over HTTP. Default: 400.")
    private int httpRate = 400;

    @Option(names = "--turns", paramLabel = "N", description = "Windows with a flood. Default: 10.")
    private int rounds = 10;

    @Option(names = "--window", paramLabel = "SECONDS", description = "The length of each window. Default: 3.")
    private int windowSeconds = 3;

    @Option(names = "--warmup", paramLabel = "SECONDS", description = "Warm-up time, with the flood on. Default: 35.")
    private int warmUpSeconds = 35;

    @Option(names = "--json", paramLabel = "FILE", description = "Write the result to this file too.")
    private Path json;

    private FloodCommand() {}

    static Signer key(String name) {
        return SignatureProvider.AUTO.signer(
                PrivateKey.fromSeed(Sha256.hash(Bytes.utf8(name)).toArray()));
    }

    @Override
    public Integer call() throws Exception {
        if (rounds < 1 || windowSeconds < 1 || warmUpSeconds < 0 || peerRate < 0 || httpRate < 0) {
            throw new IllegalArgumentException("--turns and --window are at least 1, and no number is negative");
        }
        List<Signer> keys = IntStream.range(0, CLIENTS)
                .mapToObj(number -> key("paying " + number))
                .toList();
        Economy economy = Economy.of(
                        "FEE",
                        keys.stream()
                                .collect(Collectors.toMap(
                                        key -> AccountCodec.idOf(key.publicKey()),
                                        key -> Amount.of(1_000_000_000_000L))))
                .withFees(TERMS);
        HttpGateway gateway = HttpGateway.listen("127.0.0.1", 0).publicScope("");
        try (TemporaryDirectory directory = new TemporaryDirectory();
                LocalCluster cluster = LocalCluster.in(directory.path())
                        .validators(VALIDATORS)
                        .genesis(genesis -> genesis.economy(economy))
                        .create()) {
            Ledger first = cluster.start(0, node -> node.service(gateway));
            IntStream.range(1, VALIDATORS).forEach(cluster::start);
            cluster.awaitRunning();
            URI address = gateway.uri();
            try (FloodProcess flood = new FloodProcess(
                            first.chainId().toHex(),
                            first.nodeId().key(),
                            cluster.address(0).getPort(),
                            address,
                            keys.get(0).publicKey(),
                            peerRate,
                            httpRate);
                    PayingLoad load = new PayingLoad(first, keys, FeesContract.asset(economy))) {
                flood.set(true);
                load.rateDuring(Duration.ofSeconds(warmUpSeconds));
                flood.set(false);
                return measure(load, flood);
            }
        }
    }

    private int measure(PayingLoad load, FloodProcess flood) throws IOException, InterruptedException {
        Duration window = Duration.ofSeconds(windowSeconds);
        double[] calm = new double[rounds + 1];
        double[] flooded = new double[rounds];
        double[] ratios = new double[rounds];
        Totals attack = Totals.NONE;
        calm[0] = load.rateDuring(window);
        for (int turn = 0; turn < rounds; turn++) {
            Totals before = flood.set(true);
            flooded[turn] = load.rateDuring(window);
            attack = attack.plus(before, flood.set(false));
            calm[turn + 1] = load.rateDuring(window);
            ratios[turn] = 2 * flooded[turn] / Math.max(1, calm[turn] + calm[turn + 1]);
            Output.printLine(
                    "round %d: %.0f/s under the flood, between %.0f/s and %.0f/s: %.2f",
                    turn + 1, flooded[turn], calm[turn], calm[turn + 1], ratios[turn]);
        }
        double seconds = (double) rounds * windowSeconds;
        Map<String, Object> result = new LinkedHashMap<>();
        result.put("paying_ratio", Median.of(ratios));
        result.put("ratios", ratios);
        result.put("calm_per_s", Median.of(calm));
        result.put("flooded_per_s", Median.of(flooded));
        result.put("failed_clients", load.failures());
        result.put("peer_flood_per_s", attack.ofPeers() / seconds);
        result.put("http_flood_per_s", attack.ofClients() / seconds);
        result.put("banned_keys", attack.bannedKeys());
        result.put("attacker_cores", attack.cpu().toMillis() / 1e3 / seconds);
        load.close();
        result.put("flood_alone", floodAlone(flood, window));
        result.put("processors", Runtime.getRuntime().availableProcessors());
        Output.printLine("%s", Json.text(result).strip());
        if (json != null) {
            Json.write(json, result);
        }
        boolean wasFlooded = attack.isFloodOf(peerRate * seconds, httpRate * seconds);
        if (!wasFlooded) {
            Output.printLine("FAILED: the attack rate was too low for a meaningful ratio");
        }
        return ExitStatus.of(wasFlooded && Median.of(ratios) >= MIN_RATIO && load.failures() == 0);
    }

    /** Measures the cost of the flood on four otherwise idle nodes. This is less sensitive to machine load than the rates are. */
    private static Map<String, Object> floodAlone(FloodProcess flood, Duration window)
            throws IOException, InterruptedException {
        TimeUnit.SECONDS.sleep(window.toSeconds()); // wait for the last transfers to become final
        Totals before = flood.set(true);
        Duration cpuBefore = ProcessUsage.cpu(ProcessHandle.current());
        TimeUnit.SECONDS.sleep(window.toSeconds());
        Duration cpu = ProcessUsage.cpu(ProcessHandle.current()).minus(cpuBefore);
        Totals attack = Totals.NONE.plus(before, flood.set(false));
        Map<String, Object> result = new LinkedHashMap<>();
        result.put("sent_per_s", (attack.ofPeers() + attack.ofClients()) / window.toSeconds());
        result.put("node_cores", (double) cpu.toMillis() / window.toMillis());
        return result;
    }
}
