package org.tallystick.benchmarks.soak;

import static org.tallystick.benchmarks.Output.printLine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.benchmarks.Json;
import org.tallystick.benchmarks.Median;
import org.tallystick.codec.StateKeys;
import org.tallystick.consensus.bft.BftSimEngine;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.VerificationResult;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import org.tallystick.support.AtomicFiles;
import org.tallystick.testkit.sim.SimEngine;
import org.tallystick.testkit.sim.scenario.SimAgedLedger;
import picocli.CommandLine;

/**
 * Ages a {@link SimAgedLedger} on RocksDB, and compares its end with its half-way point.
 *
 * <p>The validator is never restarted, so that a leak accumulates. Restarts are timed on copies of its directory from both
 * points, alternately, so that JIT compilation and the machine's load affect both alike.
 */
@CommandLine.Command(
        name = "age",
        sortOptions = false,
        description = {
            "Ages a pruning proof-of-stake ledger in simulated time.",
            "Checks that nodes still join, that proofs verify, and that heap and restart time do not grow."
        })
final class AgeSoak implements Callable<Integer> {
    private static final double MAX_RATIO = 1.25;
    private static final int MIN_EPOCHS = 100;
    private static final int WARM_UP_RESTARTS = 5;
    private static final int TIMED_RESTARTS = 31;
    private static final int COLLECTIONS = 5; // a collector may compact fully only every fourth time
    private static final int MAX_COPY_ATTEMPTS = 1_000;
    private static final long MIN_RAM_DISK_BYTES = 2L << 30;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec;

    @CommandLine.Option(
            names = "--epochs",
            paramLabel = "N",
            defaultValue = "20000",
            description = "Epochs to run. Default: ${DEFAULT-VALUE}.")
    private int epochs;

    @CommandLine.Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Where to create the temporary stores. Default: /dev/shm if it has 2 GiB free.")
    private Path parent;

    @CommandLine.Option(names = "--json", paramLabel = "FILE", description = "Also write the results as JSON.")
    private Path json;

    private final SimEngine engine = new BftSimEngine();
    private final Map<String, Object> results = new LinkedHashMap<>();

    /** The process's live heap at one point, and a copy of the validator's directory. */
    private record Sample(Duration age, long heapBytes, Path store) {}

    @Override
    public Integer call() throws IOException {
        if (epochs < MIN_EPOCHS) {
            throw new CommandLine.ParameterException(spec.commandLine(), "--epochs must be at least " + MIN_EPOCHS);
        }
        Path directory = Files.createTempDirectory(parent == null ? defaultParent() : parent, "tallystick-age");
        try {
            boolean passed = run(directory);
            results.forEach((name, value) -> printLine("%s: %s", name, value));
            if (json != null) {
                Json.write(json, results);
            }
            return ExitStatus.of(passed);
        } finally {
            AtomicFiles.deleteTree(directory);
        }
    }

    /** On a disk, most of the run would be spent in fsync. */
    private static Path defaultParent() {
        Path ramDisk = Path.of("/dev/shm");
        return Files.isWritable(ramDisk) && ramDisk.toFile().getUsableSpace() >= MIN_RAM_DISK_BYTES
                ? ramDisk
                : Path.of(System.getProperty("java.io.tmpdir"));
    }

    private boolean run(Path directory) throws IOException {
        Path store = directory.resolve("validator");
        Sample half;
        Sample end;
        boolean isUsable;
        try (SimAgedLedger ledger = new SimAgedLedger(engine, Duration.ZERO)) {
            ledger.start(0, RocksDbStorage.at(store), Optional.empty());
            half = sampleAt(epochs / 2, ledger, store);
            end = sampleAt(epochs, ledger, store);
            results.put("epochs", ledger.node(0).config().epoch());
            results.put("blocks", ledger.node(0).head().height());
            results.put("first_retained", ledger.node(0).chain().firstRetained());
            results.put("releases", ledger.releases());
            isUsable = joinAndProve(ledger, directory);
        }
        double[] halfMillis = new double[TIMED_RESTARTS];
        double[] endMillis = new double[TIMED_RESTARTS];
        for (int i = -WARM_UP_RESTARTS; i < TIMED_RESTARTS; i++) {
            halfMillis[Math.max(0, i)] = restartMillis(half);
            endMillis[Math.max(0, i)] = restartMillis(end);
        }
        double heapRatio = compare("heap", "bytes", (double) half.heapBytes(), (double) end.heapBytes());
        double restartRatio = compare("restart", "ms", Median.of(halfMillis), Median.of(endMillis));
        return isUsable && heapRatio <= MAX_RATIO && restartRatio <= MAX_RATIO;
    }

