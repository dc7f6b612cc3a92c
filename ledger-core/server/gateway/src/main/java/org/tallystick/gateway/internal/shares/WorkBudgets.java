package org.tallystick.gateway.internal.shares;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.ProblemType;
import org.tallystick.gateway.internal.shares.GatewayPayer.Tier;

/**
 * The absolute limit: a hierarchical rate limiter for all work of anonymous clients, and for the work that members waste. A
 * member's useful work is not charged; a {@link FairWorker} shares it out under contention. Work is charged after it has run.
 * Thread-safe.
 *
 * <p>Each client, group and tier has a usage that decays exponentially with a time constant of 50 s. Usage is counted in <i>allowances</i>: a client that
 * works steadily at the configured rate approaches a usage of 1.
 *
 * <p>A client may proceed while its own usage is below 1, and so is the weighted mean of its usage and that of its groups and
 * tier. So the allowance of a client shrinks as its groups get busy, which bounds their sum. But the heavy clients of a group
 * reach the bound before a light one does, and cannot lock it out.
 *
 * <p>A client alone gets one allowance. Account, organisation and tier weigh the same, so an organisation gets 1.5 allowances,
 * and a tier three. The anonymous tier weighs as much as its three levels of addresses together, and so gets two.
 */
public final class WorkBudgets {
    /** The penalty for a query that ran out of resource units or timed out. */
    public static final double QUERY_PENALTY_MILLIS = 1_500;

    private static final Duration TIME_CONSTANT = Duration.ofSeconds(50);
    /** Usage below this many allowances counts as zero. A full allowance decays to it in six minutes. */
    private static final double NEGLIGIBLE_USAGE = 0.001;
    /**
     * The maximum that one charge adds to a group, in allowances. It is below a third, so one slow request does not block the
     * group's other clients; if it were much lower, slow requests from ever-new clients would never exhaust their group.
     */
    private static final double MAX_GROUP_CHARGE = 0.3;
    /**
     * The maximum that one organisation or network adds to its tier, in allowances: its full limit plus one slow request.
     * Waiting requests are charged on completion, so a group can far exceed its limit by completing many simultaneously.
     */
    private static final double MAX_GROUP_IN_TIER = 1.5 + MAX_GROUP_CHARGE;

    // An organisation has two groups in the reserved tier. Each adds at most its own limit, so that together they stay
    // below the three allowances that would block the others.
    private static final double MAX_GOVERNOR_IN_TIER = 1;
    private static final double MAX_STOPPERS_IN_TIER = 1.5;

    /** The cap on a client's usage, in allowances; it decays to one in 35 s. */
    private static final double MAX_CLIENT_USAGE = 2;

    /** The key for the usage of an entire tier. */
    private static final String WHOLE_TIER = "";

    /**
     * The key prefix for a group's contribution to its tier. The group's own usage cannot serve for this: a group that stayed
     * above the cap would keep working without ever contributing again.
     */
    private static final String ADDED_BY = "added by ";

    private final int millisPerSecond;
    private final LongSupplier nanoTime;
    private final ConsensusActivity consensus;
    /** LRU maps. A group is accessed whenever one of its clients is, so it is evicted after them. */
    private final Map<Tier, Map<String, Usage>> usages = new EnumMap<>(Tier.class);

    private final Map<Tier, CacheShares.CacheShare> shares;

    private record Usage(double allowances, long atNanos) {
        double decayedTo(long nowNanos) {
            return allowances * Math.exp((double) (atNanos - nowNanos) / TIME_CONSTANT.toNanos());
        }
    }

    /** Creates budgets that belong to no ledger, with their own cache capacity for payer entries. */
    public WorkBudgets(int millisPerSecond, LongSupplier nanoTime) {
        this(millisPerSecond, nanoTime, CacheShares.ofDedicatedPort(), () -> 0);
    }

