package org.tallystick.gateway.internal.shares;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.tallystick.gateway.internal.reply.HttpProblem;
import org.tallystick.gateway.internal.reply.HttpStatus;
import org.tallystick.gateway.internal.shares.GatewayPayer.Tier;

/**
 * Limits the working time of each client, group and tier. Work is charged afterwards. Thread-safe.
 *
 * <p>Each of them has a usage that fades with a time constant of 50 s. Usage is counted in <i>allowances</i>: a client that
 * works steadily at the configured rate approaches a usage of 1.
 *
 * <p>A client may go on while its own usage is below 1, and so is the weighted mean of its usage and that of its groups and
 * tier. So the allowance of a client shrinks as its groups get busy, which bounds their sum. But the heavy clients of a group
 * reach the bound before a light one does, and cannot lock it out.
 *
 * <p>A client alone gets one allowance. Account, organisation and tier weigh the same, so an organisation gets 1.5 allowances,
 * and a tier three. The anonymous tier weighs as much as its three levels of addresses together, and so gets two.
 */
public final class WorkBudgets {
    private static final Duration TIME_CONSTANT = Duration.ofSeconds(50);
    /** A usage below this many allowances counts as none. A full one has faded to it after six minutes. */
    private static final double NEGLIGIBLE_USAGE = 0.001;
    /**
     * The most that one charge adds to a group, in allowances. It is below a third, so one slow request does not stop its
     * neighbours; with much less, slow requests of ever new clients would never exhaust their group.
     */
    private static final double MAX_GROUP_CHARGE = 0.3;
    /**
     * The most that one organisation or network adds to its tier, in allowances: all that it is admitted with, and one slow request.
     * Requests that wait are charged when they end, so a group can go far beyond that by ending many at once.
     */
    private static final double MAX_GROUP_IN_TIER = 1.5 + MAX_GROUP_CHARGE;

    // An organisation has two groups in the reserved tier. Each adds only what it is admitted with,
    // so that together they stay below the three allowances that would stop the others.
    private static final double MAX_GOVERNOR_IN_TIER = 1;
    private static final double MAX_STOPPERS_IN_TIER = 1.5;

    /** The most usage of a client, in allowances; it is back at one after 35 s. */
    private static final double MAX_CLIENT_USAGE = 2;

    /** The name under which the usage of a whole tier is kept. */
    private static final String WHOLE_TIER = "";

    /**
     * Before the name of a group, for what it has added to its tier. Its own usage cannot tell that: a group that kept it above
     * the maximum would work on without ever adding again.
     */
    private static final String ADDED_BY = "added by ";

    private final int millisPerSecond;
    private final LongSupplier nanoTime;
    /** Forgets the least recently used name. A group is used whenever one of its clients is, so it outlasts them. */
    private final Map<Tier, Map<String, Usage>> usages = new EnumMap<>(Tier.class);

    private final Map<Tier, CacheShares.CacheShare> shares;

    private record Usage(double allowances, long atNanos) {
        double fadedTo(long nowNanos) {
            return allowances * Math.exp((double) (atNanos - nowNanos) / TIME_CONSTANT.toNanos());
        }
    }

    /** Budgets with room of their own for the names of payers. */
    public WorkBudgets(int millisPerSecond, LongSupplier nanoTime) {
        this(millisPerSecond, nanoTime, CacheShares.alone());
    }

    /** @param millisPerSecond the rate at which one client may cause work */
    public WorkBudgets(int millisPerSecond, LongSupplier nanoTime, CacheShares caches) {
        this.millisPerSecond = millisPerSecond;
        this.nanoTime = nanoTime;
        this.shares = caches.newSharesByTier(CacheShares.CacheKind.USAGES);
        for (Tier tier : Tier.values()) {
            usages.put(tier, new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true));
        }
    }

    /** Whether a payer may cause more work now. */
    public synchronized boolean allows(GatewayPayer payer) {
        long now = nanoTime.getAsLong();
        double clientUsage = usageOf(payer.tier(), payer.client(), now);
        double weightedExcess = clientUsage - 1;
        for (String group : groupsAndTierOf(payer)) {
            weightedExcess += weightOf(group, payer) * (usageOf(payer.tier(), group, now) - 1);
        }
        return clientUsage < 1 && weightedExcess < 0;
    }

    /** Adds work to the usage of a payer, of its groups and of its tier. */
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

    /** Frees the memory of payers that have long been quiet. */
    public synchronized void forgetFaded() {
        long now = nanoTime.getAsLong();
        for (Tier tier : Tier.values()) {
            usages.get(tier).values().removeIf(usage -> usage.fadedTo(now) < NEGLIGIBLE_USAGE);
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
     * Charges for something that a client can cause without having budget, such as a refusal. Beyond the budget it is not
     * counted, or one client could drive up the usage of its groups without bound.
     */
    public synchronized void chargeWithinBudget(GatewayPayer payer, double millis) {
        if (allows(payer)) {
            charge(payer, millis);
        }
    }

    /** The problem for a client without budget. */
    public HttpProblem exhausted() {
        return new HttpProblem(
                HttpStatus.TOO_MANY_REQUESTS,
                "TOO_MANY_REQUESTS",
                "a client has " + millisPerSecond + " ms of work a second, less if its network or organisation is busy;"
                        + " a request counts at least 1");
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
        return usage == null ? 0 : usage.fadedTo(nowNanos);
    }
}
