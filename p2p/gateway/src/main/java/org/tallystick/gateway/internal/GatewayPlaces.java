package org.tallystick.gateway.internal;

import io.netty.channel.Channel;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.tallystick.api.Metrics.MetricType;
import org.tallystick.api.Metrics.Series;
import org.tallystick.gateway.GatewayLimits;
import org.tallystick.gateway.internal.GatewayPayer.Tier;

/**
 * The connections, streams and memory of a gateway, shared by max-min fairness.
 *
 * <p>Room that is free goes to any payer. When there is none, the payer that has most loses a connection. So each tier can
 * always get a third, and each group an equal part of its tier's share.
 *
 * <p>All room is held through the {@link Lease} of a connection, and a lease ends when its channel closes. So no path can
 * lose a place. Thread-safe; a lease is used on the thread of its connection.
 */
final class GatewayPlaces {
    /** Up to this size a request or an answer is covered by the place of its connection. */
    static final int FREE_BYTES = 16 << 10;

    private static final long MAX_BYTES = 32 << 20;
    private static final long WARNING_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final List<Integer> LIMIT_STATUSES = List.of(408, 413, 429, 503);

    // The two groups of anonymous connections, and the proportion in which they share.
    private static final String ARRIVING = "arriving";
    private static final String SETTLED = "settled";
    private static final int ARRIVING_FOR_ONE_SETTLED = 4;

    private final LongSupplier nanoTime;
    private final Pool connections;
    private final Pool streams;
    private final Pool memory;
    private final long maxStreamsEach;
    private final Map<String, Map<Tier, Long>> refusals = new TreeMap<>(); // guarded by this, as the pools

    GatewayPlaces(GatewayLimits limits, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.connections = new Pool("connections", limits.connections());
        this.streams = new Pool("streams", limits.connections() / 2);
        this.memory = new Pool("bytes", MAX_BYTES);
        this.maxStreamsEach = Math.max(1, streams.capacity / 5);
    }

    /**
     * Gives a new connection its place. It always gets one, because its payer is not known before it has sent a request.
     *
     * @param abort closes the channel, when the lease has had to give way; called on any thread
     */
    synchronized Lease open(Channel channel, GatewayPayer address, Runnable abort) {
        while (connections.held.total() >= connections.capacity) {
            connections.displace(yieldingToNewConnection());
        }
        Lease lease = new Lease(abort);
        lease.arriveFrom(address);
        channel.closeFuture().addListener(closed -> lease.end());
        return lease;
    }

    /** A new connection may be a governor's, so those that are arriving can take most of the anonymous tier's share. */
    private Lease yieldingToNewConnection() {
        Lease largest = connections.held.oldestOfLargest();
        long arriving = connections.held.total(Tier.ANONYMOUS, ARRIVING);
        long settled = connections.held.total(Tier.ANONYMOUS, SETTLED);
        boolean isProtected = largest.payer.tier() == Tier.ANONYMOUS && arriving <= ARRIVING_FOR_ONE_SETTLED * settled;
        return isProtected ? connections.held.oldestOfLargest(Tier.ANONYMOUS, SETTLED) : largest;
    }

    /** Counts a problem, if a limit caused it. */
    synchronized void refused(GatewayPayer payer, HttpProblem problem) {
        if (LIMIT_STATUSES.contains(problem.status)) {
            refusals.computeIfAbsent(problem.reason, reason -> new EnumMap<>(Tier.class))
                    .merge(payer.tier(), 1L, Long::sum);
        }
    }

    /** What one connection holds. After its end it can take nothing. */
    final class Lease {
        private final Runnable abort;
        private GatewayPayer payer;
        private Optional<GatewayPayer> arrivingFrom = Optional.empty();
        private boolean ended;

        private Lease(Runnable abort) {
            this.abort = abort;
        }

        /**
         * Marks the connection as one whose payer is not known yet. Such connections are a group of their own in the anonymous
         * tier, so a governor has time to sign in even from an address whose other connections are being displaced.
         * A connection that has signed in keeps its place until its next request has been judged.
         */
        void arriveFrom(GatewayPayer address) {
            arrivingFrom = Optional.of(address);
            if (payer == null || payer.tier() == Tier.ANONYMOUS) {
                place(address, ARRIVING);
            }
        }

        /** Notes who pays for a request. An anonymous one still counts as arriving, so that it can get a prompt answer. */
        void admit(GatewayPayer next) {
            if (next.tier() == Tier.ANONYMOUS) {
                arrivingFrom = Optional.of(next);
                place(next, ARRIVING);
            } else {
                moveTo(next);
            }
        }

        /** Ends the arrival of a connection that has shown no better payer than its address. */
        void settle() {
            arrivingFrom.ifPresent(this::moveTo);
        }

