package org.tallystick.gateway.internal.shares;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.tallystick.api.Metrics.Series;
import org.tallystick.gateway.GatewayLimits;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.HttpStatus;
import org.tallystick.gateway.internal.shares.GatewayPayer.Tier;
import org.tallystick.internal.common.runtime.HeapBudget;

/**
 * Capacity accounting for a port's connections, streams and memory, each in a {@link GatewayResourcePool}. Each ledger is
 * guaranteed an equal share of a pool, each tier a third of that, and each group an equal part of its tier's share.
 *
 * <p>All capacity is held through a connection's {@link Lease}, which is released when the connection closes, so slots cannot
 * leak.
 *
 * <p>The payer of a new connection is unknown and may be a governor, so anonymous connections form two groups. A connection is
 * <i>arriving</i> while it may still authenticate, and <i>settled</i> afterwards. Arriving connections can take most of the
 * anonymous share, which gives a governor time to authenticate during a flood, even from the attacker's address.
 *
 * <p>Thread-safe; a lease is used on its connection's thread.
 */
public final class GatewayCapacity {
    /** Up to this size, a request or response is covered by its connection's slot. */
    public static final int FREE_BYTES = 16 << 10;

    private static final long MEMORY_BYTES = HeapBudget.GATEWAY.limit(32 << 20);
    private static final int CONNECTIONS_PER_STREAM = 2;
    /** One client gets at most a fifth of the streams, even while the others are free. */
    private static final int CLIENTS_TO_FILL_STREAMS = 5;

    private static final Set<HttpStatus> STATUSES_OF_LIMITS = Set.of(
            HttpStatus.REQUEST_TIMEOUT,
            HttpStatus.CONTENT_TOO_LARGE,
            HttpStatus.TOO_MANY_REQUESTS,
            HttpStatus.SERVICE_UNAVAILABLE);

    // The two groups of anonymous connections, and their relative weights.
    private static final String ARRIVING = "arriving";
    private static final String SETTLED = "settled";
    private static final int ARRIVING_PER_SETTLED = 4;

    private final long maxStreamsPerClient;

    // Guarded by this.
    private final GatewayResourcePool connections;
    private final GatewayResourcePool streams;
    private final GatewayResourcePool memory;
    private final Map<String, Map<Tier, Long>> rejectionsByReason = new TreeMap<>();

    public GatewayCapacity(GatewayLimits limits, LongSupplier nanoTime) {
        this.connections = new GatewayResourcePool("connections", limits.connections(), nanoTime);
        this.streams = new GatewayResourcePool("streams", limits.connections() / CONNECTIONS_PER_STREAM, nanoTime);
        this.memory = new GatewayResourcePool("bytes", MEMORY_BYTES, nanoTime);
        this.maxStreamsPerClient = Math.max(1, streams.capacity() / CLIENTS_TO_FILL_STREAMS);
    }

    /**
     * Allocates a slot to a new connection. This always succeeds, because the payer is unknown until the first request. The
     * caller must {@linkplain Lease#release release} the lease when the connection closes.
     *
     * @param abort closes the connection when its lease is evicted; called on any thread
     */
    public synchronized Lease open(GatewayPayer address, Runnable abort) {
        while (!connections.hasCapacityFor(1)) {
            connections.evict(connectionToEvict());
        }
        Lease lease = new Lease(address, abort);
        lease.arriveFrom(address);
        return lease;
    }

    /** Selects the oldest connection of the largest payer; arriving connections are spared until they exceed their proportion. */
    private Lease connectionToEvict() {
        PayerTree<Lease> held = connections.held();
        Lease largest = held.oldestOfLargest();
        long arriving = held.total(Tier.ANONYMOUS, ARRIVING);
        long settled = held.total(Tier.ANONYMOUS, SETTLED);
        boolean sparesArriving = largest.payer.isAnonymous() && arriving <= ARRIVING_PER_SETTLED * settled;
        return sparesArriving ? held.oldestOfLargest(Tier.ANONYMOUS, SETTLED) : largest;
    }

    /** Counts a rejection in the metrics, if a limit caused it. */
    public synchronized void countRejection(GatewayPayer payer, HttpProblem problem) {
        if (STATUSES_OF_LIMITS.contains(problem.status())) {
            rejectionsByReason
                    .computeIfAbsent(problem.reason(), reason -> new EnumMap<>(Tier.class))
                    .merge(payer.tier(), 1L, Long::sum);
        }
    }

    /** The resources held by one connection. Once released, it cannot acquire more. */
    public final class Lease {
        private final Runnable abort;
        private GatewayPayer payer;
        /** The address to charge unless the current request authenticates; empty once that is decided. */
        private Optional<GatewayPayer> arrivingFrom = Optional.empty();

        private GatewayPayer payerOfSlots; // in its group, if anonymous
        private int slots = 1;
        private boolean released;

        private Lease(GatewayPayer address, Runnable abort) {
            this.payer = address;
            this.abort = abort;
        }

        GatewayPayer payer() {
            return payer;
        }

        /**
         * Records the start of a request whose payer is not known yet. An anonymous connection counts as arriving again. An
         * authenticated connection keeps its slot until the request has been checked.
         */
        public void arriveFrom(GatewayPayer address) {
            arrivingFrom = Optional.of(address);
            if (payer.isAnonymous()) {
                assign(address, ARRIVING);
            }
        }

