package org.tallystick.examples.municipality.statements;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.RevertedException;
import org.tallystick.application.Clerk;
import org.tallystick.contracts.agreement.WorkRecords;
import org.tallystick.contracts.agreement.WorkRecords.AcknowledgeWork;
import org.tallystick.contracts.agreement.WorkRecords.RejectLines;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.HostDelays;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.lines.LineFault;
import org.tallystick.examples.municipality.statements.WorkRows.StatedWork;
import org.tallystick.model.Hash;
import org.tallystick.support.Backoff;

/**
 * The client's background task that fetches, validates, copies and acknowledges the lines of approved work statements, or
 * disputes them. Missing or mismatching lines are disputed immediately. Undelivered lines are disputed only after many attempts
 * over several days, because a node may be down temporarily. Not thread-safe.
 *
 * <p>Each round processes a few dossiers per supplier and stops at that supplier's first failure. The task then backs off from
 * the supplier, so that it delays the others by only an occasional attempt.
 */
final class LineCollector {
    /** Measured from the first failure that this node observed, so that its own downtime does not count. */
    static final Duration DELIVERY_TIMEOUT = Duration.ofDays(3);

    static final int MIN_ATTEMPTS = 10;

    private static final Logger LOG = LoggerFactory.getLogger(LineCollector.class);
    private static final int DOSSIERS_PER_ROUND = 8;
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(32));

    /** The contract limits the number of open work statements per agreement. */
    private static final String APPROVED = "select supplier_name, entry_dossier, id from ledger_agreement_works"
            + " where client_name = ? and state = 'APPROVED' order by trail_approver_at_ms, id";

    private final Organisation organisation;
    private final WorkRows rows;
    private final Map<Delivery, Failures> failedDeliveries = new HashMap<>();
    private final Map<String, Failures> failedSuppliers = new HashMap<>();
    private long idleAt = -1; // the height at which nothing was left to do

    private record Delivery(String supplier, String dossier) {}

    private record Failures(int count, Instant first, Instant last) {
        Failures then(Failures next) {
            return new Failures(count + next.count, first, next.last);
        }

        boolean isBackingOffAt(Instant now) {
            return !HostDelays.hasElapsed(last, BACKOFF.delay(count), now);
        }

        boolean isWithholding() {
            return count >= MIN_ATTEMPTS && !last.isBefore(first.plus(DELIVERY_TIMEOUT));
        }
    }

    LineCollector(Organisation organisation, WorkRows rows) {
        this.organisation = organisation;
        this.rows = rows;
    }

    void run(Clerk clerk) {
        long height = organisation.kit().ledger().head().height();
        if (height == idleAt || rows.isStopped()) {
            return;
        }
        Map<Delivery, List<Hash>> waiting = waiting();
        Map<String, List<Delivery>> bySupplier = waiting.keySet().stream()
                .sorted(Comparator.comparingInt(this::failuresOf))
                .collect(Collectors.groupingBy(Delivery::supplier, LinkedHashMap::new, Collectors.toList()));
        failedDeliveries.keySet().retainAll(waiting.keySet());
        failedSuppliers.keySet().retainAll(bySupplier.keySet());
        bySupplier.forEach((supplier, deliveries) -> {
            Failures failed = failedSuppliers.get(supplier);
            boolean shouldContinue =
                    failed == null || !failed.isBackingOffAt(organisation.kit().hostTime());
            for (int i = 0; shouldContinue && i < Math.min(deliveries.size(), DOSSIERS_PER_ROUND); i++) {
                shouldContinue = attempt(deliveries.get(i), waiting.get(deliveries.get(i)), clerk);
            }
        });
        idleAt = waiting.isEmpty() ? height : -1;
    }

    private Map<Delivery, List<Hash>> waiting() {
        Map<Delivery, List<Hash>> waiting = new LinkedHashMap<>();
        organisation
                .kit()
                .lists()
                .select(
                        APPROVED,
                        row -> Map.entry(
                                new Delivery(row.getString(1), row.getString(2)), Hash.fromHex(row.getString(3))),
                        organisation.id())
                .forEach(work -> waiting.computeIfAbsent(work.getKey(), absent -> new ArrayList<>())
                        .add(work.getValue()));
        return waiting;
    }

    private int failuresOf(Delivery delivery) {
        return failedDeliveries.containsKey(delivery)
                ? failedDeliveries.get(delivery).count()
                : 0;
    }

    private boolean attempt(Delivery delivery, List<Hash> ids, Clerk clerk) {
        boolean isDone = false;
        try {
            isDone = !Thread.currentThread().isInterrupted() && collect(delivery, ids, clerk);
        } catch (RevertedException e) {
            LOG.debug("the response to work statements of {} lost a race: {}", delivery.supplier(), e.code());
        } catch (RuntimeException e) { // its message may quote lines
            if (!failedSuppliers.containsKey(delivery.supplier())
                    && !Thread.currentThread().isInterrupted()) {
                LOG.warn(
                        "cannot check the lines of {} yet: {}",
                        delivery.supplier(),
                        e.getClass().getName());
            }
        }
        if (isDone) {
            failedSuppliers.remove(delivery.supplier());
        } else {
            failedSuppliers.merge(delivery.supplier(), failure(), Failures::then);
        }
        return isDone;
    }

    /** Returns false if the lines are currently unavailable. */
    private boolean collect(Delivery delivery, List<Hash> ids, Clerk clerk) {
        LineKinds lines = new LineKinds(organisation, rows);
        Map<Optional<LineFault>, List<StatedWork>> byFault = ids.stream()
                .limit(WorkRecords.MAX_WORKS)
                .map(id -> new StatedWork(id, rows.find(id).orElseThrow()))
                .filter(work -> work.row().state() == WorkState.APPROVED)
                .collect(Collectors.groupingBy(
                        work -> lines.faultOf(work.row()), LinkedHashMap::new, Collectors.toList()));
        boolean isDelivered = !byFault.containsKey(Optional.of(LineFault.UNREACHABLE));
        boolean isWithheld = !isDelivered
                && failedDeliveries.merge(delivery, failure(), Failures::then).isWithholding();
        byFault.forEach((fault, works) -> {
            List<Hash> these = works.stream().map(StatedWork::id).toList();
            List<WorkRow> stated = works.stream().map(StatedWork::row).toList();
            if (fault.isEmpty()) {
                lines.copyAndCall(stated, clerk, new AcknowledgeWork(these));
            } else if (fault.get() != LineFault.UNREACHABLE) {
                lines.explainAndCall(stated, clerk, new RejectLines(these, fault.get() == LineFault.MISSING));
            } else if (isWithheld) {
                clerk.call(new RejectLines(these, true));
            }
        });
        return isDelivered;
    }

    private Failures failure() {
        Instant now = organisation.kit().hostTime();
        return new Failures(1, now, now);
    }
}
