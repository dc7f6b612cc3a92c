package org.tallystick.gateway.internal.shares;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.tallystick.api.Metrics.MetricType;
import org.tallystick.api.Metrics.Series;
import org.tallystick.gateway.GatewayLimits;
import org.tallystick.gateway.internal.reply.HttpProblem;
import org.tallystick.gateway.internal.reply.HttpStatus;
import org.tallystick.gateway.internal.shares.GatewayPayer.Tier;

/**
 * The connections, streams and memory of a port, each in a {@link PlacePool}. Each ledger can always get an equal part
 * of a pool, each tier a third of that, and each group an equal part of its tier's share.
 *
 * <p>All room is held through the {@link Lease} of a connection, and a lease ends when its connection closes. So no path can
 * lose a place.
 *
 * <p>The payer of a new connection is not known yet; it may be a governor. So anonymous connections form two groups. A
 * connection is <i>arriving</i> while it may still sign in, and <i>settled</i> afterwards. Arriving connections can take most
 * of the anonymous share, which gives a governor time to sign in during a flood, even from the address of the attacker.
 *
 * <p>Thread-safe; a lease is used on the thread of its connection.
 */
public final class GatewayPlaces {
    /** Up to this size a request or an answer is covered by the place of its connection. */
    public static final int FREE_BYTES = 16 << 10;

    private static final int MEMORY_MIB = 32;
    private static final long MEMORY_BYTES = MEMORY_MIB << 20;
    private static final int CONNECTIONS_PER_STREAM = 2;
    /** One client gets at most a fifth of the streams, even while the others are free. */
    private static final int CLIENTS_TO_FILL_STREAMS = 5;

    private static final Set<HttpStatus> STATUSES_OF_LIMITS = Set.of(
            HttpStatus.REQUEST_TIMEOUT,
            HttpStatus.CONTENT_TOO_LARGE,
            HttpStatus.TOO_MANY_REQUESTS,
            HttpStatus.SERVICE_UNAVAILABLE);

    // The two groups of anonymous connections, and the proportion in which they share.
    private static final String ARRIVING = "arriving";
    private static final String SETTLED = "settled";
    private static final int ARRIVING_PER_SETTLED = 4;

    private final long maxStreamsPerClient;

    // Guarded by this.
    private final PlacePool connections;
    private final PlacePool streams;
    private final PlacePool memory;
    private final Map<String, Map<Tier, Long>> refusalsByReason = new TreeMap<>();

    public GatewayPlaces(GatewayLimits limits, LongSupplier nanoTime) {
        this.connections = new PlacePool("connections", limits.connections(), nanoTime);
        this.streams = new PlacePool("streams", limits.connections() / CONNECTIONS_PER_STREAM, nanoTime);
        this.memory = new PlacePool("bytes", MEMORY_BYTES, nanoTime);
        this.maxStreamsPerClient = Math.max(1, streams.capacity() / CLIENTS_TO_FILL_STREAMS);
    }

    /**
     * Gives a new connection its place. It always gets one, because its payer is not known before it has sent a request. The
     * caller must {@linkplain Lease#end end} the lease when the connection closes.
     *
     * @param abort closes the connection when its lease has been displaced; called on any thread
     */
    public synchronized Lease open(GatewayPayer address, Runnable abort) {
        while (!connections.hasRoomFor(1)) {
            connections.displace(yieldingToNewConnection());
        }
        Lease lease = new Lease(address, abort);
        lease.arriveFrom(address);
        return lease;
    }

    /** The oldest connection of the largest payer; but arriving ones are spared until they exceed their proportion. */
    private Lease yieldingToNewConnection() {
        PayerTree<Lease> held = connections.held();
        Lease largest = held.oldestOfLargest();
        long arriving = held.total(Tier.ANONYMOUS, ARRIVING);
        long settled = held.total(Tier.ANONYMOUS, SETTLED);
        boolean sparesArriving = largest.payer.isAnonymous() && arriving <= ARRIVING_PER_SETTLED * settled;
        return sparesArriving ? held.oldestOfLargest(Tier.ANONYMOUS, SETTLED) : largest;
    }

    /** Counts a problem for the metrics, if a limit caused it. */
    public synchronized void countRefusal(GatewayPayer payer, HttpProblem problem) {
        if (STATUSES_OF_LIMITS.contains(problem.status())) {
            refusalsByReason
                    .computeIfAbsent(problem.reason(), reason -> new EnumMap<>(Tier.class))
                    .merge(payer.tier(), 1L, Long::sum);
        }
    }

    /** What one connection holds. After its end it can take nothing. */
    public final class Lease {
        private final Runnable abort;
        private GatewayPayer payer;
        /** The address that pays unless the present request shows a better payer; empty once that is decided. */
        private Optional<GatewayPayer> arrivingFrom = Optional.empty();

        private boolean ended;

        private Lease(GatewayPayer address, Runnable abort) {
            this.payer = address;
            this.abort = abort;
        }

        GatewayPayer payer() {
            return payer;
        }