    private double compare(String name, String unit, double half, double end) {
        results.put(name + "_half_" + unit, Math.round(half));
        results.put(name + "_end_" + unit, Math.round(end));
        results.put(name + "_ratio", end / half);
        return end / half;
    }

    private static Sample sampleAt(long epoch, SimAgedLedger ledger, Path store) throws IOException {
        ledger.ageTo(epoch);
        Path copy = store.resolveSibling("epoch-" + epoch);
        copyConsistently(store, copy);
        long heap = Long.MAX_VALUE;
        for (int i = 0; i < COLLECTIONS; i++) {
            ManagementFactory.getMemoryMXBean().gc();
            heap = Math.min(heap, heapAfterCollection());
        }
        printLine("epoch %d: %d KiB of live heap", epoch, heap >> 10);
        return new Sample(ledger.age(), heap, copy);
    }

    /** The current usage would include the allocation buffers that threads have taken since. */
    private static long heapAfterCollection() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP && pool.getCollectionUsage() != null)
                .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                .sum();
    }

    /** A node joins from a checkpoint. A second one joins with only the first as its peer, and creates the proofs. */
    private boolean joinAndProve(SimAgedLedger ledger, Path directory) throws IOException {
        Checkpoint recent = ledger.node(0).governance().checkpoint();
        ledger.ageTo(recent.config().epoch() + 2);
        long height = ledger.node(0).head().height();
        boolean joined = true;
        for (int machine = 1; machine <= 2 && joined; machine++) {
            ledger.start(machine, RocksDbStorage.at(directory.resolve("joiner-" + machine)), Optional.of(recent));
            Ledger node = ledger.node(machine);
            joined = ledger.runUntil(() -> node.head().height() >= height);
            if (!joined) {
                printLine("node %d has not joined: %s", machine, node.health().describe());
            }
            ledger.stop(machine - 1);
        }
        results.put("joined", joined);
        boolean fromCheckpoint = joined && verifies(ledger, recent);
        results.put("proof_verified", fromCheckpoint);
        boolean fromGenesis = joined
                && verifies(
                        ledger,
                        new Checkpoint(
                                recent.chainId(),
                                0,
                                Hash.ZERO,
                                ledger.node(2).genesis().config()));
        results.put("proof_verified_from_genesis", fromGenesis);
        return fromCheckpoint && fromGenesis;
    }

    private static boolean verifies(SimAgedLedger ledger, Checkpoint trusted) throws IOException {
        ProofRequest request = ProofRequest.ledgerValue(StateKeys.schema(new ContractId("counter")));
        return ledger.verify(2, request.since(trusted.config().epoch()), trusted)
                instanceof VerificationResult.Verified;
    }

    /** The time from opening the store until the node is running and has loaded its schemas. */
    private double restartMillis(Sample sample) {
        try (SimAgedLedger ledger = new SimAgedLedger(engine, sample.age())) {
            long start = System.nanoTime();
            ledger.start(0, RocksDbStorage.at(sample.store()), Optional.empty());
            Ledger node = ledger.node(0);
            if (!ledger.runUntil(() -> node.health().isRunning())
                    || node.state().schemas().isEmpty()) {
                throw new IllegalStateException(
                        "the node does not restart: " + node.health().describe());
            }
            return (System.nanoTime() - start) / 1e6;
        }
    }

    /** The node is paused, but RocksDB may be compacting, so the copy is repeated until no file has changed meanwhile. */
    private static void copyConsistently(Path from, Path to) throws IOException {
        IOException failure = new IOException(from + " keeps changing");
        for (int attempt = 0; attempt < MAX_COPY_ATTEMPTS; attempt++) {
            try {
                Map<Path, Long> before = sizes(from);
                for (Path file : before.keySet()) {
                    Files.copy(file, to.resolve(from.relativize(file)));
                }
                if (sizes(from).equals(before)) {
                    return;
                }
            } catch (NoSuchFileException | UncheckedIOException e) {
                failure.addSuppressed(e);
            }
            if (Files.exists(to)) {
                AtomicFiles.deleteTree(to);
            }
        }
        throw failure;
    }

    private static Map<Path, Long> sizes(Path directory) throws IOException {
        Map<Path, Long> sizes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            files.filter(file -> Files.isRegularFile(file) || Files.isDirectory(file)) // not the lock's socket
                    .forEach(file -> sizes.put(file, file.toFile().length()));
        }
        return sizes;
    }
}