    /**
     * Creates the budgets of a ledger's gateway.
     *
     * @param millisPerSecond the rate at which one client may cause work that is charged
     * @param height the height of the ledger's last block; must not block
     */
    public WorkBudgets(int millisPerSecond, LongSupplier nanoTime, CacheShares caches, LongSupplier height) {
        this.consensus = new ConsensusActivity(height, nanoTime.getAsLong());
        this.millisPerSecond = millisPerSecond;
        this.nanoTime = nanoTime;
        this.shares = caches.newSharesByTier(CacheShares.CacheKind.USAGES);
        for (Tier tier : Tier.values()) {
            usages.put(tier, new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true));
        }
    }

    /** Returns the budgets' clock, in milliseconds from an arbitrary origin. */
    public long monotonicMillis() {
        return nanoTime.getAsLong() / 1_000_000;
    }

    /**
     * Returns the part of a worker that one group's reads may use at present. While consensus is busy, that is one client's
     * rate for each processor.
     */
    double shareBesideConsensus(int processors, long nowNanos) {
        return consensus.isBusy(nowNanos) ? Math.min(1, processors * (millisPerSecond / 1_000.0)) : 1;
    }

    /** Whether a payer currently has budget for more work. */
    public synchronized boolean allows(GatewayPayer payer) {
        if (usages.get(payer.tier()).isEmpty()) {
            return true;
        }
        long now = nanoTime.getAsLong();
        double clientUsage = usageOf(payer.tier(), payer.client(), now);
        double weightedExcess = clientUsage - 1;
        for (String group : groupsAndTierOf(payer)) {
            weightedExcess += weightOf(group, payer) * (usageOf(payer.tier(), group, now) - 1);
        }
        return clientUsage < 1 && weightedExcess < 0;
    }

    /** Charges for work that served its purpose, which is free for a member. */
    public void chargeIfAnonymous(GatewayPayer payer, double millis) {
        if (payer.isAnonymous()) {
            charge(payer, millis);
        }
    }

    /** Charges a member for wasted time that consensus could have used. An anonymous client has paid for its time already. */
    public void chargeMemberBesideConsensus(GatewayPayer payer, long wastedNanos) {
        if (!payer.isAnonymous() && consensus.isBusy(nanoTime.getAsLong())) {
            charge(payer, wastedNanos / 1e6);
        }
    }

    /** Adds work to the usage of any payer, of its groups and of its tier. */
    public synchronized void charge(GatewayPayer payer, double millis) {
        long now = nanoTime.getAsLong();
        double allowances = millis / millisPerSecond / TIME_CONSTANT.toSeconds();
        Map<String, Usage> ofTier = usages.get(payer.tier());

        double clientUsage = usageOf(payer.tier(), payer.client(), now) + allowances;
        ofTier.put(payer.client(), new Usage(Math.min(clientUsage, MAX_CLIENT_USAGE), now));
        double ofGroups = Math.min(allowances, MAX_GROUP_CHARGE);
        String addedByGroup = ADDED_BY + payer.widestGroup();
        double addedBefore = usageOf(payer.tier(), addedByGroup, now);
        double toTier = Math.min(ofGroups, maxInTier(payer) - addedBefore);
        ofTier.put(addedByGroup, new Usage(addedBefore + toTier, now));
        for (String group : groupsAndTierOf(payer)) {
            double added = group.equals(WHOLE_TIER) ? toTier : ofGroups;
            ofTier.put(group, new Usage(usageOf(payer.tier(), group, now) + added, now));
        }
        shrinkToShare(payer.tier());
    }

    private static double maxInTier(GatewayPayer payer) {
        if (payer.tier() != Tier.RESERVED) {
            return MAX_GROUP_IN_TIER;
        }
        return payer.isAlone() ? MAX_GOVERNOR_IN_TIER : MAX_STOPPERS_IN_TIER;
    }

    /** Evicts the entries of payers that have been idle for a long time. */
    public synchronized void evictIdle() {
        long now = nanoTime.getAsLong();
        for (Tier tier : Tier.values()) {
            usages.get(tier).values().removeIf(usage -> usage.decayedTo(now) < NEGLIGIBLE_USAGE);
            shrinkToShare(tier);
        }
    }

    private void shrinkToShare(Tier tier) {
        Map<String, Usage> ofTier = usages.get(tier);
        while (shares.get(tier).isExceededBy(ofTier.size())) {
            String leastRecentlyUsed = ofTier.keySet().iterator().next();
            ofTier.remove(leastRecentlyUsed);
        }
    }

    /**
     * Charges for work that a client can cause without budget, such as a rejection. Nothing is charged beyond the budget, or
     * one client could increase its groups' usage without bound.
     */
    public synchronized void chargeWithinBudget(GatewayPayer payer, double millis) {
        if (allows(payer)) {
            charge(payer, millis);
        }
    }

    /** Returns the error for a rate-limited client. */
    public HttpProblem exhausted(GatewayPayer payer) {
        String rule = payer.isAnonymous()
                ? "an anonymous client has " + millisPerSecond
                        + " ms of work per second, less if its network is busy, and a"
                        + " request costs at least 1; sign in with an admitted account or a listed reader"
                : "an account has " + millisPerSecond + " ms of work per second, less if its organisation is busy, for"
                        + " invalid or abandoned requests, transactions that do not become final, overlong queries and"
                        + " deposits; back off";
        return new HttpProblem(ProblemType.TOO_MANY_REQUESTS, "rate limit exceeded: " + rule);
    }

    /** From the narrowest group to the tier, so that the widest is the most recently used. */
    private static List<String> groupsAndTierOf(GatewayPayer payer) {
        List<String> names =
                new ArrayList<>(payer.path().subList(0, payer.path().size() - 1));
        Collections.reverse(names);
        names.add(WHOLE_TIER);
        return names;
    }

    private static int weightOf(String group, GatewayPayer payer) {
        boolean isAnonymousTier = payer.isAnonymous() && group.equals(WHOLE_TIER);
        return isAnonymousTier ? payer.path().size() : 1;
    }

    private double usageOf(Tier tier, String name, long nowNanos) {
        Usage usage = usages.get(tier).get(name);
        return usage == null ? 0 : usage.decayedTo(nowNanos);
    }
}
