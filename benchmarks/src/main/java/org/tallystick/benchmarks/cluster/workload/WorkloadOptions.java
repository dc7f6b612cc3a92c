package org.tallystick.benchmarks.cluster.workload;

import java.util.Objects;
import picocli.CommandLine.Option;

/** The options of the command {@code cluster} that choose a workload. */
public final class WorkloadOptions {
    @Option(
            names = "--workload",
            paramLabel = "NAME",
            description = "What clients do: transfer, smallbank, or kv (the key-value mix of YCSB). Default: transfer.")
    private WorkloadKind kind = WorkloadKind.TRANSFER;

    @Option(
            names = "--skew",
            paramLabel = "THETA",
            description = "The exponent of the Zipf distribution of records or receivers, from 0 (uniform) to 2."
                    + " Default: 0.99 for kv, else 0.")
    private Double skew;

    @Option(
            names = "--reads",
            paramLabel = "SHARE",
            description = "The share of requests that are queries to one node, from 0 to 1. Default: 0 for transfer,"
                    + " 0.15 for smallbank, 0.5 for kv.")
    private Double reads;

    @Option(
            names = "--records",
            paramLabel = "N",
            description = "Customers of smallbank, or records of kv. Default: 10000.")
    private Integer records;

    @Option(
            names = "--payload",
            paramLabel = "BYTES",
            description = "Call data of a transfer; a memo fills what it does not need itself. Default: 256.")
    private Integer payload;

    /**
     * What was chosen.
     *
     * @throws IllegalArgumentException if a value is out of bounds, or an option belongs to another workload
     */
    public WorkloadSpec spec() {
        return new WorkloadSpec(
                kind,
                size(),
                Objects.requireNonNullElse(skew, kind.usualSkew()),
                Objects.requireNonNullElse(reads, kind.usualReads()));
    }

    private int size() {
        if (kind == WorkloadKind.TRANSFER) {
            if (records != null) {
                throw new IllegalArgumentException("--records goes with smallbank or kv; transfers have --accounts");
            }
            return Objects.requireNonNullElse(payload, WorkloadSpec.USUAL_PAYLOAD);
        }
        if (payload != null) {
            throw new IllegalArgumentException("--payload goes with --workload transfer");
        }
        return Objects.requireNonNullElse(records, WorkloadSpec.USUAL_RECORDS);
    }
}
