package org.tallystick.benchmarks.soak;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.benchmarks.Output;
import org.tallystick.benchmarks.launch.Launcher;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureReceipt;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.proof.ErasureReceipts;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.VerificationResult;
import org.tallystick.support.AtomicFiles;
import picocli.CommandLine;

/**
 * Soak test that erasure removes all targeted data and nothing else.
 *
 * <ol>
 * <li>Four custodians store attachments while some are killed. A backup and a copy of one node's files are taken.
 * <li>{@link SecretSearch} records the keys and salts of the half that will be erased.
 * <li>Erasure is ordered. Meanwhile custodians are killed, two are restored, and one is destroyed and replaced.
 * <li>A third party verifies every receipt, and all files are searched for the secrets.
 * </ol>
 */
@CommandLine.Command(
        name = "erasure",
        sortOptions = false,
        description = {
            "Erases attachments while custodians fail, then searches for remnants.",
            "Custodians are killed, restored from backups and replaced. Half of the attachments must stay readable."
        })
final class ErasureSoak implements Callable<Integer> {
    private static final Pattern KEYS_AND_SETTINGS = Pattern.compile("passphrase|.*[.](p12|json|properties)");
    private static final int MIN_ORDERS = 10;
    private static final int ORDERS_PER_KILL = 10;
    private static final Duration MAX_KILL_DELAY = Duration.ofMillis(800);

    // The roles of the five nodes.
    private static final int CONTROLLER = 0;
    private static final int RESTORED_WITHOUT_FILES = 1;
    private static final int RESTORED_WITH_OLD_FILES = 2;
    private static final int DESTROYED = 3;
    private static final int NEWCOMER = 4;
    private static final int RESTORES = 2;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec;

    @CommandLine.Option(
            names = "--orders",
            paramLabel = "N",
            description = "Erasure orders of 100 attachments each; at least 10. Default: ${DEFAULT-VALUE}.")
    private int orders = 100;

    private final long startNanos = System.nanoTime();
    private final List<Hash> erased = new ArrayList<>();
    private final List<Hash> kept = new ArrayList<>();
    private LocalCluster cluster;
    private List<CustodianNode> nodes;
    private Path backup;
    private Path oldFiles;
    private int kills;

    @Override
    public Integer call() throws Exception {
        if (orders < MIN_ORDERS) {
            throw new CommandLine.ParameterException(spec.commandLine(), "--orders must be at least " + MIN_ORDERS);
        }
        Path directory = Files.createTempDirectory("tallystick-erasure");
        backup = directory.resolve("before");
        oldFiles = directory.resolve("copy");
        boolean passed;
        try (Launcher launcher = new Launcher(Duration.ZERO)) {
            cluster = launcher.create(CustodianNode.network(directory));
            nodes = IntStream.range(0, cluster.size())
                    .mapToObj(index -> new CustodianNode(launcher, cluster, index))
                    .toList();
            printProgress("The nodes are in " + directory + ", which stays if this fails");
            passed = run(directory);
        }
        if (passed) {
            AtomicFiles.deleteTree(directory);
        }
        return ExitStatus.of(passed);
    }

    private boolean run(Path directory) throws Exception {
        deposit();
        SecretSearch search = new SecretSearch(erased);
        for (CustodianNode node : initialNodes()) {
            search.noteSecrets(node);
        }
        AtomicFiles.copyTree(nodes.get(RESTORED_WITH_OLD_FILES).home, oldFiles);
        erase();
        for (CustodianNode node : survivors()) {
            node.request("settled " + orders);
            node.request("backup " + node.home.resolve("after")); // later backups are searched too
        }
        int validReceipts = countValidReceipts();
        killAll();
        search.searchFiles(directory);
        for (CustodianNode node : survivors()) {
            search.tryRemainingKeys(node);
            search.readKept(node, kept);
        }
        boolean passed = search.isClean() && validReceipts == orders;
        printProgress(String.format(
                Locale.ROOT,
                "%s: %d erased and %d kept through %d kills, %d restores and 1 replacement; %s; %d of %d receipts check",
                passed ? "PASSED" : "FAILED",
                erased.size(),
                kept.size(),
                kills,
                RESTORES,
                search.summary(),
                validReceipts,
                orders));
        return passed;
    }

    private CustodianNode controller() {
        return nodes.get(CONTROLLER);
    }

    private List<CustodianNode> initialNodes() {
        return nodes.subList(0, NEWCOMER);
    }

    private List<CustodianNode> survivors() {
        return nodes.stream().filter(node -> node.number != DESTROYED).toList();
    }

