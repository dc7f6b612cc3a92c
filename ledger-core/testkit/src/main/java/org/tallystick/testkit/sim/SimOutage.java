package org.tallystick.testkit.sim;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.tallystick.model.Parameters;

/**
 * A long outage at the end of a scenario, during which no quorum can communicate in time. Afterwards some validators stay down
 * until the ledger has resumed without them.
 *
 * @param kind the type of network failure
 * @param number for {@link Kind#LATE} the added message delay, for {@link Kind#SHUFFLED} how long each pairing lasts; in
 *     nanoseconds
 * @param duration how long it lasts, in nanoseconds
 * @param dead the validators that are down when it ends
 * @param seed the seed for its random choices
 */
public record SimOutage(Kind kind, long number, long duration, List<Integer> dead, long seed) {
    /** The type of network failure. */
    public enum Kind {
        /** Each machine can reach at most one other. */
        PARTED,
        /** As {@code PARTED}, but the pairs change continually. */
        SHUFFLED,
        /** Messages take longer than any timeout, so every view times out. */
        LATE
    }

    private static final double SECOND = 1e9;
    private static final double MAX_DELAY = 60 * SECOND;
    private static final double MAX_PAIRING = 20 * SECOND;
    private static final double MAX_DURATION = 86_400 * SECOND;
    private static final double MAX_DURATION_WITH_TRAFFIC =
            1_800 * SECOND; // simulated time is expensive while messages flow
    private static final long LIFETIME_MS = 30L * 86_400_000;

    /** Copies the list, and rejects durations below one nanosecond. */
    public SimOutage {
        if (duration < 1 || number < 0) {
            throw new IllegalArgumentException("an outage lasts at least 1 ns, not " + duration + ", by " + number);
        }
        dead = List.copyOf(dead);
    }

    /** A random outage that leaves at most {@code maxDead} of the given validators down. */
    public static SimOutage random(SplittableRandom random, Parameters parameters, List<Integer> mayDie, int maxDead) {
        Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
        double cap = parameters.maxViewTimeoutMs() * 1e6;
        long number = switch (kind) {
            case PARTED -> 0;
            case SHUFFLED -> between(random, 2 * SECOND, MAX_PAIRING);
            case LATE -> between(random, cap, MAX_DELAY);
        };
        long duration = between(random, SECOND, kind == Kind.PARTED ? MAX_DURATION : MAX_DURATION_WITH_TRAFFIC);
        List<Integer> left = new ArrayList<>(mayDie);
        List<Integer> dead = new ArrayList<>();
        for (int more = random.nextInt(3) == 0 ? random.nextInt(maxDead + 1) : maxDead; more > 0; more--) {
            dead.add(left.remove(random.nextInt(left.size())));
        }
        return new SimOutage(kind, number, duration, dead, random.nextLong(Long.MAX_VALUE));
    }

    /** Draws from a log-uniform distribution. */
    private static long between(SplittableRandom random, double min, double max) {
        return (long) (min * Math.pow(max / min, random.nextDouble()));
    }

    /** Returns the parameters with a transaction lifetime above the longest outage. */
    public static Parameters withLongLifetime(Parameters usual) {
        return usual.toBuilder()
                .maxTransactionLifetime(Duration.ofMillis(LIFETIME_MS))
                .build();
    }

    /** Returns a copy with another duration. */
    public SimOutage withDuration(long nanos) {
        return new SimOutage(kind, number, nanos, dead, seed);
    }

    /** Returns a copy for a cluster with this many validators. */
    public SimOutage among(int validators) {
        return new SimOutage(
                kind,
                number,
                duration,
                dead.stream().filter(each -> each < validators).toList(),
                seed);
    }

    /** As {@code kind=number~duration:dead,dead#seed}. */
    public String text() {
        String names = String.join(",", dead.stream().map(String::valueOf).toList());
        return kind.name().toLowerCase(Locale.ROOT) + "=" + number + "~" + duration + ":" + names + "#" + seed;
    }

    /**
     * Parses the output of {@link #text}.
     *
     * @param validators the number of validators
     * @throws IllegalArgumentException if the text is malformed
     */
    public static SimOutage parse(String text, int validators) {
        String[] parts = text.split("[=~:#]", -1);
        if (parts.length != 5) {
            throw new IllegalArgumentException("\"" + text + "\" is not kind=number~duration:dead,dead#seed");
        }
        List<Integer> dead = new ArrayList<>();
        for (String each : parts[3].isEmpty() ? new String[0] : parts[3].split(",")) {
            int validator = Integer.parseInt(each);
            if (validator < 0 || validator >= validators) {
                throw new IllegalArgumentException("there is no validator " + validator + " to be dead");
            }
            dead.add(validator);
        }
        return new SimOutage(
                Kind.valueOf(parts[0].toUpperCase(Locale.ROOT)),
                Long.parseLong(parts[1]),
                Long.parseLong(parts[2]),
                dead,
                Long.parseLong(parts[4]));
    }

    /** Applies the outage and advances time to its end; {@code heal} restores the network. */
    public void inject(SimCluster cluster, Runnable heal) {
        SplittableRandom outageRandom = new SplittableRandom(seed);
        for (int each : dead) {
            // half crash at the very end, since earlier crashes have been detected by then
            long dies = outageRandom.nextBoolean() ? duration : outageRandom.nextLong(duration);
            cluster.scheduler().after(dies, () -> cluster.crash(each));
        }
        long ends = cluster.scheduler().now() + duration;
        while (cluster.scheduler().now() < ends && cluster.checks().violations().isEmpty()) {
            disruptNetwork(cluster, outageRandom);
            long left = ends - cluster.scheduler().now();
            cluster.run(kind == Kind.SHUFFLED ? Math.min(number, left) : left);
        }
        heal.run();
        cluster.network().breakAll();
    }

    private void disruptNetwork(SimCluster cluster, SplittableRandom outageRandom) {
        int machines = cluster.machines().size();
        int[] positions = new int[machines];
        for (int i = 0; i < machines; i++) {
            int other = outageRandom.nextInt(i + 1);
            positions[i] = positions[other];
            positions[other] = i;
        }
        for (int a = 0; a < machines; a++) {
            for (int b = 0; b < machines; b++) {
                if (kind == Kind.LATE) {
                    cluster.network().link(a, b).addDelay(number, number / 2);
                } else {
                    cluster.network().link(a, b).setBlocked(positions[a] / 2 != positions[b] / 2);
                }
            }
        }
        cluster.network().linksChanged(outageRandom.nextBoolean());
    }
}
