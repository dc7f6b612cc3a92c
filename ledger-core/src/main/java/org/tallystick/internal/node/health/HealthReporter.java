package org.tallystick.internal.node.health;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.tallystick.api.Health;
import org.tallystick.api.Health.Finding;
import org.tallystick.api.Health.State;
import org.tallystick.api.LedgerService;
import org.tallystick.api.Projection;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.internal.node.lifecycle.LedgerServices;

/** Derives a ledger's health from that of its current node, the node's restarts, and the services. Thread-safe. */
public final class HealthReporter {
    /** What the reporter needs of the supervisor, which replaces the ledger's node. */
    public interface Supervision {
        /** Returns the collector of the current node, which may be closed. */
        DiagnosisCollector collector();

        /** Returns the ledger's health if it is closed, has failed permanently, or waits for a restart. */
        Optional<Health> outage();

        /** Returns whether the current node has stopped for a cause that a restart can resolve. */
        boolean awaitsRestart();

        /** Fails the ledger and returns its health, if a full heap may have caused the error. Otherwise throws the error. */
        Health onUnusableClass(LinkageError error);
    }

    /** A projection that has lagged for this long is reported. */
    private static final Duration TOLERATED_LAG = Duration.ofSeconds(5);

    private final Supervision supervision;
    private final LedgerServices services;
    private final BooleanSupplier awaitsAttachments;
    private final Supplier<List<String>> lastingWarnings;

    /**
     * Creates a reporter.
     *
     * @param awaitsAttachments whether the ledger is still starting, because its attachment store is not open yet
     * @param lastingWarnings the warnings of the components that survive restarts
     */
    public HealthReporter(
            Supervision supervision,
            LedgerServices services,
            BooleanSupplier awaitsAttachments,
            Supplier<List<String>> lastingWarnings) {
        this.supervision = supervision;
        this.services = services;
        this.awaitsAttachments = awaitsAttachments;
        this.lastingWarnings = lastingWarnings;
    }

    /** Returns the state with all findings. */
    public Health health() {
        try {
            return healthFrom(diagnose());
        } catch (LinkageError e) {
            return supervision.onUnusableClass(e);
        }
    }

    /** Returns a diagnosis with the remedies as the services word them. */
    public Health healthFrom(Diagnostician diagnostician) {
        Health health = diagnostician.health();
        return Health.of(
                health.state(), health.findings().stream().map(this::reword).toList());
    }

    private Finding reword(Finding original) {
        Finding finding = original;
        for (LedgerService service : services) {
            String remedy = service.remedy(finding);
            if (!remedy.equals(finding.remedy())) {
                finding = Finding.of(
                        finding.cause(),
                        finding.peer(),
                        finding.text(),
                        remedy,
                        finding.needsAttention(),
                        finding.details());
            }
        }
        return finding;
    }

    /** Collects the findings and the observations of the current node. */
    public Diagnostician diagnose() {
        DiagnosisCollector node = supervision.collector();
        Health health = healthOfNode();
        List<Finding> findings = new ArrayList<>(health.findings());
        if (health.state() != State.CLOSED) {
            findings.addAll(node.monitor().otherFindings(health));
            findings.addAll(lastingFindings(node.chainFindings()));
        }
        return node.diagnose(Health.of(health.state(), findings));
    }

    /** Returns the state with its reason, but without the other findings, which are the most expensive part. */
    public Health healthOfNode() {
        Optional<Health> outage = supervision.outage();
        if (outage.isPresent()) {
            return outage.get();
        }
        Health now = awaitsAttachments.getAsBoolean()
                ? Health.of(State.STARTING)
                : supervision.collector().monitor().health();
        boolean failedMeanwhile = now.state() == State.FAILED && supervision.awaitsRestart();
        return failedMeanwhile ? healthOfNode() : now;
    }

    /** Returns the findings about what survives restarts. */
    private List<Finding> lastingFindings(ChainFindings stored) {
        List<Finding> findings = new ArrayList<>();
        Optional<Projection.Lag> projected = services.find(Projection.class).map(Projection::peekLag);
        projected
                .filter(lag -> lag.problem().isPresent() || lag.time().compareTo(TOLERATED_LAG) >= 0)
                .map(Findings::projectionLag)
                .ifPresent(findings::add);
        findings.addAll(stored.list(projected));
        List<String> warnings = new ArrayList<>(stored.storeWarnings());
        warnings.addAll(lastingWarnings.get());
        findings.addAll(Findings.notices(warnings));
        return findings;
    }
}