        /** Records a request's payer. An anonymous request still counts as arriving, so that it can get a prompt response. */
        public void admit(GatewayPayer next) {
            if (next.isAnonymous()) {
                arrivingFrom = Optional.of(next);
                assign(next, ARRIVING);
            } else {
                moveTo(next);
            }
        }

        /** Ends the grace period of a connection that is identified only by its address. */
        public void settle() {
            arrivingFrom.ifPresent(this::moveTo);
        }

        /** Reassigns the connection to a payer as its newest one; further usage is charged to that payer. */
        void moveTo(GatewayPayer next) {
            arrivingFrom = Optional.empty();
            assign(next, SETTLED);
        }

        private void assign(GatewayPayer next, String groupIfAnonymous) {
            synchronized (GatewayCapacity.this) {
                payer = next;
                payerOfSlots = next.isAnonymous() ? next.within(groupIfAnonymous) : next;
                if (!released) {
                    connections.held().put(this, payerOfSlots, slots);
                }
            }
        }

        /**
         * Counts this connection as several, one for each waiting part of a shared request, and evicts as {@link #open} does.
         * Returns false if this lease has been evicted.
         */
        public boolean holdSlots(int count) {
            synchronized (GatewayCapacity.this) {
                if (!released && count != slots) {
                    slots = count;
                    connections.held().put(this, payerOfSlots, slots);
                    while (!connections.hasCapacityFor(0)) {
                        connections.evict(connectionToEvict());
                    }
                }
                return !released;
            }
        }

        /**
         * Reserves memory for a request or response, replacing the previous reservation.
         *
         * @throws HttpProblem if the payer has exhausted its share
         */
        public void holdBytes(long size) {
            synchronized (GatewayCapacity.this) {
                releaseBytes();
                if (size > FREE_BYTES && !tryAcquire(memory, size)) {
                    throw HttpProblem.busy("in-flight requests and responses fill " + (MEMORY_BYTES >> 20)
                            + " MiB, and this client has exhausted its share");
                }
            }
        }

        /** Releases the reserved memory. */
        public void releaseBytes() {
            synchronized (GatewayCapacity.this) {
                memory.held().remove(this);
            }
        }

        /**
         * Reserves a stream slot until the connection closes.
         *
         * @throws HttpProblem if the payer has exhausted its share
         */
        public void holdStream() {
            synchronized (GatewayCapacity.this) {
                boolean isAtMaximum = streams.held().totalOfClient(payer) >= maxStreamsPerClient;
                if (isAtMaximum || !tryAcquire(streams, 1)) {
                    throw HttpProblem.busy("this client has exhausted its share of the " + streams.capacity()
                            + " streams, which is at most " + maxStreamsPerClient);
                }
            }
        }

        private boolean tryAcquire(GatewayResourcePool pool, long amount) {
            return !released && pool.tryAcquire(this, amount);
        }

        /** Releases all resources. Idempotent. */
        public void release() {
            synchronized (GatewayCapacity.this) {
                released = true;
                pools().forEach(pool -> pool.held().remove(this));
            }
        }

        /** Releases the lease immediately, and aborts its connection. */
        void revoke() {
            release();
            abort.run();
        }
    }

    private List<GatewayResourcePool> pools() {
        return List.of(connections, streams, memory);
    }

    /** One warning for each pool that was full in the last minute. */
    public synchronized List<String> warnings() {
        return pools().stream().flatMap(pool -> pool.warning().stream()).toList();
    }

    /** Returns capacity, usage, evictions and rejections, grouped by family as Prometheus requires. */
    public synchronized List<Series> metrics() {
        List<Series> all = new ArrayList<>();
        for (GatewayResourcePool pool : pools()) {
            all.add(Series.of(
                    "tallystick_gateway_capacity",
                    "Capacity of the gateway for connections, streams and bytes",
                    pool.capacity(),
                    "resource",
                    pool.resource()));
        }
        for (GatewayResourcePool pool : pools()) {
            for (Tier tier : Tier.values()) {
                long inUse = pool.held().total(tier);
                all.add(Series.of(
                        "tallystick_gateway_places",
                        "Capacity in use, by tier of client",
                        inUse,
                        "resource",
                        pool.resource(),
                        "tier",
                        tier.label()));
            }
        }
        for (GatewayResourcePool pool : pools()) {
            for (Tier tier : Tier.values()) {
                long displaced = pool.evicted(tier);
                all.add(Series.of(
                        "tallystick_gateway_displaced_total",
                        "Connections evicted to free capacity",
                        displaced,
                        "resource",
                        pool.resource(),
                        "tier",
                        tier.label()));
            }
        }
        rejectionsByReason.forEach((reason, countsByTier) -> {
            countsByTier.forEach((tier, count) -> {
                all.add(Series.of(
                        "tallystick_gateway_refusals_total",
                        "Requests rejected by a limit",
                        count,
                        "reason",
                        reason,
                        "tier",
                        tier.label()));
            });
        });
        return all;
    }

    /** Returns the usage of each ledger's authenticated readers on a shared port, where non-zero. */
    public synchronized List<Series> metricsByLedger() {
        List<Series> all = new ArrayList<>();
        for (GatewayResourcePool pool : pools()) {
            pool.held().totalsByLedger().forEach((ledger, inUse) -> {
                all.add(Series.of(
                        "tallystick_gateway_ledger_places",
                        "Capacity in use by the readers of a ledger on a shared port",
                        inUse,
                        "ledger",
                        ledger,
                        "resource",
                        pool.resource()));
            });
        }
        return all;
    }
}
