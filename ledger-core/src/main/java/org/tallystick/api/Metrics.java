package org.tallystick.api;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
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
            String family, MetricType type, String help, String suffix, Map<String, String> labels, double value) {}

    /** Returns all metrics as named series, grouped by family. */
    public List<Series> series() {
        List<Series> all = new ArrayList<>();
        all.add(seriesOf("ready", "1 when the node can finalize transactions", health.isRunning() ? 1 : 0));
        all.add(seriesOf("health", "1 for the current health state", Map.of("state", health.code()), 1));
        all.add(seriesOf(
                "forked", "1 while the node reports a fork", health.fork().isPresent() ? 1 : 0));
        all.add(seriesOf("block_height", "Height of the last final block", head.height()));
        all.add(seriesOf(
                "block_timestamp_seconds",
                "Time of the last final block",
                head.timestamp().getEpochSecond()));
        all.add(seriesOf("epoch", "Current epoch", epoch));
        all.add(seriesOf("round", "View or round of the consensus engine", round));
        all.add(seriesOf("transactions_total", "Finalized transactions", transactions));
        all.add(seriesOf("signatures_made_total", "Signatures with the validator keys", signaturesMade));
        all.add(seriesOf("signatures_verified_total", "Signatures checked", signaturesVerified));
        all.add(seriesOf("mempool_transactions", "Pending transactions in the mempool", pending));
        all.add(seriesOf("peers", "Connected peers", peers));
        all.add(seriesOf("quorum", "Validators that must be online", quorum));
        all.add(seriesOf("store_bytes", "Size of the store", storeBytes));
        all.add(seriesOf(
                "store_damaged_records",
                "Corrupt records that could not be repaired",
                health.warningsOf(StoreCorruption.class).stream()
                        .mapToLong(StoreCorruption::count)
                        .sum()));
        all.add(seriesOf(
                "versions_missing",
                "Released versions that this node lacks",
                health.warningsOf(Health.MissingVersion.class).size()));
        all.add(seriesOf(
                "clock_ahead_seconds",
                "Offset of the host clock from ledger time",
                health.warningsOf(Health.ClockDifference.class).stream()
                        .mapToLong(clock -> clock.ahead().toSeconds())
                        .sum()));
        eachValidator(
                all,
                "validator_online",
                "1 when the validator is participating",
                validator -> validator.online() ? 1 : 0);
        eachValidator(
                all, "validator_proposed_total", "Final blocks proposed by the validator", Participation::proposed);
        eachValidator(all, "validator_signed_total", "Certificates that the validator signed", Participation::signed);
        histogram(all, "verification", "Time to verify a batch of signatures", verification);
        histogram(all, "execution", "Time to execute a block", execution);
        histogram(all, "sync", "Time to commit final blocks to the disk", sync);
        histogram(all, "finality", "Time from the submission of a transaction until it is final", finality);
        addQuotaSeries(all);
        attachments.ifPresent(usage -> attachments(all, usage));
        projection.ifPresent(lag -> {
            all.add(seriesOf("projection_lag_blocks", "Projection lag in final blocks", lag.blocks()));
            all.add(seriesOf(
                    "projection_lag_seconds",
                    "Time for which the database has been behind",
                    lag.time().toSeconds()));
            all.add(seriesOf(
                    "projection_failing",
                    "1 when the last write to the database failed",
                    lag.problem().isPresent() ? 1 : 0));
            all.add(seriesOf(
                    "projection_skipped_blocks", "Pruned blocks whose events the database lacks", lag.skippedBlocks()));
        });
        // Services of the same type, such as two relays, report the same metric families.
        services.stream()
                .collect(Collectors.groupingBy(Series::family, LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(all::addAll);
        return all;
    }

    private void addQuotaSeries(List<Series> all) {
        for (Rejection.Reason reason : Rejection.Reason.values()) {
            all.add(seriesOf(
                    "rejections_total",
                    "Submissions that this node rejected",
                    Map.of("reason", reason.name()),
                    rejected.getOrDefault(reason, 0L)));
        }
        eachQuota(
                all,
                "quota_daily_bytes",
                "Bytes that the organisation may use per day",
                use -> use.quota().bytesPerDay());
        eachQuota(all, "quota_daily_used_bytes", "Bytes used and not refilled yet", QuotaUse::bytesUsed);
        eachQuota(
                all,
                "quota_state_bytes",
                "Bytes of state that the organisation may use",
                use -> use.quota().stateBytes());
        eachQuota(all, "quota_state_used_bytes", "Bytes of state that its calls have added", QuotaUse::stateUsed);
    }

    private void eachQuota(List<Series> all, String name, String help, ToLongFunction<QuotaUse> extractor) {
        quotas.forEach(use ->
                all.add(seriesOf(name, help, Map.of("organisation", use.organisation()), extractor.applyAsLong(use))));
    }

    private void eachValidator(List<Series> all, String name, String help, ToLongFunction<Participation> extractor) {
        validators.forEach(
                of -> all.add(seriesOf(name, help, Map.of("validator", of.name()), extractor.applyAsLong(of))));
    }

    private static Series seriesOf(String name, String help, long value) {
        return seriesOf(name, help, Map.of(), value);
    }

    private static Series seriesOf(String name, String help, Map<String, String> labels, long value) {
        MetricType type = name.endsWith("_total") ? MetricType.COUNTER : MetricType.GAUGE;
        return new Series("tallystick_" + name, type, help, "", labels, (double) value);
    }

    private static void histogram(List<Series> all, String name, String help, Durations durations) {
        String family = "tallystick_" + name + "_seconds";
        double count = 0;
        for (int i = 0; i < durations.counts().size(); i++) {
            String bound = i < Durations.BOUNDS.size() ? Durations.BOUNDS.get(i).toString() : "+Inf";
            count = durations.counts().get(i).doubleValue();
            all.add(new Series(family, MetricType.HISTOGRAM, help, "_bucket", Map.of("le", bound), count));
        }
        all.add(new Series(family, MetricType.HISTOGRAM, help, "_sum", Map.of(), durations.seconds()));
        all.add(new Series(family, MetricType.HISTOGRAM, help, "_count", Map.of(), count));
    }

    private static void attachments(List<Series> all, LedgerAttachments.AttachmentUsage usage) {
        all.add(seriesOf("attachments", "Attachments stored", usage.count()));
        all.add(seriesOf("attachments_bytes", "Size of the attachments", usage.bytes()));
        all.add(seriesOf("attachments_unnamed", "Attachments not referenced by a final call", usage.unnamed()));
        all.add(seriesOf(
                "attachments_unnamed_age_seconds",
                "Age of the oldest unreferenced attachment",
                usage.oldestUnnamed().toSeconds()));
        all.add(seriesOf("attachments_missing", "Attachments still to be fetched", usage.missing()));
        all.add(seriesOf(
                "attachments_missing_elsewhere",
                "Copies that other custodians failed to provide",
                usage.missingElsewhere()));
        all.add(seriesOf(
                "attachments_failing",
                "1 while the node cannot store, erase or confirm",
                usage.problem().isPresent() ? 1 : 0));
        all.add(seriesOf("attachments_open_orders", "Pending erasure orders", usage.openOrders()));
    }
}
