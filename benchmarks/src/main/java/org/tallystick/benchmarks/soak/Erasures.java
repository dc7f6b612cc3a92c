package org.tallystick.benchmarks.soak;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.api.LedgerStores;
import org.tallystick.benchmarks.Output;
import org.tallystick.benchmarks.fixture.TemporaryDirectory;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureReceipt;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.proof.ErasureReceipts;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.VerificationResult;
import picocli.CommandLine;

@CommandLine.Command(
        name = "erasure",
        sortOptions = false,
        description = {
            "Erases attachments while holders fail, then searches for remnants.",
            "Holders are killed, restored from backups and replaced. Half of the attachments must" + " stay readable."
        })
final class Erasures implements Callable<Integer> {
    @CommandLine.Option(
            names = "--orders",
            paramLabel = "N",
            description = "Erasure orders of 100 attachments each; at least 10. Default: ${DEFAULT-VALUE}.")
    private int orders = 100;

    private final long began = System.nanoTime();
    private final List<Hash> erased = new ArrayList<>();
    private final List<Hash> kept = new ArrayList<>();
    private LocalCluster cluster;
    private List<HolderProcess> nodes;
    private int kills;

    @Override
    public Integer call() throws Exception {
        Path directory = Files.createTempDirectory("tallystick-erasure");
        cluster = HolderProcess.found(directory);
        nodes = IntStream.range(0, cluster.size())
                .mapToObj(i -> new HolderProcess(cluster, i))
                .toList();
        say("The nodes are in " + directory + ", which stays if this fails");
        try {
            deposit(directory.resolve("before"));
            SecretSearch search = new SecretSearch(erased);
            for (HolderProcess node : nodes.subList(0, 4)) {
                search.note(node);
            }
            copy(nodes.get(2).home, directory.resolve("copy"));
            erase(directory);
            List<HolderProcess> left = Stream.of(0, 1, 2, 4).map(nodes::get).toList();
            for (HolderProcess node : left) {
                node.ask("settled " + orders);
                node.ask("backup " + node.home.resolve("after"));
            }
            int receipts = receipts();
            killAll();
            search.search(directory);
            for (HolderProcess node : left) {
                search.tryKeys(node, kept);
            }
            boolean good = search.found == 0 && search.lost == 0 && receipts == orders;
            say((good ? "PASSED: " : "FAILED: ") + erased.size() + " erased and " + kept.size() + " kept through "
                    + kills + " kills, 2 restores and 1 replacement; " + search.files + " files of "
                    + search.bytes / 1_000_000 + " MB searched and " + search.tried + " keys tried: " + search.found
                    + " found, " + search.lost + " lost; " + receipts + " of " + orders + " receipts check");
            if (good) {
                TemporaryDirectory.delete(directory);
            }
            return good ? 0 : 1;
        } finally {
            killAll();
            cluster.close();
        }
    }

    private void say(String text) {
        Output.say("%s (%d s)", text, (System.nanoTime() - began) / 1_000_000_000);
    }

    private void killAll() {
        for (HolderProcess node : nodes) {
            node.kill();
        }
    }

    /** Asks the first node, while another, or that one, is killed at some moment and started again. */
    private String askAndKill(String command, int victim) throws Exception {
        FutureTask<String> answer = new FutureTask<>(() -> nodes.get(0).ask(command));
        new Thread(answer).start();
        TimeUnit.MILLISECONDS.sleep(ThreadLocalRandom.current().nextInt(800));
        nodes.get(victim).kill();
        nodes.get(victim).start();
        kills++;
        return answer.get();
    }

    private void deposit(Path backup) throws Exception {
        for (HolderProcess node : nodes.subList(0, 4)) {
            node.start();
        }
        nodes.get(0).ask("controller");
        nodes.get(0).ask("holders 0 1 2 3");
        for (int batch = 1; batch <= 2 * orders; batch++) {
            String[] made = (batch % (orders / 2) == 2
                            ? askAndKill("deposit", kills % 4)
                            : nodes.get(0).ask("deposit"))
                    .split(" ");
            for (int i = 0; i < made.length; i++) {
                ((i + batch) % 2 == 0 ? erased : kept).add(Hash.fromHex(made[i]));
            }
        }
        say("Deposited");
        for (HolderProcess node : nodes.subList(0, 4)) {
            node.ask("settled 0");
        }
        nodes.get(1).ask("backup " + backup);
        killAll();
        say("All four hold all");
    }

    private void erase(Path directory) throws Exception {
        for (HolderProcess node : nodes.subList(0, 4)) {
            node.start();
        }
        for (int order = 0; order < orders; order++) {
            String command = erased.subList(100 * order, 100 * order + 100).stream()
                    .map(Hash::toHex)
                    .collect(Collectors.joining(" ", "erase ", ""));
            if (order % 10 == 1) {
                askAndKill(command, kills % 3);
            } else {
                nodes.get(0).ask(command);
            }
            if (order == orders / 2) {
                restore(nodes.get(2), directory.resolve("before"), Optional.of(directory.resolve("copy")));
            } else if (order == 7 * orders / 10) {
                restore(nodes.get(1), directory.resolve("before"), Optional.empty());
            } else if (order == 8 * orders / 10) {
                nodes.get(3).kill();
                TemporaryDirectory.delete(nodes.get(3).home);
                nodes.get(4).start();
                nodes.get(0).ask("holders 0 1 2 4");
                nodes.get(0).ask("replace");
                nodes.get(4).ask("ready");
            }
        }
        say("All orders given");
    }

    /** From a backup made before the orders; with a copy, also the attachments and the vault of that time. */
    private void restore(HolderProcess node, Path backup, Optional<Path> copy) throws Exception {
        node.kill();
        TemporaryDirectory.delete(node.home);
        if (copy.isPresent()) {
            Files.move(copy.get(), node.home);
            TemporaryDirectory.delete(node.home.resolve("store"));
        }
        LedgerStores.restore(backup, cluster.storage(node.number), cluster.genesis());
        node.declareLoss(nodes.get(0).ask("loss " + node.number));
        node.start();
        nodes.get(0).ask("epoch");
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path source : all.filter(file -> Files.isDirectory(file) || Files.isRegularFile(file))
                    .toList()) {
                Files.copy(source, to.resolve(from.relativize(source)));
            }
        }
    }

    /** The node that was destroyed must be named as missing from then on, and no other ever. The last receipt must show both restores. */
    private int receipts() throws InterruptedException {
        LightClient outsider = LightClient.of(cluster.genesis(), new BftEngine()::finalityVerifier);
        int good = 0;
        for (int order = 0; order < orders; order++) {
            if (outsider.verify(Bytes.fromHex(nodes.get(4).ask("receipt " + (order + 1))))
                    instanceof VerificationResult.Verified verified) {
                ErasureReceipt receipt = ErasureReceipts.in(verified).orElseThrow();
                List<String> missing =
                        receipt.missing().stream().map(Custodian::organisation).toList();
                boolean named = missing.equals(List.of("node3")) || (missing.isEmpty() && order <= 8 * orders / 10);
                boolean showsLosses = order < orders - 1 || receipt.withLoss().size() == 2;
                good += named
                                && showsLosses
                                && receipt.order().commitments().equals(erased.subList(100 * order, 100 * order + 100))
                        ? 1
                        : 0;
            }
        }
        return good;
    }
}