        /**
         * Notes that a request has begun whose payer is not known yet. An anonymous connection counts as arriving again. A
         * connection that has signed in keeps its place until the request has been judged.
         */
        public void arriveFrom(GatewayPayer address) {
            arrivingFrom = Optional.of(address);
            if (payer.isAnonymous()) {
                place(address, ARRIVING);
            }
        }

        /** Notes who pays for a request. An anonymous one still counts as arriving, so that it can get a prompt answer. */
        public void admit(GatewayPayer next) {
            if (next.isAnonymous()) {
                arrivingFrom = Optional.of(next);
                place(next, ARRIVING);
            } else {
                moveTo(next);
            }
        }

        /** Ends the arrival of a connection that has shown no better payer than its address. */
        public void settle() {
            arrivingFrom.ifPresent(this::moveTo);
        }

        /** Makes the connection the newest of a payer, who also pays for what it takes from now on. */
        void moveTo(GatewayPayer next) {
            arrivingFrom = Optional.empty();
            place(next, SETTLED);
        }

        private void place(GatewayPayer next, String groupIfAnonymous) {
            synchronized (GatewayPlaces.this) {
                payer = next;
                if (!ended) {
                    GatewayPayer grouped = next.isAnonymous() ? next.within(groupIfAnonymous) : next;
                    connections.held().put(this, grouped, 1);
                }
            }
        }

        /**
         * Holds memory for a request or an answer, instead of what was held before.
         *
         * @throws HttpProblem when the payer has its share
         */
        public void holdBytes(long size) {
            synchronized (GatewayPlaces.this) {
                releaseBytes();
                if (size > FREE_BYTES && !tryToTake(memory, size)) {
                    throw HttpProblem.busy("the requests and answers under way fill " + MEMORY_MIB
                            + " MiB, and this client has its share of them");
                }
            }
        }

        /** Gives back the memory that it holds. */
        public void releaseBytes() {
            synchronized (GatewayPlaces.this) {
                memory.held().remove(this);
            }
        }

        /**
         * Holds the place of a stream until the connection ends.
         *
         * @throws HttpProblem when the payer has its share
         */
        public void holdStream() {
            synchronized (GatewayPlaces.this) {
                boolean isAtMaximum = streams.held().totalOfClient(payer) >= maxStreamsPerClient;
                if (isAtMaximum || !tryToTake(streams, 1)) {
                    throw HttpProblem.busy("this client has its share of the " + streams.capacity()
                            + " streams, which is at most " + maxStreamsPerClient);
                }
            }
        }

        private boolean tryToTake(PlacePool pool, long amount) {
            return !ended && pool.tryToTake(this, amount);
        }

        /** Gives back all that it holds. Idempotent. */
        public void end() {
            synchronized (GatewayPlaces.this) {
                ended = true;
                pools().forEach(pool -> pool.held().remove(this));
            }
        }

        /** Ends the lease at once, and has its connection closed. */
        void revoke() {
            end();
            abort.run();
        }
    }

    private List<PlacePool> pools() {
        return List.of(connections, streams, memory);
    }

    /** One warning for each pool that was full in the last minute. */
    public synchronized List<String> warnings() {
        return pools().stream().flatMap(pool -> pool.warning().stream()).toList();
    }

    /** Capacity, use, displacements and refusals. The series of a family stand together, as Prometheus needs. */
    public synchronized List<Series> metrics() {
        List<Series> all = new ArrayList<>();
        for (PlacePool pool : pools()) {
            Map<String, String> labels = Map.of("resource", pool.resource());
            all.add(series("capacity", "Places that the gateway has", labels, pool.capacity()));
        }
        for (PlacePool pool : pools()) {
            for (Tier tier : Tier.values()) {
                long inUse = pool.held().total(tier);
                all.add(series("places", "Places in use", labels(pool, tier), inUse));
            }
        }
        for (PlacePool pool : pools()) {
            for (Tier tier : Tier.values()) {
                long displaced = pool.displaced(tier);
                all.add(series("displaced_total", "Connections closed to make room", labels(pool, tier), displaced));
            }
        }
        refusalsByReason.forEach((reason, countsByTier) -> {
            countsByTier.forEach((tier, count) -> {
                Map<String, String> labels = Map.of("reason", reason, "tier", tier.label());
                all.add(series("refusals_total", "Requests refused at a limit", labels, count));
            });
        });
        return all;
    }

    /** What the signed-in readers of each ledger on a shared port hold, if they hold any. */
    public synchronized List<Series> metricsByLedger() {
        List<Series> all = new ArrayList<>();
        for (PlacePool pool : pools()) {
            pool.held().totalsByLedger().forEach((ledger, inUse) -> {
                Map<String, String> labels = Map.of("resource", pool.resource(), "ledger", ledger);
                all.add(series("ledger_places", "Places in use by the readers of a ledger", labels, inUse));
            });
        }
        return all;
    }

    private static Map<String, String> labels(PlacePool pool, Tier tier) {
        return Map.of("resource", pool.resource(), "tier", tier.label());
    }

    private static Series series(String name, String help, Map<String, String> labels, long value) {
        MetricType type = name.endsWith("_total") ? MetricType.COUNTER : MetricType.GAUGE;
        return new Series("tallystick_gateway_" + name, type, help, "", new TreeMap<>(labels), (double) value);
    }
}
