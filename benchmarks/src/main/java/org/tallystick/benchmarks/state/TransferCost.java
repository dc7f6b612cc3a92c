package org.tallystick.benchmarks.state;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.tallystick.benchmarks.lab.Chart;

/**
 * The mean cost of one transfer at one size of the state.
 *
 * @param accounts the number of accounts
 * @param threadMicros CPU time of the thread that executes and commits
 * @param totalMicros the same plus RocksDB's background threads and garbage collection
 * @param storeBytes keys and values written to the store
 * @param deviceBytes written to the disk, with logs and compaction; 0 where it is not counted
 * @param reads point reads and range scans of the store
 * @param storeMegabytes the size of the whole store afterwards
 */
record TransferCost(
        int accounts,
        double threadMicros,
        double totalMicros,
        double storeBytes,
        double deviceBytes,
        double reads,
        long storeMegabytes) {
    static final String HEADING = "  accounts  thread us  total us  store bytes  disk bytes  reads  store MB";

    String line() {
        return String.format(
                Locale.ROOT,
                "%,10d %10.1f %9.1f %,12.0f %,11.0f %6.2f %,9d",
                accounts,
                threadMicros,
                totalMicros,
                storeBytes,
                deviceBytes,
                reads,
                storeMegabytes);
    }

    Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("accounts", accounts);
        fields.put("thread_cpu_us", Math.round(threadMicros * 10) / 10.0);
        fields.put("total_cpu_us", Math.round(totalMicros * 10) / 10.0);
        fields.put("store_bytes", Math.round(storeBytes));
        fields.put("disk_bytes", Math.round(deviceBytes));
        fields.put("store_reads", Math.round(reads * 100) / 100.0);
        fields.put("store_size_mb", storeMegabytes);
        return fields;
    }

    /** Draws CPU time, writes and reads above one another. */
    static String svg(List<TransferCost> costs) {
        Chart cpu = new Chart("CPU time of a transfer, without its signature", "", "microseconds");
        Chart writes = new Chart("Writes for a transfer", "", "bytes");
        Chart reads = new Chart("Store reads for a transfer", "accounts", "point reads and range scans");
        for (TransferCost cost : costs) {
            cpu.add("execution and commit", cost.accounts, cost.threadMicros);
            cpu.add("with compaction and GC", cost.accounts, cost.totalMicros);
            writes.add("keys and values", cost.accounts, cost.storeBytes);
            writes.add("with logs and compaction", cost.accounts, cost.deviceBytes);
            reads.add("not served by caches", cost.accounts, cost.reads);
        }
        List<Chart> panels = List.of(cpu, writes, reads);
        panels.forEach(panel -> panel.logarithmic(true, false));
        return Chart.stacked("The cost of a transfer by the number of accounts", panels);
    }
}
