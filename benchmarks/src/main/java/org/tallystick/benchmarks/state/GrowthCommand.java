package org.tallystick.benchmarks.state;

import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.tallystick.benchmarks.Checkout;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.benchmarks.Json;
import org.tallystick.benchmarks.cluster.counters.Counter;
import org.tallystick.benchmarks.cluster.counters.CounterReading;
import org.tallystick.benchmarks.cluster.counters.MeteredStorage;
import org.tallystick.benchmarks.cluster.counters.NodeCounters;
import org.tallystick.benchmarks.cluster.counters.ThreadCounters;
import org.tallystick.benchmarks.fixture.ProcessUsage;
import org.tallystick.benchmarks.fixture.TemporaryDirectory;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Charts the cost of a transfer while a {@link GrowingLedger} grows. It uses CPU time and counts, not elapsed time. */
@Command(
        name = "growth",
        sortOptions = false,
        description = {
            "Plots how the cost of a transfer grows with the number of accounts.",
            "Executes and commits transfers between random accounts on RocksDB with the default caches, without"
                    + " consensus and signature checks. Writes growth.svg and growth.json after each size."
        })
public final class GrowthCommand implements Callable<Integer> {
    private static final int MAX_ACCOUNTS = 100_000_000;

    /** The threads of compaction and garbage collection. The JIT compiler is left out, since its work does not recur. */
    private static final Pattern BACKGROUND_THREAD = Pattern.compile("(rocksdb|VM Thread|GC|G1).*");

    private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int IDLE_CHECK_MILLIS = 500;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--accounts",
            paramLabel = "N",
            split = ",",
            defaultValue = "10000,100000,300000,1000000,10000000",
            description = "The sizes to measure, in ascending order. Default: five from 10,000 to 10 million.")
    private List<Integer> sizes;

    @Option(
            names = "--blocks",
            paramLabel = "N",
            description = "Measured blocks at each size, after half as many for warm-up. Default: ${DEFAULT-VALUE}.")
    private int blocks = 100;

    @Option(names = "--block", paramLabel = "N", description = "Transfers in a block. Default: ${DEFAULT-VALUE}.")
    private int blockSize = 500;

    @Option(names = "--out", paramLabel = "DIR", description = "Output directory. Default: benchmarks/target/growth.")
    private Path out;

    private GrowthCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        int largest = sizes.get(sizes.size() - 1);
        if (!sizes.equals(sizes.stream().sorted().toList()) || sizes.get(0) < 1 || largest > MAX_ACCOUNTS) {
            throw new ParameterException(
                    spec.commandLine(), "--accounts must ascend from 1 to at most " + MAX_ACCOUNTS + ".");
        } else if (blocks < 1 || blockSize < 1) {
            throw new ParameterException(spec.commandLine(), "--blocks and --block must be at least 1.");
        } else if (out != null && Files.isRegularFile(out)) {
            throw new ParameterException(spec.commandLine(), "--out must be a directory, and " + out + " is a file.");
        }
        Path directory = Files.createDirectories(out == null ? Checkout.target("growth") : out);
        PrintWriter report = spec.commandLine().getOut();
        report.println(TransferCost.HEADING);
        List<TransferCost> costs = new ArrayList<>();
        try (TemporaryDirectory temporary = new TemporaryDirectory()) {
            MeteredStorage storage =
                    new MeteredStorage(RocksDbStorage.at(temporary.path().resolve("store")));
            try (GrowingLedger ledger = new GrowingLedger(storage, largest)) {
                for (int accounts : sizes) {
                    ledger.growTo(accounts);
                    commit(ledger, costs.isEmpty() ? 2 * blocks : blocks / 2); // at first also for the JIT compiler
                    costs.add(measure(ledger, storage, accounts));
                    report.println(costs.get(costs.size() - 1).line());
                    Files.writeString(directory.resolve("growth.svg"), TransferCost.svg(costs));
                    Json.write(directory.resolve("growth.json"), fields(costs));
                }
            }
        }
        report.println("The chart is " + directory.resolve("growth.svg"));
        return ExitStatus.PASSED;
    }

    /** Returns the CPU time of execution and commit in nanoseconds, without that of generating the transfers. */
    private long commit(GrowingLedger ledger, int count) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long nanos = 0;
        for (int block = 0; block < count; block++) {
            List<EncodedTransaction> transfers = ledger.nextTransfers(blockSize);
            long start = threads.getCurrentThreadCpuTime();
            ledger.commit(transfers);
            nanos += threads.getCurrentThreadCpuTime() - start;
        }
        return nanos;
    }

    private TransferCost measure(GrowingLedger ledger, MeteredStorage storage, int accounts)
            throws InterruptedException {
        long pid = ProcessHandle.current().pid();
        long backgroundBefore = backgroundNanosWhenIdle();
        long deviceBefore = ProcessUsage.bytesWritten(pid);
        NodeCounters before = new NodeCounters(storage.readings());
        long threadNanos = commit(ledger, blocks);
        long backgroundNanos = backgroundNanosWhenIdle() - backgroundBefore;
        NodeCounters counts = new NodeCounters(storage.readings()).since(before);
        double transfers = (double) blocks * blockSize;
        return new TransferCost(
                accounts,
                threadNanos / 1e3 / transfers,
                (threadNanos + backgroundNanos) / 1e3 / transfers,
                counts.total(Counter.STORE_BYTES) / transfers,
                (ProcessUsage.bytesWritten(pid) - deviceBefore) / transfers,
                counts.total(Counter.STORE_READS) / transfers,
                ledger.storeBytes() >> 20);
    }

    /** Waits for compaction to finish, so that it counts for the blocks that caused it. */
    private static long backgroundNanosWhenIdle() throws InterruptedException {
        long before;
        long now = backgroundNanos();
        do {
            before = now;
            TimeUnit.MILLISECONDS.sleep(IDLE_CHECK_MILLIS);
            now = backgroundNanos();
        } while (now - before > IDLE_NANOS);
        return now;
    }

    private static long backgroundNanos() {
        return ThreadCounters.of(ProcessHandle.current()).stream()
                .filter(reading -> reading.counter() == Counter.CPU_MS
                        && BACKGROUND_THREAD.matcher(reading.thread()).matches())
                .mapToLong(CounterReading::value)
                .sum();
    }

    private Map<String, Object> fields(List<TransferCost> costs) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("blocks", blocks);
        fields.put("transfers_per_block", blockSize);
        fields.put("heap_mb", Runtime.getRuntime().maxMemory() >> 20);
        fields.put("java", System.getProperty("java.version"));
        fields.put("per_transfer", costs.stream().map(TransferCost::fields).toList());
        return fields;
    }
}