        /** Makes the connection the newest of a payer, who also pays for what it takes from now on. */
        void moveTo(GatewayPayer next) {
            arrivingFrom = Optional.empty();
            place(next, SETTLED);
        }

        private void place(GatewayPayer next, String anonymousGroup) {
            synchronized (GatewayPlaces.this) {
                payer = next;
                if (!ended) {
                    connections.held.put(this, next.tier() == Tier.ANONYMOUS ? next.within(anonymousGroup) : next, 1);
                }
            }
        }

        /**
         * Holds memory for a request or an answer, instead of what was held before.
         *
         * @throws HttpProblem when the payer has its share
         */
        void holdBytes(long size) {
            synchronized (GatewayPlaces.this) {
                memory.held.remove(this);
                if (size > FREE_BYTES && !memory.take(this, size)) {
                    throw HttpProblem.busy("the requests and answers under way fill " + (MAX_BYTES >> 20)
                            + " MiB, and this client has its share of them");
                }
            }
        }

        /**
         * Holds the place of a stream until the connection ends.
         *
         * @throws HttpProblem when the payer has its share
         */
        void holdStream() {
            synchronized (GatewayPlaces.this) {
                List<Long> totals = streams.held.totalsOf(payer);
                if (totals.get(totals.size() - 1) >= maxStreamsEach || !streams.take(this, 1)) {
                    throw HttpProblem.busy("this client has its share of the " + streams.capacity
                            + " streams, which is at most " + maxStreamsEach);
                }
            }
        }

        private void end() {
            synchronized (GatewayPlaces.this) {
                ended = true;
                pools().forEach(pool -> pool.held.remove(this));
            }
        }
    }

    private final class Pool {
        final String resource;
        final long capacity;
        final PayerTree<Lease> held = new PayerTree<>();
        final Map<Tier, Long> displaced = new EnumMap<>(Tier.class);
        Optional<Long> lastFullAt = Optional.empty();

        Pool(String resource, long capacity) {
            this.resource = resource;
            this.capacity = capacity;
        }

        boolean take(Lease lease, long amount) {
            if (lease.ended) {
                return false;
            }
            while (held.total() + amount > capacity) {
                Optional<Lease> yielding = held.yieldingTo(lease.payer, amount);
                if (yielding.isEmpty()) {
                    lastFullAt = Optional.of(nanoTime.getAsLong());
                    return false;
                }
                displace(yielding.get());
            }
            held.put(lease, lease.payer, amount);
            return true;
        }

        void displace(Lease lease) {
            lastFullAt = Optional.of(nanoTime.getAsLong());
            displaced.merge(lease.payer.tier(), 1L, Long::sum);
            lease.end();
            lease.abort.run();
        }
    }

    private List<Pool> pools() {
        return List.of(connections, streams, memory);
    }

    synchronized List<String> warnings() {
        return pools().stream()
                .filter(pool -> pool.lastFullAt
                        .filter(at -> nanoTime.getAsLong() - at < WARNING_NANOS)
                        .isPresent())
                .map(pool -> String.format(
                        Locale.ROOT,
                        "All %,d %s of the gateway were in use in the last minute, so the clients that had most were"
                                + " cut off; the metric tallystick_gateway_places shows who uses them.",
                        pool.capacity,
                        pool.resource))
                .toList();
    }

    synchronized List<Series> metrics() {
        List<Series> all = new ArrayList<>();
        for (Pool pool : pools()) {
            all.add(series(
                    "capacity", "Places that the gateway has", Map.of("resource", pool.resource), pool.capacity));
        }
        for (Pool pool : pools()) {
            for (Tier tier : Tier.values()) {
                all.add(series("places", "Places in use", labels(pool, tier), pool.held.total(tier)));
            }
        }
        for (Pool pool : pools()) {
            for (Tier tier : Tier.values()) {
                long count = pool.displaced.getOrDefault(tier, 0L);
                all.add(series("displaced_total", "Connections closed to make room", labels(pool, tier), count));
            }
        }
        refusals.forEach((reason, counts) -> counts.forEach((tier, count) -> all.add(series(
                "refusals_total",
                "Requests refused at a limit",
                Map.of("reason", reason, "tier", tier.label()),
                count))));
        return all;
    }

    private static Map<String, String> labels(Pool pool, Tier tier) {
        return Map.of("resource", pool.resource, "tier", tier.label());
    }

    private static Series series(String name, String help, Map<String, String> labels, long value) {
        MetricType type = name.endsWith("_total") ? MetricType.COUNTER : MetricType.GAUGE;
        return new Series("tallystick_gateway_" + name, type, help, "", new TreeMap<>(labels), (double) value);
    }
}
