package org.tallystick.gateway.internal;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.tallystick.gateway.internal.GatewayPayer.Tier;

/**
 * Limits the working time of each client, group and tier. Work is charged afterwards. Thread-safe.
 *
 * <p>Each of them has a usage that fades with a time constant of 50 s. A client may go on while the weighted mean of its own
 * usage and that of its groups and tier is below the allowance. So the allowance of a client shrinks as its groups get busy,
 * which bounds their sum. But the heavy clients of a group reach the bound before a light one does, and cannot lock it out.
 *
 * <p>A client alone gets one allowance. Account, organisation and tier weigh the same, so an organisation gets 1.5 allowances,
 * and a tier three. The anonymous tier weighs as much as its three levels of addresses together, and so gets two.
 */
final class WorkBudgets {
    private static final int MAX_NAMES_A_TIER = 20_000;
    private static final double FADING_NANOS = (double) TimeUnit.SECONDS.toNanos(50);
    /**
     * The most that one charge adds to a group, in allowances. It is below a third, so one slow request does not stop its
     * neighbours; with much less, slow requests of ever new clients would never exhaust their group.
     */
    private static final double MAX_GROUP_CHARGE = 0.3;
    /** The most usage of a client, in allowances; it is back at one after 35 s. */
    private static final double MAX_CLIENT_USAGE = 2;

    private static final String WHOLE_TIER = "";

    private final int millisASecond;
    private final LongSupplier nanoTime;
    /** Forgets the least recently used name. A group is used whenever one of its clients is, so it outlasts them. */
    private final Map<Tier, Map<String, Usage>> usages = new EnumMap<>(Tier.class);

    private record Usage(double allowances, long at) {}

    WorkBudgets(int millisASecond, LongSupplier nanoTime) {
        this.millisASecond = millisASecond;
        this.nanoTime = nanoTime;
        for (Tier tier : Tier.values()) {
            usages.put(tier, new LinkedHashMap<>(16, 0.75f, true));
        }
    }

    /** The client first, then its groups and its tier. */
    private static List<String> namesOf(GatewayPayer payer) {
        List<String> names = new ArrayList<>();
        for (int i = payer.path().size() - 1; i >= 0; i--) {
            names.add(payer.path().get(i));
        }
        names.add(WHOLE_TIER);
        return names;
    }

    private double usageOf(Tier tier, String name, long now) {
        Usage usage = usages.get(tier).get(name);
        return usage == null ? 0 : usage.allowances() * Math.exp((usage.at() - now) / FADING_NANOS);
    }

    synchronized boolean allows(GatewayPayer payer) {
        long now = nanoTime.getAsLong();
        List<String> names = namesOf(payer);
        double excess = 0;
        for (String name : names) {
            boolean isAllAnonymous = payer.tier() == Tier.ANONYMOUS && name.equals(WHOLE_TIER);
            int weight = isAllAnonymous ? payer.path().size() : 1;
            excess += weight * (usageOf(payer.tier(), name, now) - 1);
        }
        return excess < 0 && usageOf(payer.tier(), names.get(0), now) < 1;
    }

    void require(GatewayPayer payer) {
        if (!allows(payer)) {
            throw exhausted();
        }
    }

    HttpProblem exhausted() {
        return new HttpProblem(
                429,
                "TOO_MANY_REQUESTS",
                "a client has " + millisASecond + " ms of work a second, less if its network or organisation is busy;"
                        + " a request counts at least 1");
    }

    synchronized void charge(GatewayPayer payer, double millis) {
        long now = nanoTime.getAsLong();
        double allowances = millis / millisASecond / (FADING_NANOS / 1e9);
        Map<String, Usage> ofTier = usages.get(payer.tier());
        boolean isClient = true;
        for (String name : namesOf(payer)) {
            double before = usageOf(payer.tier(), name, now);
            double after = isClient
                    ? Math.min(before + allowances, MAX_CLIENT_USAGE)
                    : before + Math.min(allowances, MAX_GROUP_CHARGE);
            ofTier.put(name, new Usage(after, now));
            isClient = false;
        }
        while (ofTier.size() > MAX_NAMES_A_TIER) {
            ofTier.remove(ofTier.keySet().iterator().next());
        }
    }

    /**
     * Charges for something that a client can cause without having budget, such as a refusal. Beyond the budget it is not
     * counted, or one client could drive up the usage of its groups without bound.
     */
    synchronized void chargeWithinBudget(GatewayPayer payer, double millis) {
        if (allows(payer)) {
            charge(payer, millis);
        }
    }
}
