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
 * The figures of a node at one moment. Counts and durations begin when the node is opened.
 *
 * @param health of the node
 * @param head the last final block
 * @param epoch of the validators in force
 * @param round the engine's view, round or attempt
 * @param transactions that became final
 * @param pending transactions in the mempool
 * @param peers connected now
 * @param quorum validators that must be online; with voting powers, as many as suffice whichever they are
 * @param validators those in force
 * @param verification of each batch of transaction signatures
 * @param execution of each block, built or checked
 * @param sync of each commit of final blocks to the disk
 * @param finality of each new transaction that was submitted to this node, until it was final here
 * @param storeBytes on the disk; 0 while the store is unavailable
 * @param services the {@linkplain LedgerService#metrics() figures} of its services, such as the gateway, and of decisions and
 *     erasure orders that wait
 * @param quotas of all organisations, as of the last final block; none on a ledger without members
 * @param rejected submissions to this node, by reason; reasons that never occurred are left out
 * @param projection what the projection lacks, if the node has one
 * @param attachments what the node holds, if it has a store for them
 */
public record Metrics(
        Health health,
        BlockRef head,
        long epoch,
        long round,
        long transactions,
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
     * What a validator contributes, as this node sees it.
     *
     * @param name the validator's; with the beginning of its key if two have the same
     * @param online whether it takes part now
     * @param proposed final blocks that it made
     * @param signed certificates with its signature; these hold the first votes that arrive, not all
     * @param power its voting power
     */
    public record Participation(String name, boolean online, long proposed, long signed, long power) {}

    /**
     * A histogram.
     *
     * @param counts how many took at most each of {@link #BOUNDS}, and then the number of all
     * @param seconds their sum
     */
    public record Durations(List<Long> counts, double seconds) {
        /** The upper bounds of the buckets, in seconds. */
        public static final List<Double> BOUNDS =
                List.of(0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 5.0);
    }

    /** The types of Prometheus. */
    public enum MetricType {
        GAUGE,
        COUNTER,
        HISTOGRAM
    }

    /** A figure under the name that Prometheus gives it, which is {@code family + suffix}. */
    public record Series(
            String family, MetricType type, String help, String suffix, Map<String, String> labels, double value) {}

    /** All figures by name, for monitoring systems; those of a family stand together. */
    public List<Series> series() {
        List<Series> all = new ArrayList<>();
        all.add(figureOf("ready", "1 when calls can become final", health.isRunning() ? 1 : 0));
        all.add(figureOf("health", "1 for the present state of health", Map.of("state", health.code()), 1));
        all.add(figureOf("block_height", "Height of the last final block", head.height()));
        all.add(figureOf(
                "block_timestamp_seconds",
                "Time of the last final block",
                head.timestamp().getEpochSecond()));
        all.add(figureOf("epoch", "Epoch of the validators in force", epoch));
        all.add(figureOf("round", "View or round of the consensus engine", round));
        all.add(figureOf("transactions_total", "Transactions that became final", transactions));
        all.add(figureOf("mempool_transactions", "Transactions that wait for a block", pending));
        all.add(figureOf("peers", "Connected peers", peers));
        all.add(figureOf("quorum", "Validators that must be online", quorum));
        all.add(figureOf("store_bytes", "Size of the store", storeBytes));
        all.add(figureOf(
                "store_damaged_records",
                "Damage that could not be repaired",
                health.warningsOf(StoreDamage.class).stream()
                        .mapToLong(StoreDamage::count)
                        .sum()));
        all.add(figureOf(
                "versions_missing",
                "Released versions that this node lacks",
                health.warningsOf(Health.MissingVersion.class).size()));
        all.add(figureOf(
                "clock_ahead_seconds",
                "Lead of the host's clock over the ledger's time",
                health.warningsOf(Health.ClockDifference.class).stream()
                        .mapToLong(clock -> clock.ahead().toSeconds())
                        .sum()));
        each(all, "validator_online", "1 when the validator takes part", validator -> validator.online() ? 1 : 0);
        each(all, "validator_proposed_total", "Final blocks that the validator made", Participation::proposed);
        each(all, "validator_signed_total", "Certificates that the validator signed", Participation::signed);
        histogram(all, "verification", "Time to verify a batch of signatures", verification);
        histogram(all, "execution", "Time to execute a block", execution);
        histogram(all, "sync", "Time to commit final blocks to the disk", sync);
        histogram(all, "finality", "Time from the submission of a transaction until it is final", finality);
        shares(all);
        attachments.ifPresent(usage -> attachments(all, usage));
        projection.ifPresent(lag -> {
            all.add(figureOf("projection_lag_blocks", "Final blocks that the database lacks", lag.blocks()));
            all.add(figureOf(
                    "projection_lag_seconds",
                    "Time for which the database has been behind",
                    lag.time().toSeconds()));
            all.add(figureOf(
                    "projection_failing",
                    "1 when the last write to the database failed",
                    lag.problem().isPresent() ? 1 : 0));
            all.add(figureOf(
                    "projection_skipped_blocks", "Pruned blocks whose events the database lacks", lag.skippedBlocks()));
        });
        // Two services of one kind, such as relays, have the same families.
        services.stream()
                .collect(Collectors.groupingBy(Series::family, LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(all::addAll);
        return all;
    }

    private void shares(List<Series> all) {
        for (Rejection.Reason reason : Rejection.Reason.values()) {
            all.add(figureOf(
                    "rejections_total",
                    "Submissions that this node rejected",
                    Map.of("reason", reason.name()),
                    rejected.getOrDefault(reason, 0L)));
        }
        eachQuota(
                all,
                "quota_daily_bytes",
                "Bytes that the organisation may use a day",
                use -> use.quota().bytesPerDay());
        eachQuota(all, "quota_daily_used_bytes", "Bytes used and not refilled yet", QuotaUse::bytesUsed);
        eachQuota(
                all,
                "quota_state_bytes",
                "Bytes of state that the organisation may use",
                use -> use.quota().stateBytes());
        eachQuota(all, "quota_state_used_bytes", "Bytes of state that its calls have added", QuotaUse::stateUsed);
    }

    private void eachQuota(List<Series> all, String name, String help, ToLongFunction<QuotaUse> figure) {
        quotas.forEach(use ->
                all.add(figureOf(name, help, Map.of("organisation", use.organisation()), figure.applyAsLong(use))));
    }

    private void each(List<Series> all, String name, String help, ToLongFunction<Participation> figure) {
        validators.forEach(of -> all.add(figureOf(name, help, Map.of("validator", of.name()), figure.applyAsLong(of))));
    }

    private static Series figureOf(String name, String help, long value) {
        return figureOf(name, help, Map.of(), value);
    }

    private static Series figureOf(String name, String help, Map<String, String> labels, long value) {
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
        all.add(figureOf("attachments", "Attachments held", usage.count()));
        all.add(figureOf("attachments_bytes", "Size of the attachments", usage.bytes()));
        all.add(figureOf("attachments_unnamed", "Attachments that no final call names", usage.unnamed()));
        all.add(figureOf(
                "attachments_unnamed_age_seconds",
                "Age of the oldest of them",
                usage.oldestUnnamed().toSeconds()));
        all.add(figureOf("attachments_missing", "Attachments still to be fetched", usage.missing()));
        all.add(figureOf(
                "attachments_missing_elsewhere", "Copies that other holders did not show", usage.missingElsewhere()));
        all.add(figureOf(
                "attachments_failing",
                "1 while the node cannot keep, erase or confirm",
                usage.problem().isPresent() ? 1 : 0));
        all.add(figureOf("attachments_open_orders", "Erasure orders not carried out yet", usage.openOrders()));
    }
}
