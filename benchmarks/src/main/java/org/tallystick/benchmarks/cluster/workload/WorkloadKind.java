package org.tallystick.benchmarks.cluster.workload;

import java.util.Locale;
import java.util.Optional;
import org.tallystick.contract.Contract;

/** The workloads that a cluster can run, with the skew and the share of reads of their published definitions. */
public enum WorkloadKind {
    /** Transfers of the built-in token. */
    TRANSFER(0, 0),
    /** Smallbank with the mix of H-Store. */
    SMALLBANK(0, 0.15),
    /** The core workload A of YCSB; B and C differ only in their share of reads. */
    KV(0.99, 0.5);

    private final double defaultSkew;
    private final double defaultReads;

    WorkloadKind(double defaultSkew, double defaultReads) {
        this.defaultSkew = defaultSkew;
        this.defaultReads = defaultReads;
    }

    /** Its name on the command line and in results. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The skew when none is given. */
    public double defaultSkew() {
        return defaultSkew;
    }

    /** The share of reads when none is given. */
    public double defaultReads() {
        return defaultReads;
    }

    /** The contract whose code the genesis must have; empty if it is built in. */
    public Optional<Contract<?>> contract() {
        return switch (this) {
            case TRANSFER -> Optional.empty();
            case SMALLBANK -> Optional.of(new Smallbank());
            case KV -> Optional.of(new KeyValueStore());
        };
    }
}
