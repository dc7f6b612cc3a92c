package org.tallystick.api;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.model.NodeId;

/**
 * A snapshot of a node's metrics. Counters and histograms start at zero when the node is opened. Immutable. Later versions may
 * add methods to this interface and its nested ones, so do not implement them.
 */
public interface Metrics {
    /** Returns the node's health. */
    Health health();

    /** Returns the latest final block. */
    BlockRef head();

    /** Returns the current epoch. */
    long epoch();

    /** Returns the engine's view, round or attempt. */
    long round();

    /** Returns the number of finalised transactions. */
    long transactions();

    /** Returns the number of signatures with this node's validator keys. */
    long signaturesMade();

    /** Returns the number of signatures checked, valid or not, except in connection handshakes. */
    long signaturesVerified();

    /** Returns the number of transactions in the mempool. */
    int pending();

    /** Returns the number of connected peers. */
    int peers();

    /** Returns the number of validators that must be online; with voting powers, the worst case. */
    int quorum();

    /** Returns the active validators, in their order. */
    List<ValidatorStatus> validators();

    /** Returns the time to verify each batch of transaction signatures. */
    Durations verification();

    /** Returns the time to build or validate each block. */
    Durations execution();

    /** Returns the time to commit final blocks to disk. */
    Durations sync();

    /** Returns the latency from submission to finality, for each new transaction submitted to this node. */
    Durations finality();

    /** Returns the size on disk; 0 while the store is unavailable. */
    long storeBytes();

    /** Returns the usage of all organisations, as of the latest final block; empty on a ledger without members. */
    List<QuotaUse> quotas();

    /** Returns the rejected submissions by reason; reasons that never occurred are omitted. */
    Map<Rejection.Reason, Long> rejected();

    /** Returns the projection's lag, if the node has one. */
    Optional<Projection.Lag> projection();

    /** Returns the attachment storage metrics, if the node has an attachment store. */
    Optional<LedgerAttachments.AttachmentUsage> attachments();

    /** Returns all metrics as named series, grouped by family, with {@linkplain LedgerService#metrics() those of services}. */
    List<Series> series();

    /** One validator, as this node sees it. What a peer reports about itself is not verified. */
    interface ValidatorStatus {
        /** Returns its name, followed by a key prefix if the name is not unique. */
        String name();

        /** Returns its node id. */
        NodeId node();

        /** Returns its voting power. */
        long power();

        /** Returns how this node is connected to it. */
        Connection connection();

        /** Returns whether it takes part in consensus, as seen by this node or reported by enough validators. */
        boolean online();

        /** Returns whether it is online and proposes the next block; false if the engine has no leader. */
        boolean leads();

        /** Returns the last final block that it reported; empty if unknown. */
        Optional<Long> height();

        /** Returns the number of blocks by which it is behind this node, or this node behind its peers; empty if unknown. */
        Optional<Long> lag();

        /** Returns the validators from which it reports that it receives messages; empty if unknown. */
        Optional<List<String>> connectedTo();

        /** Returns the number of final blocks that it proposed. */
        long proposed();

        /** Returns the number of certificates with its signature; a certificate contains only the first votes to arrive. */
        long signed();
    }

    /** This node's connection to a validator. A connection carries messages in both directions, whichever side opened it. */
    enum Connection {
        /** The validator is this node. */
        SELF,
        /** The validator opened the connection. */
        INBOUND,
        /** This node opened the connection. */
        OUTBOUND,
        /** There is no connection. */
        NONE
    }

    /** A histogram of durations. */
    interface Durations {
        /** The upper bounds of the buckets, in seconds. */
        List<Double> BOUNDS = List.of(0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 5.0);

        /** Returns cumulative counts for each of {@link #BOUNDS}, followed by the total count. */
        List<Long> counts();

        /** Returns the sum of all durations. */
        double seconds();
    }

    /** Prometheus metric types. */
    enum MetricType {
        GAUGE,
        COUNTER,
        HISTOGRAM,
        SUMMARY
    }

    /** A metric sample, compared by value. Its Prometheus name is {@code family + suffix}. */
    interface Series {
        /**
         * Returns a sample of a counter if the name ends with {@code _total}, as Prometheus requires, and otherwise of a gauge.
         *
         * @param help the description, on one line and without a full stop
         * @param labels the name and the value of each label, alternately
         * @throws IllegalArgumentException if the last label has no value
         */
        static Series of(String family, String help, Number value, String... labels) {
            if (labels.length % 2 != 0) {
                throw new IllegalArgumentException("the label " + labels[labels.length - 1] + " has no value");
            }
            Map<String, String> byName = new TreeMap<>();
            for (int i = 0; i < labels.length; i += 2) {
                byName.put(labels[i], labels[i + 1]);
            }
            MetricType type = family.endsWith("_total") ? MetricType.COUNTER : MetricType.GAUGE;
            return sample(family, type, help, "", Collections.unmodifiableMap(byName), value.doubleValue());
        }

        /** Returns a sample of any type; the parameters are those of the methods with the same names. */
        static Series sample(
                String family, MetricType type, String help, String suffix, Map<String, String> labels, double value) {
            return new SeriesValue(family, type, help, suffix, labels, value);
        }

        /** Returns the metric's name. */
        String family();

        /** Returns the metric's type. */
        MetricType type();

        /** Returns the metric's description. */
        String help();

        /** Returns the part of a histogram or summary, such as {@code _sum}; empty for other types. */
        String suffix();

        /** Returns the labels by name. */
        Map<String, String> labels();

        /** Returns the sample's value. */
        double value();
    }
}
