package org.tallystick.gateway;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Workers for requests that wait for other nodes. A hostile node decides how long that takes, so taking turns on one thread is
 * not enough: each organisation or network that has such a request under way gets a worker of its own. Only on the server's
 * thread.
 */
final class GroupWorkers {
    /** Bounds threads and memory. Further groups of a tier share one worker. */
    private static final int MAX_GROUPS_A_TIER = 8;

    private static final String FURTHER_GROUPS = "";

    private final NodeRuntime runtime;
    private final WorkBudgets budgets;
    private final Executor threads;
    private final Map<GatewayPayer.Tier, Map<String, FairWorker>> busy = new HashMap<>();

    GroupWorkers(String name, NodeRuntime runtime, WorkBudgets budgets) {
        this.runtime = runtime;
        this.budgets = budgets;
        this.threads = runtime.callbacks(name);
    }

    /** The worker for a payer's next job, which must be queued at once. */
    FairWorker of(GatewayPayer payer) {
        Map<String, FairWorker> ofTier = busy.computeIfAbsent(payer.tier(), unused -> new HashMap<>());
        ofTier.values().removeIf(FairWorker::isIdle);
        String group = payer.path().get(0);
        boolean hasRoom = ofTier.containsKey(group) || ofTier.size() < MAX_GROUPS_A_TIER;
        return ofTier.computeIfAbsent(
                hasRoom ? group : FURTHER_GROUPS, unused -> new FairWorker(threads, runtime, budgets));
    }
}
