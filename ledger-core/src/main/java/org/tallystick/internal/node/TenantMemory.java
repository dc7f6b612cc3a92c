package org.tallystick.internal.node;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.tallystick.api.Metrics;
import org.tallystick.internal.runtime.Tenant;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Fits the pending transactions and the caches of a tenant into its part of the host's memory, which changes as other tenants
 * become active or idle. The limits of a single ledger still hold. An idle tenant empties its caches.
 */
record TenantMemory(Tenant tenant, NodeRuntime runtime, Supplier<NodeParts> node, RecentChanges recent) {
    private static final Duration PACE = Duration.ofSeconds(1);

    /** The mempool gets two of these parts, and the backlogs, both caches and the recent changes one each. */
    private static final int PARTS = 6;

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
        int largest = parts.chain().head().epochInfo().config().parameters().maxTransactionBytes();
        long pending = parts.mempool().limitMemory(2 * part, largest)
                + parts.admission().limitMemory(part);
        long cached = parts.chain().limitCaches(isIdle ? 0 : part);
        tenant.hold(pending + cached + recent.limit(isIdle ? RECENT_BYTES_WHILE_IDLE : part));
    }

    /** What a tenant uses of its host. */
    static List<Metrics.Series> metrics(Tenant tenant) {
        return List.of(
                new Metrics.Series(
                        "tallystick_tenant_processor_seconds_total",
                        Metrics.MetricType.COUNTER,
                        "Processor time that the ledger has used of its host",
                        "",
                        Map.of(),
                        tenant.processorNanos() / 1e9),
                bytes("tallystick_tenant_memory_bytes", "Heap for pending transactions and caches", tenant.heldBytes()),
                bytes("tallystick_tenant_memory_limit_bytes", "Its part of the host's memory", tenant.allowedBytes()));
    }

    private static Metrics.Series bytes(String name, String help, long value) {
        return new Metrics.Series(name, Metrics.MetricType.GAUGE, help, "", Map.of(), (double) value);
    }
}
