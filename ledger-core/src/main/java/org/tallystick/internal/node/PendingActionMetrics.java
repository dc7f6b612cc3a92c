package org.tallystick.internal.node;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.tallystick.api.Metrics;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceState;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.internal.contract.ActionTracker;
import org.tallystick.internal.execution.BlockState;

/**
 * Metrics for approved proposals and erasure orders that can still be cancelled. A delay protects only if an operator is
 * alerted in time.
 */
final class PendingActionMetrics {
    /** Loaded only by a node that has attachments. */
    private static final class Register {
        static final AttachmentsContract TABLES = new AttachmentsContract();
    }

    private PendingActionMetrics() {}

    /** Reports approved but unexecuted proposals; empty on a ledger without governors. */
    static List<Metrics.Series> decisions(BlockState head) {
        if (head.epochInfo().config().governance().isEmpty()) {
            return List.of();
        }
        long epoch = head.epochInfo().config().epoch();
        long waiting = GovernanceState.proposals(head.of(GovernanceContract.ID)).stream()
                .filter(open -> open.runsFrom().isPresent())
                .filter(open -> open.proposal().isValidAt(epoch, head.ref().timestamp()))
                .count();
        return List.of(gauge("decisions_waiting", "Approved proposals that have not run yet", Map.of(), waiting));
    }

    /** Reports pending orders and the last retention reduction per organisation with a class or quota, so that none masks another. */
    static List<Metrics.Series> erasures(BlockState head, List<QuotaUse> quotas) {
        SortedMap<String, Integer> counts = Register.TABLES.countPendingOrders(head.of(AttachmentsContract.ID));
        quotas.forEach(use -> counts.putIfAbsent(use.organisation(), 0));
        List<Metrics.Series> series = new ArrayList<>();
        counts.forEach((organisation, count) -> series.add(gauge(
                "attachments_pending_orders",
                "Erasure orders that can still be cancelled",
                Map.of("organisation", organisation),
                count)));
        counts.keySet()
                .forEach(organisation -> series.add(gauge(
                        "attachments_shortened_timestamp_seconds",
                        "When a term or period was last shortened in a class with a cancellation period; 0 for never",
                        Map.of("organisation", organisation),
                        ActionTracker.lastShortening(head.of(AttachmentsContract.ID), organisation)
                                .orElse(Instant.EPOCH)
                                .getEpochSecond())));
        return series;
    }

    private static Metrics.Series gauge(String name, String help, Map<String, String> labels, long value) {
        return new Metrics.Series("tallystick_" + name, Metrics.MetricType.GAUGE, help, "", labels, (double) value);
    }
}
