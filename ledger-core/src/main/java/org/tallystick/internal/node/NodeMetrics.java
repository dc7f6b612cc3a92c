package org.tallystick.internal.node;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Health;
import org.tallystick.api.Health.Cause;
import org.tallystick.api.LedgerAttachments;
import org.tallystick.api.Metrics;
import org.tallystick.api.Projection;
import org.tallystick.api.Rejection;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;

/** The implementation of {@link Metrics}, with the names of its series. */
record NodeMetrics(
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
        List<ValidatorStatus> validators,
        Durations verification,
        Durations execution,
        Durations sync,
        Durations finality,
        long storeBytes,
        List<QuotaUse> quotas,
        Map<Rejection.Reason, Long> rejected,
        List<Series> services,
        Optional<Projection.Lag> projection,
        Optional<LedgerAttachments.AttachmentUsage> attachments)
        implements Metrics {
    @Override
    public List<Series> series() {
        return Stream.of(
                        healthSeries(),
                        findingSeries(),
                        progressSeries(),
                        validatorSeries(),
                        latencySeries(),
                        admissionSeries(),
                        attachments.map(NodeMetrics::attachmentSeries).orElse(List.of()),
                        projection.map(NodeMetrics::projectionSeries).orElse(List.of()),
                        services)
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(Series::family, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    private List<Series> healthSeries() {
        long damaged = sumOf(Cause.STORE_CORRUPT, "records");
        long clockAhead = sumOf(Cause.CLOCK_SKEW, "secondsAhead");
        return List.of(
                Series.of("tallystick_ready", "1 when the node can finalize transactions", health.isRunning() ? 1 : 0),
                Series.of(
                        "tallystick_health",
                        "1 for the current health state",
                        1,
                        "state",
                        health.state().name()),
                Series.of("tallystick_store_bytes", "Size of the store", storeBytes),
                Series.of("tallystick_store_damaged_records", "Corrupt records that could not be repaired", damaged),
                Series.of("tallystick_clock_ahead_seconds", "Offset of the host clock from ledger time", clockAhead));
    }

    private long sumOf(Cause cause, String detail) {
        return health.findings(cause).stream()
                .flatMap(finding -> finding.detail(detail).stream())
                .mapToLong(Long::parseLong)
                .sum();
    }

    /** This node has a series for every cause, so that an alert rule with a wrong name can be detected. */
    private List<Series> findingSeries() {
        Map<List<String>, Integer> counts = new LinkedHashMap<>();
        Stream.of(Cause.values()).forEach(cause -> counts.put(List.of(cause.name(), ""), 0));
        for (Health.Finding finding : health.findings()) {
            counts.merge(List.of(finding.cause().name(), finding.peer().orElse("")), 1, Integer::sum);
        }
        List<Series> all = new ArrayList<>();
        counts.forEach((labels, count) -> all.add(Series.of(
                "tallystick_findings",
                "Health findings; the peer is empty for those about this node",
                count,
                "cause",
                labels.get(0),
                "peer",
                labels.get(1))));
        return all;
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
        for (ValidatorStatus validator : validators) {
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
            all.add(Series.sample(family, MetricType.HISTOGRAM, help, "_bucket", Map.of("le", bound), count));
        }
        all.add(Series.sample(family, MetricType.HISTOGRAM, help, "_sum", Map.of(), durations.seconds()));
        all.add(Series.sample(family, MetricType.HISTOGRAM, help, "_count", Map.of(), count));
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
