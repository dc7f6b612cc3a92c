package org.tallystick.api;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;

/**
 * A snapshot of a node's metrics. Counters and histograms start at zero when the node is opened.
 *
 * @param health the node's health
 * @param head the latest final block
 * @param epoch the current epoch
 * @param round the engine's view, round or attempt
 * @param transactions the number of finalised transactions
 * @param signaturesMade the number of signatures with this node's validator keys
 * @param signaturesVerified the number of signatures checked, valid or not, except in connection handshakes
 * @param pending the number of transactions in the mempool
 * @param peers the number of connected peers
 * @param quorum the number of validators that must be online; with voting powers, the worst case
 * @param validators the active validators
 * @param verification time to verify each batch of transaction signatures
 * @param execution time to build or validate each block
 * @param sync time to commit final blocks to disk
 * @param finality latency from submission to finality, for each new transaction submitted to this node
 * @param storeBytes the size on disk; 0 while the store is unavailable
 * @param services the {@linkplain LedgerService#metrics() metrics} of services such as the gateway, and of pending decisions
 *     and erasure orders
 * @param quotas the usage of all organisations, as of the latest final block; empty on a ledger without members
 * @param rejected rejected submissions by reason; reasons that never occurred are omitted
 * @param projection the projection's lag, if the node has one
 * @param attachments attachment storage metrics, if the node has an attachment store
 */
