package org.tallystick.internal.node;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.tallystick.api.Metrics;
import org.tallystick.internal.runtime.Tenant;
import org.tallystick.model.Parameters;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Fits the pending transactions and the caches of a tenant into its part of the host's memory, which changes as other tenants
 * become active or idle. The limits of a single ledger still hold. An idle tenant empties its caches.
 */
record TenantMemory(Tenant tenant, NodeRuntime runtime, Supplier<NodeParts> node, RecentChanges recent) {
    private static final Duration PACE = Duration.ofSeconds(1);

    /** The mempool gets two parts. Unchecked transactions, peers' messages, both caches and the recent changes get one each. */
    private static final int PARTS = 7;

    /** However small the part, a peer's messages may be this many full blocks and {@link #VOTES_OF_A_PEER} bytes beside them. */
    private static final int BLOCKS_OF_A_PEER = 2;

    private static final int VOTES_OF_A_PEER = 256 << 10;

    /** What a projection may not have read yet when its ledger becomes idle. */
    private static final long RECENT_BYTES_WHILE_IDLE = 32 << 10;

    /** Fits them now, and again until the runtime is closed. */
    void keepFitting() {
        fit();
        runtime.scheduleRoutine(PACE, this::keepFitting);
    }

    private void fit() {
        NodeParts parts = node.get();
        long part = tenant.allowedBytes() / PARTS;
        boolean isIdle = runtime.isIdle();
        if (isIdle) {
            parts.admission().validator().forgetVerified();
        }
        Parameters parameters = parts.chain().head().epochInfo().config().parameters();
        int peers = Math.max(1, parts.peerNetwork().peers().size());
        long ofAPeer =
                Math.max(BLOCKS_OF_A_PEER * (long) parameters.maxBlockBytes() + VOTES_OF_A_PEER, part / 2 / peers);
        parts.health().driver().limitBytesOfAPeer(ofAPeer);
        parts.health().syncer().limitBytesOfAPeer(ofAPeer);
        int largest = parameters.maxTransactionBytes();
        long pending = parts.mempool().limitMemory(2 * part, largest)
                + parts.admission().limitMemory(part);
        long cached = parts.chain().limitCaches(isIdle ? 0 : part);
        tenant.hold(pending + cached + recent.limit(isIdle ? RECENT_BYTES_WHILE_IDLE : part));
    }

    /** What a tenant uses of its host. */
    static List<Metrics.Series> metrics(Tenant tenant) {
        return List.of(
                seconds("tallystick_tenant_processor_seconds_total", "Processor time used", tenant.processorNanos()),
                seconds("tallystick_tenant_throttled_seconds_total", "Time over its share", tenant.throttledNanos()),
                bytes("tallystick_tenant_memory_bytes", "Heap for pending transactions and caches", tenant.heldBytes()),
                bytes("tallystick_tenant_memory_limit_bytes", "Its part of the host's memory", tenant.allowedBytes()));
    }

    private static Metrics.Series seconds(String name, String help, long nanos) {
        return new Metrics.Series(name, Metrics.MetricType.COUNTER, help, "", Map.of(), nanos / 1e9);
    }

    private static Metrics.Series bytes(String name, String help, long value) {
        return new Metrics.Series(name, Metrics.MetricType.GAUGE, help, "", Map.of(), (double) value);
    }
}
