package org.tallystick.benchmarks.cluster.workload;

import java.util.Objects;
import picocli.CommandLine.Option;

/** Workload options of the {@code cluster} command. */
public final class WorkloadOptions {
    @Option(
            names = "--workload",
            paramLabel = "NAME",
            description = "The workload: transfer, smallbank, or kv (the key-value mix of YCSB). Default: transfer.")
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
            description = "Call data size of a transfer, padded with a memo. Default: 256.")
    private Integer payload;

    /**
     * Returns the selected workload.
     *
     * @throws IllegalArgumentException if a value is out of bounds, or an option belongs to another workload
     */
    public WorkloadSpec spec() {
        return new WorkloadSpec(
                kind,
                size(),
                Objects.requireNonNullElse(skew, kind.defaultSkew()),
                Objects.requireNonNullElse(reads, kind.defaultReads()));
    }

    private int size() {
        if (kind == WorkloadKind.TRANSFER) {
            if (records != null) {
                throw new IllegalArgumentException("--records requires smallbank or kv; for transfers use --accounts");
            }
            return Objects.requireNonNullElse(payload, WorkloadSpec.DEFAULT_PAYLOAD);
        }
        if (payload != null) {
            throw new IllegalArgumentException("--payload requires --workload transfer");
        }
        return Objects.requireNonNullElse(records, WorkloadSpec.DEFAULT_RECORDS);
    }
}