public record Metrics(
        Health health,
        BlockRef head,
        long epoch,
        long round,
        long transactions,
        long signaturesMade,
        long signaturesVerified,
        int pending,
        int peers,
        int quorum,
        List<Participation> validators,
        Durations verification,
        Durations execution,
        Durations sync,
        Durations finality,
        long storeBytes,
        List<QuotaUse> quotas,
        Map<Rejection.Reason, Long> rejected,
        List<Series> services,
        Optional<Projection.Lag> projection,
        Optional<LedgerAttachments.AttachmentUsage> attachments) {

    /**
     * A validator's participation, as observed by this node.
     *
     * @param name the validator's name, with a key prefix if the name is not unique
     * @param online whether it is currently participating
     * @param proposed the number of final blocks that it proposed
     * @param signed the number of certificates with its signature; a certificate contains only the first votes to arrive
     * @param power its voting power
     */
    public record Participation(String name, boolean online, long proposed, long signed, long power) {}

    /**
     * A histogram of durations.
     *
     * @param counts cumulative counts for each of {@link #BOUNDS}, followed by the total count
     * @param seconds the sum of all durations
     */
    public record Durations(List<Long> counts, double seconds) {
        /** The upper bounds of the buckets, in seconds. */
        public static final List<Double> BOUNDS =
                List.of(0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 5.0);
    }

    /** Prometheus metric types. */
    public enum MetricType {
        GAUGE,
        COUNTER,
        HISTOGRAM,
        SUMMARY
    }

    /** A metric sample; its Prometheus name is {@code family + suffix}. */
    public record Series(
            String family, MetricType type, String help, String suffix, Map<String, String> labels, double value) {
        /**
         * Returns a sample of a counter if the name ends with {@code _total}, as Prometheus requires, and otherwise of a gauge.
         *
         * @param help the description, on one line and without a full stop
         * @param labels the name and the value of each label, alternately
         * @throws IllegalArgumentException if the last label has no value
         */
        public static Series of(String family, String help, Number value, String... labels) {
            if (labels.length % 2 != 0) {
                throw new IllegalArgumentException("the label " + labels[labels.length - 1] + " has no value");
            }
            Map<String, String> byName = new TreeMap<>();
            for (int i = 0; i < labels.length; i += 2) {
                byName.put(labels[i], labels[i + 1]);
            }
            MetricType type = family.endsWith("_total") ? MetricType.COUNTER : MetricType.GAUGE;
            return new Series(family, type, help, "", Collections.unmodifiableMap(byName), value.doubleValue());
        }
    }

    /** Returns all metrics as named series, grouped by family. */
    public List<Series> series() {
        return Stream.of(
                        healthSeries(),
                        progressSeries(),
                        validatorSeries(),
                        latencySeries(),
                        admissionSeries(),
                        attachments.map(Metrics::attachmentSeries).orElse(List.of()),
                        projection.map(Metrics::projectionSeries).orElse(List.of()),
                        services)
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(Series::family, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    private List<Series> healthSeries() {
        long damaged = health.warningsOf(StoreCorruption.class).stream()
                .mapToLong(StoreCorruption::count)
                .sum();
        long clockAhead = health.warningsOf(Health.ClockDifference.class).stream()
                .mapToLong(clock -> clock.ahead().toSeconds())
                .sum();
        return List.of(
                Series.of("tallystick_ready", "1 when the node can finalize transactions", health.isRunning() ? 1 : 0),
                Series.of("tallystick_health", "1 for the current health state", 1, "state", health.code()),
                Series.of(
                        "tallystick_forked",
                        "1 while the node reports a fork",
                        health.fork().isPresent() ? 1 : 0),
                Series.of(
                        "tallystick_unreproduced_blocks",
                        "Final blocks that this validator could not reproduce, until the operator acknowledges them",
                        health.warningsOf(Health.UnreproducedBlock.class).size()),
                Series.of("tallystick_store_bytes", "Size of the store", storeBytes),
                Series.of("tallystick_store_damaged_records", "Corrupt records that could not be repaired", damaged),
                Series.of(
                        "tallystick_versions_missing",
                        "Released versions that this node lacks",
                        health.warningsOf(Health.MissingVersion.class).size()),
                Series.of("tallystick_clock_ahead_seconds", "Offset of the host clock from ledger time", clockAhead));
    }

    private List<Series> progressSeries() {
        return List.of(
                Series.of("tallystick_block_height", "Height of the last final block", head.height()),
                Series.of(
                        "tallystick_block_timestamp_seconds",
                        "Time of the last final block",
                        head.timestamp().getEpochSecond()),
                Series.of("tallystick_epoch", "Current epoch", epoch),
                Series.of("tallystick_round", "View or round of the consensus engine", round),
                Series.of("tallystick_transactions_total", "Finalized transactions", transactions),
                Series.of("tallystick_signatures_made_total", "Signatures with the validator keys", signaturesMade),
                Series.of("tallystick_signatures_verified_total", "Signatures checked", signaturesVerified),
                Series.of("tallystick_mempool_transactions", "Pending transactions in the mempool", pending),
                Series.of("tallystick_peers", "Connected peers", peers),
                Series.of("tallystick_quorum", "Validators that must be online", quorum));
    }

    private List<Series> validatorSeries() {
        List<Series> all = new ArrayList<>();
        for (Participation validator : validators) {
            String name = validator.name();
            all.add(Series.of(
                    "tallystick_validator_online",
                    "1 when the validator is participating",
                    validator.online() ? 1 : 0,
                    "validator",
                    name));
            all.add(Series.of(
                    "tallystick_validator_proposed_total",
                    "Final blocks proposed by the validator",
                    validator.proposed(),
                    "validator",
                    name));
            all.add(Series.of(
                    "tallystick_validator_signed_total",
                    "Certificates that the validator signed",
                    validator.signed(),
                    "validator",
                    name));
        }
        return all;
    }

    private List<Series> latencySeries() {
        List<Series> all = new ArrayList<>();
        all.addAll(histogram("tallystick_verification_seconds", "Time to verify a batch of signatures", verification));
        all.addAll(histogram("tallystick_execution_seconds", "Time to execute a block", execution));
        all.addAll(histogram("tallystick_sync_seconds", "Time to commit final blocks to the disk", sync));
        all.addAll(histogram(
                "tallystick_finality_seconds",
                "Time from the submission of a new transaction to this node until it is final",
                finality));
        return all;
    }

    private static List<Series> histogram(String family, String help, Durations durations) {
        List<Series> all = new ArrayList<>();
        double count = 0;
        for (int i = 0; i < durations.counts().size(); i++) {
            String bound = i < Durations.BOUNDS.size() ? Durations.BOUNDS.get(i).toString() : "+Inf";
            count = durations.counts().get(i).doubleValue();
            all.add(new Series(family, MetricType.HISTOGRAM, help, "_bucket", Map.of("le", bound), count));
        }
        all.add(new Series(family, MetricType.HISTOGRAM, help, "_sum", Map.of(), durations.seconds()));
        all.add(new Series(family, MetricType.HISTOGRAM, help, "_count", Map.of(), count));
        return all;
    }

    private List<Series> admissionSeries() {
        List<Series> all = new ArrayList<>();
        for (Rejection.Reason reason : Rejection.Reason.values()) {
            all.add(Series.of(
                    "tallystick_rejections_total",
                    "Submissions that this node rejected",
                    rejected.getOrDefault(reason, 0L),
                    "reason",
                    reason.name()));
        }
        for (QuotaUse use : quotas) {
            String name = use.organisation();
            all.add(Series.of(
                    "tallystick_quota_daily_bytes",
                    "Bytes that the organisation may use per day",
                    use.quota().bytesPerDay(),
                    "organisation",
                    name));
            all.add(Series.of(
                    "tallystick_quota_daily_used_bytes",
                    "Bytes of the daily quota that are used and not refilled yet",
                    use.bytesUsed(),
                    "organisation",
                    name));
            all.add(Series.of(
                    "tallystick_quota_state_bytes",
                    "Bytes of state that the organisation may use",
                    use.quota().stateBytes(),
                    "organisation",
                    name));
            all.add(Series.of(
                    "tallystick_quota_state_used_bytes",
                    "Bytes of state that the organisation's calls have added",
                    use.stateUsed(),
                    "organisation",
                    name));
        }
        return all;
    }

    private static List<Series> attachmentSeries(LedgerAttachments.AttachmentUsage usage) {
        return List.of(
                Series.of("tallystick_attachments", "Attachments stored", usage.count()),
                Series.of("tallystick_attachments_bytes", "Size of the attachments", usage.bytes()),
                Series.of(
                        "tallystick_attachments_unnamed",
                        "Attachments not referenced by a final call",
                        usage.unnamed()),
                Series.of(
                        "tallystick_attachments_unnamed_age_seconds",
                        "Age of the oldest unreferenced attachment",
                        usage.oldestUnnamed().toSeconds()),
                Series.of("tallystick_attachments_missing", "Attachments still to be fetched", usage.missing()),
                Series.of(
                        "tallystick_attachments_missing_elsewhere",
                        "Copies that other custodians failed to provide",
                        usage.missingElsewhere()),
                Series.of(
                        "tallystick_attachments_failing",
                        "1 while the node cannot store, erase or confirm",
                        usage.problem().isPresent() ? 1 : 0),
                Series.of("tallystick_attachments_open_orders", "Pending erasure orders", usage.openOrders()));
    }

    private static List<Series> projectionSeries(Projection.Lag lag) {
        return List.of(
                Series.of("tallystick_projection_lag_blocks", "Projection lag in final blocks", lag.blocks()),
                Series.of(
                        "tallystick_projection_lag_seconds",
                        "Time for which the database has been behind",
                        lag.time().toSeconds()),
                Series.of(
                        "tallystick_projection_failing",
                        "1 when the last write to the database failed",
                        lag.problem().isPresent() ? 1 : 0),
                Series.of(
                        "tallystick_projection_skipped_blocks",
                        "Pruned blocks whose events the database lacks",
                        lag.skippedBlocks()));
    }
}
