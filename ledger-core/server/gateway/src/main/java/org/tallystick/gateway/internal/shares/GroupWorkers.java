package org.tallystick.gateway.internal.shares;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.tallystick.gateway.internal.shares.GatewayPayer.Tier;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Bulkheads for requests that block on other nodes. A malicious node controls how long that takes, so round-robin on one thread
 * is not enough: each organisation or network with such a request in flight gets dedicated workers, one for each of its first
 * clients. Thread-safe.
 */
public final class GroupWorkers implements JobQueue {
    /** Bounds threads and memory. Further groups of a tier count as one. */
    private static final int MAX_GROUPS_PER_TIER = 8;

    /** Further clients of a group share one worker. */
    private static final int MAX_CLIENTS_PER_GROUP = 3;

    /** The name that all groups, or all clients, beyond the maximum share. */
    private static final String OVERFLOW = "";

    private final NodeRuntime runtime;
    private final WorkBudgets budgets;
    private final Executor threads;
    /** The workers by tier, group and client. Guarded by this. */
    private final Map<Tier, Map<String, Map<String, FairWorker>>> workers = new EnumMap<>(Tier.class);

    /** @param name the thread name */
    public GroupWorkers(String name, NodeRuntime runtime, WorkBudgets budgets) {
        this.runtime = runtime;
        this.budgets = budgets;
        this.threads = runtime.callbacks(name);
    }

    /** Synchronized, so that a worker is not dropped as idle between being chosen and getting its job. */
    @Override
    public synchronized <T> CompletableFuture<T> submit(GatewayPayer payer, Supplier<T> work) {
        return workerOf(payer).submit(payer, work);
    }

    private FairWorker workerOf(GatewayPayer payer) {
        Map<String, Map<String, FairWorker>> groups = workers.computeIfAbsent(payer.tier(), tier -> new HashMap<>());
        dropIdleWorkers(groups);
        String group = ownNameOrOverflow(payer.widestGroup(), groups.keySet(), MAX_GROUPS_PER_TIER);
        Map<String, FairWorker> clients = groups.computeIfAbsent(group, absent -> new HashMap<>());
        String client = ownNameOrOverflow(payer.client(), clients.keySet(), MAX_CLIENTS_PER_GROUP);
        return clients.computeIfAbsent(client, absent -> FairWorker.borrowing(threads, runtime, budgets));
    }

    private static void dropIdleWorkers(Map<String, Map<String, FairWorker>> groups) {
        groups.values().forEach(clients -> clients.values().removeIf(FairWorker::isIdle));
        groups.values().removeIf(Map::isEmpty);
    }

    private static String ownNameOrOverflow(String name, Set<String> present, int max) {
        return present.contains(name) || present.size() < max ? name : OVERFLOW;
    }
}