    private void printProgress(String text) {
        Output.printLine("%s (%d s)", text, TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos));
    }

    private void killAll() {
        nodes.forEach(node -> node.process.kill());
    }

    /** Sends a command to the controller while the next candidate is killed at a random moment and restarted. */
    private String requestAndKill(String command, List<CustodianNode> candidates) throws Exception {
        CustodianNode victim = candidates.get(kills % candidates.size());
        FutureTask<String> response = new FutureTask<>(() -> controller().request(command));
        new Thread(response).start();
        TimeUnit.MILLISECONDS.sleep(ThreadLocalRandom.current().nextLong(MAX_KILL_DELAY.toMillis()));
        victim.process.kill();
        victim.process.start();
        kills++;
        return response.get();
    }

    /** Deposits two batches per order, with one kill in each quarter. Finishes with a backup and leaves all nodes stopped. */
    private void deposit() throws Exception {
        initialNodes().forEach(node -> node.process.start());
        controller().request("controller");
        controller().request("holders 0 1 2 3");
        int batches = 2 * orders;
        int batchesPerKill = batches / initialNodes().size();
        for (int batch = 1; batch <= batches; batch++) {
            boolean withKill = batch % batchesPerKill == 2;
            String response = withKill
                    ? requestAndKill("deposit", initialNodes())
                    : controller().request("deposit");
            divide(response.split(" "), batch);
        }
        printProgress("Deposited");
        for (CustodianNode node : initialNodes()) {
            node.request("settled 0");
        }
        nodes.get(RESTORED_WITHOUT_FILES).request("backup " + backup);
        killAll();
        printProgress("All four custodians store all attachments");
    }

    /** Every second attachment will be erased. The pattern shifts with each batch, so half of the large ones are erased too. */
    private void divide(String[] commitments, int batch) {
        for (int i = 0; i < commitments.length; i++) {
            List<Hash> fate = (i + batch) % 2 == 0 ? erased : kept;
            fate.add(Hash.fromHex(commitments[i]));
        }
    }

    private void erase() throws Exception {
        initialNodes().forEach(node -> node.process.start());
        for (int order = 0; order < orders; order++) {
            String command =
                    commitmentsOf(order).stream().map(Hash::toHex).collect(Collectors.joining(" ", "erase ", ""));
            if (order % ORDERS_PER_KILL == 1) {
                requestAndKill(command, nodes.subList(0, DESTROYED));
            } else {
                controller().request(command);
            }
            if (order == orderAtPercent(50)) {
                restore(nodes.get(RESTORED_WITH_OLD_FILES), Optional.of(oldFiles));
            } else if (order == orderAtPercent(70)) {
                restore(nodes.get(RESTORED_WITHOUT_FILES), Optional.empty());
            } else if (order == orderOfReplacement()) {
                replaceDestroyedNode();
            }
        }
        printProgress("All erasure orders submitted");
    }

    private List<Hash> commitmentsOf(int order) {
        return erased.subList(order * CustodianProgram.BATCH, (order + 1) * CustodianProgram.BATCH);
    }

    private int orderAtPercent(int percent) {
        return orders * percent / 100;
    }

    private int orderOfReplacement() {
        return orderAtPercent(80);
    }

    private void replaceDestroyedNode() throws IOException, InterruptedException {
        nodes.get(DESTROYED).process.kill();
        AtomicFiles.deleteTree(nodes.get(DESTROYED).home);
        nodes.get(NEWCOMER).process.start();
        controller().request("holders 0 1 2 4");
        controller().request("replace");
        nodes.get(NEWCOMER).request("ready");
    }

    /** Restores the store from the backup. If a copy is given, also restores the attachments and vault from that time. */
    private void restore(CustodianNode node, Optional<Path> copy) throws IOException, InterruptedException {
        node.process.kill();
        for (String name : AtomicFiles.namesIn(node.home)) {
            if (!KEYS_AND_SETTINGS.matcher(name).matches()) {
                AtomicFiles.deleteTree(node.home.resolve(name));
            }
        }
        if (copy.isPresent()) {
            AtomicFiles.deleteTree(node.home);
            Files.move(copy.get(), node.home);
            AtomicFiles.deleteTree(node.home.resolve("store"));
        }
        LedgerStores.restore(backup, cluster.storage(node.number), cluster.genesis(), new BftEngine());
        node.declareLoss(controller().request("loss " + node.number));
        node.process.start();
        node.request("connected"); // without its journal, it votes only in an epoch that begins while it runs
        controller().request("epoch");
    }

    /** Verifies each order's receipt using only the genesis. */
    private int countValidReceipts() throws InterruptedException {
        LightClient lightClient = LightClient.of(cluster.genesis(), new BftEngine()::finalityVerifier);
        int valid = 0;
        for (int order = 0; order < orders; order++) {
            Bytes proof = Bytes.fromHex(nodes.get(NEWCOMER).request("receipt " + (order + 1)));
            if (lightClient.verify(proof) instanceof VerificationResult.Verified verified
                    && isAccurate(ErasureReceipts.in(verified).orElseThrow(), order)) {
                valid++;
            }
        }
        return valid;
    }

    /**
     * A receipt lists its order's attachments. After the replacement it reports the destroyed node as missing, but never any
     * other node. The last receipt also shows both restores.
     */
    private boolean isAccurate(ErasureReceipt receipt, int order) {
        List<String> missing =
                receipt.missing().stream().map(Custodian::organisation).toList();
        boolean mayBeComplete = order <= orderOfReplacement();
        boolean namesMissing = missing.equals(List.of(cluster.name(DESTROYED))) || (missing.isEmpty() && mayBeComplete);
        boolean isLast = order == orders - 1;
        boolean showsRestores = !isLast || receipt.withLoss().size() == RESTORES;
        return namesMissing && showsRestores && receipt.order().commitments().equals(commitmentsOf(order));
    }
}
