package org.tallystick.benchmarks.cluster.workload;

import java.util.Locale;
import java.util.Optional;
import org.tallystick.contract.Contract;

/** The workloads that a cluster can run, with the skew and read ratio from their published definitions. */
public enum WorkloadKind {
    /** Transfers of the built-in token. */
    TRANSFER(0, 0),
    /** Smallbank with the H-Store transaction mix. */
    SMALLBANK(0, 0.15),
    /** YCSB core workload A; B and C differ only in their read ratio. */
    KV(0.99, 0.5);

    private final double defaultSkew;
    private final double defaultReads;

    WorkloadKind(double defaultSkew, double defaultReads) {
        this.defaultSkew = defaultSkew;
        this.defaultReads = defaultReads;
    }

    /** The name used on the command line and in results. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The default skew. */
    public double defaultSkew() {
        return defaultSkew;
    }

    /** The default read ratio. */
    public double defaultReads() {
        return defaultReads;
    }

    /** The contract whose code must be in the genesis; empty for a built-in contract. */
    public Optional<Contract<?>> contract() {
        return switch (this) {
            case TRANSFER -> Optional.empty();
            case SMALLBANK -> Optional.of(new Smallbank());
            case KV -> Optional.of(new YcsbContract());
        };
    }
}
