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
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.diagnosis.Diagnostician;
import org.tallystick.internal.tenant.TenantMemory;
import org.tallystick.proof.ForkEvidence;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.transport.PeerInfo;
import org.tallystick.support.TaskWarnings;

/** The implementation of {@link Ledger#operations}: metrics, peers, backup and repair. Thread-safe. */
final class NodeOperations implements LedgerOperations {
    private final Ledger ledger;
    private final NodeSupervisor supervisor;

    NodeOperations(Ledger ledger, NodeSupervisor supervisor) {
        this.ledger = ledger;
        this.supervisor = supervisor;
    }

    @Override
    public void activate() {
        if (supervisor.standby().isOn()) {
            supervisor.leaveStandby();
        }
    }

    @Override
    public Metrics metrics() {
        List<Metrics.Series> series = new ArrayList<>(supervisor.serviceMetrics());

        supervisor.runtimes().tenant().map(TenantMemory::metrics).ifPresent(series::addAll);
        Diagnostician diagnosis = supervisor.diagnose();
        return supervisor
                .meters()
                .read(
                        supervisor.node(),
                        ledger,
                        supervisor.engine(),
                        diagnosis,
                        supervisor.healthFrom(diagnosis),
                        List.copyOf(series));
    }

    @Override
    public CompletableFuture<BlockRef> backup(Path file) {
        return supervisor.read(parts -> parts.backups().write(file));
    }

    @Override
    public Optional<ForkEvidence> forkEvidence() {
        return supervisor.node().health().forkDetector().evidence();
    }

    @Override
    public CompletableFuture<Void> acknowledgeFork() {
        return supervisor.change(parts -> parts.health().forkDetector().acknowledge());
    }

    @Override
    public CompletableFuture<List<DivergenceEvidence>> divergenceEvidence() {
        return supervisor.read(parts -> parts.queries().read(parts.divergences()::evidence));
    }

    @Override
    public CompletableFuture<Void> acknowledgeDivergence(long height) {
        return supervisor.change(parts -> CompletableFuture.runAsync(
                () -> parts.divergences().acknowledge(height), parts.runtime().parallel()));
    }

    @Override
    public CompletableFuture<RepairReport> repair() {
        return supervisor.change(parts -> parts.repairer().repair());
    }

    @Override
    public CompletableFuture<Void> rebuildHistory() {
        return supervisor.change(parts -> parts.historyRebuilder().rebuild());
    }

    @Override
    public CompletableFuture<PruneResult> prune() {
        return prune(supervisor.retention());
    }

    @Override
    public CompletableFuture<PruneResult> prune(Retention retention) {
        return supervisor.prune(Objects.requireNonNull(retention, "retention"));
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
        return supervisor.releaseConsumer(name);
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
        return supervisor.logScope().call(() -> supervisor.runtimes().forService(name, drain, taskWarnings()));
    }

    @Override
    public TaskWarnings taskWarnings() {
        return supervisor.taskWarnings();
    }
}
