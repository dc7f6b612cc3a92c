package org.tallystick.internal.node.tenant;

import java.time.Duration;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.tallystick.api.Metrics;
import org.tallystick.internal.common.runtime.Tenant;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.engine.ConsensusDriver;
import org.tallystick.internal.node.mempool.Mempool;
import org.tallystick.internal.node.mempool.TransactionAdmission;
import org.tallystick.internal.node.peers.PeerNetwork;
import org.tallystick.internal.node.sync.ChainSynchronizer;
import org.tallystick.model.Parameters;
import org.tallystick.model.SafeText;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.RetryPolicy;
import org.tallystick.support.TaskWarnings;

/**
 * Limits a tenant's pending transactions and caches to its fair share of the host's memory, which changes as other tenants
 * become active or idle. The limits of a single ledger still apply. An idle tenant clears its caches.
 *
 * @param node supplies the components of the running node, which is replaced after a transient failure
 * @param recentChanges limits the cache of recent changes to the given bytes, and returns its usage
 */
public record TenantMemory(
        Tenant tenant, NodeRuntime runtime, Supplier<Components> node, LongUnaryOperator recentChanges) {
    /** The components of a node whose memory is limited. */
    public record Components(
            FinalChain chain,
            Mempool mempool,
            TransactionAdmission admission,
            PeerNetwork peerNetwork,
            ConsensusDriver driver,
            ChainSynchronizer synchronizer) {}

    private static final Duration REBALANCE_INTERVAL = Duration.ofSeconds(1);

    /** The mempool gets two parts; unverified transactions, peer messages, each of the two caches and recent changes get one each. */
    private static final int PARTS = 7;

    /** Minimum buffer per peer: this many full blocks plus {@link #VOTE_BYTES_PER_PEER} bytes. */
    private static final int MIN_BLOCKS_PER_PEER = 2;

    private static final int VOTE_BYTES_PER_PEER = 256 << 10;

    /** Retained for a projection that has not caught up when its ledger becomes idle. */
    private static final long RECENT_BYTES_WHILE_IDLE = 32 << 10;

    /** Applies the limits now, and periodically until the runtime is closed. */
    public void rebalancePeriodically(TaskWarnings warnings) {
        rebalance();
        RetryPolicy policy = RetryPolicy.of(Backoff.fixed(REBALANCE_INTERVAL), "limits this tenant's memory")
                .withSanitizer(SafeText::thrown);
        BackgroundTask.builder(policy, runtime::scheduleRoutine, Runnable::run)
                .reportTo(warnings)
                .startPeriodic(REBALANCE_INTERVAL, this::rebalance);
    }

    private void rebalance() {
        Components parts = node.get();
        long part = tenant.allowedBytes() / PARTS;
        boolean isIdle = runtime.isIdle();
        if (isIdle) {
            parts.admission().validator().clearSignatureCache();
        }
        Parameters parameters = parts.chain().head().epochInfo().config().parameters();
        int peers = Math.max(1, parts.peerNetwork().peers().size());
        long ofAPeer = Math.max(
                MIN_BLOCKS_PER_PEER * (long) parameters.maxBlockBytes() + VOTE_BYTES_PER_PEER, part / 2 / peers);
        parts.driver().limitBytesPerPeer(ofAPeer);
        parts.synchronizer().limitBytesPerPeer(ofAPeer);
        int largest = parameters.maxTransactionBytes();
        long pending = parts.mempool().limitMemory(2 * part, largest)
                + parts.admission().limitMemory(part);
        long cached = parts.chain().limitCaches(isIdle ? 0 : part);
        tenant.reportMemory(pending + cached + recentChanges.applyAsLong(isIdle ? RECENT_BYTES_WHILE_IDLE : part));
    }

    /** Returns a tenant's resource usage metrics. */
    public static List<Metrics.Series> metrics(Tenant tenant) {
        return List.of(
                Metrics.Series.of(
                        "tallystick_tenant_processor_seconds_total",
                        "CPU time that a tenant has used",
                        tenant.cpuNanos() / 1e9),
                Metrics.Series.of(
                        "tallystick_tenant_throttled_seconds_total",
                        "Time for which a tenant was throttled for exceeding its fair share",
                        tenant.throttledNanos() / 1e9),
                Metrics.Series.of(
                        "tallystick_tenant_memory_bytes",
                        "A tenant's heap for pending transactions and caches",
                        tenant.heldBytes()),
                Metrics.Series.of(
                        "tallystick_tenant_memory_limit_bytes",
                        "The tenant's share of the host's memory",
                        tenant.allowedBytes()));
    }
}
