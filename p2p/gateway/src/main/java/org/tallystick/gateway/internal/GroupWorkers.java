package org.tallystick.gateway.internal;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Workers for requests that wait for other nodes. A hostile node decides how long that takes, so taking turns on one thread is
 * not enough: each organisation or network that has such a request under way gets workers of its own, one for each of its first
 * clients. Thread-safe.
 */
final class GroupWorkers {
    /** Bounds threads and memory. Further groups of a tier count as one. */
    private static final int MAX_GROUPS_A_TIER = 8;

    /** Further clients of a group share one worker. */
    private static final int MAX_CLIENTS_A_GROUP = 3;

    private static final String FURTHER = "";

    private final NodeRuntime runtime;
    private final WorkBudgets budgets;
    private final Executor threads;
    private final Map<GatewayPayer.Tier, Map<String, Map<String, FairWorker>>> busy = new HashMap<>();

    GroupWorkers(String name, NodeRuntime runtime, WorkBudgets budgets) {
        this.runtime = runtime;
        this.budgets = budgets;
        this.threads = runtime.callbacks(name);
    }

    /** Queues the next step of a request. */
    synchronized <T> CompletableFuture<T> queue(GatewayRequest request, Supplier<T> step) {
        GatewayPayer payer = request.payer;
        return request.queue(workerOf(payer), payer, step);
    }

    private FairWorker workerOf(GatewayPayer payer) {
        Map<String, Map<String, FairWorker>> ofTier = busy.computeIfAbsent(payer.tier(), unused -> new HashMap<>());
        ofTier.values().forEach(workers -> workers.values().removeIf(FairWorker::isIdle));
        ofTier.values().removeIf(Map::isEmpty);
        String group = nameIn(ofTier, payer.path().get(0), MAX_GROUPS_A_TIER);
        Map<String, FairWorker> ofGroup = ofTier.computeIfAbsent(group, unused -> new HashMap<>());
        String client = nameIn(ofGroup, payer.path().get(payer.path().size() - 1), MAX_CLIENTS_A_GROUP);
        return ofGroup.computeIfAbsent(client, unused -> new FairWorker(threads, runtime, budgets));
    }

    private static String nameIn(Map<String, ?> present, String name, int max) {
        return present.containsKey(name) || present.size() < max ? name : FURTHER;
    }
}
