package org.tallystick.internal.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.BlockRef;
import org.tallystick.api.DivergenceEvidence;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerOperations;
import org.tallystick.api.Metrics;
import org.tallystick.api.PruneResult;
import org.tallystick.api.RepairReport;
import org.tallystick.api.Retention;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.health.Diagnostician;
import org.tallystick.internal.node.health.HealthReporter;
import org.tallystick.internal.node.tenant.TenantMemory;
import org.tallystick.proof.ForkEvidence;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.transport.PeerInfo;
import org.tallystick.support.TaskWarnings;

/** The implementation of {@link Ledger#operations}: metrics, peers, backup and repair. Thread-safe. */
final class NodeOperations implements LedgerOperations {
    private final Ledger ledger;
    private final LedgerParts ledgerParts;
    private final LedgerContext context;
    private final NodeSupervisor supervisor;
    private final NodeRequests requests;
    private final HealthReporter healthReporter;

    NodeOperations(Ledger ledger, LedgerParts ledgerParts) {
        this.ledger = ledger;
        this.ledgerParts = ledgerParts;
        this.context = ledgerParts.context;
        this.supervisor = ledgerParts.supervisor;
        this.requests = ledgerParts.requests;
        this.healthReporter = ledgerParts.health;
    }

    @Override
    public void activate() {
        if (context.standby.isOn()) {
            ledgerParts.leaveStandby();
        }
    }

    @Override
    public Metrics metrics() {
        List<Metrics.Series> series = new ArrayList<>(ServiceSeries.of(context.services));

        context.config.runtime().tenant().map(TenantMemory::metrics).ifPresent(series::addAll);
        Diagnostician diagnosis = healthReporter.diagnose();
        return context.meters.read(
                supervisor.node(),
                ledger,
                context.config.engine(),
                diagnosis,
                healthReporter.healthFrom(diagnosis),
                List.copyOf(series));
    }

    @Override
    public CompletableFuture<BlockRef> backup(Path file) {
        return requests.read(parts -> parts.backups().write(file));
    }

    @Override
    public Optional<ForkEvidence> forkEvidence() {
        return supervisor.node().forkDetector().evidence();
    }

    @Override
    public CompletableFuture<Void> acknowledgeFork() {
        return requests.change(parts -> parts.forkDetector().acknowledge());
    }

    @Override
    public CompletableFuture<List<DivergenceEvidence>> divergenceEvidence() {
        return requests.read(parts -> parts.queries().read(parts.divergences()::evidence));
    }

    @Override
    public CompletableFuture<Void> acknowledgeDivergence(long height) {
        return requests.change(parts -> CompletableFuture.runAsync(
                () -> parts.divergences().acknowledge(height), parts.runtime().parallel()));
    }

    @Override
    public CompletableFuture<RepairReport> repair() {
        return requests.change(parts -> parts.repairer().repair());
    }

    @Override
    public CompletableFuture<Void> rebuildHistory() {
        return requests.change(parts -> parts.historyRebuilder().rebuild());
    }

    @Override
    public CompletableFuture<PruneResult> prune() {
        return prune(context.retention);
    }

    @Override
    public CompletableFuture<PruneResult> prune(Retention retention) {
        return ledgerParts.pruning.prune(Objects.requireNonNull(retention, "retention"));
    }

    @Override
    public void registerConsumer(String name) {
        FinalChain chain = supervisor.node().chain();
        chain.consumers().register(name, chain.pruningBoundary());
    }

    @Override
    public void advanceConsumer(String name, long nextHeight) {
        supervisor.node().chain().advanceConsumer(name, nextHeight);
    }

    @Override
    public boolean releaseConsumer(String name) {
        NodeParts node = supervisor.node();
        if (context.projection.isNamed(name)) {
            context.projection.acknowledgeGaps(node);
            return true;
        }
        return node.chain().consumers().release(name, node.repairer().unavailable());
    }

    @Override
    public Collection<PeerInfo> peers() {
        return List.copyOf(supervisor.node().peerNetwork().peers());
    }

    @Override
    public String listenAddress() {
        return supervisor.node().peerNetwork().listenAddress();
    }

    @Override
    public NodeRuntime newRuntime(String name, Duration drain) {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(drain, "drain");
        return context.logScope.call(() -> context.config.runtime().forService(name, drain, taskWarnings()));
    }

    @Override
    public TaskWarnings taskWarnings() {
        return context.taskWarnings;
    }
}
