package org.tallystick.gateway.internal.shares;

import java.time.Duration;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.shares.GatewayPayer.Tier;
import org.tallystick.model.Hash;
import org.tallystick.support.CapacityPool;
import org.tallystick.support.internal.KeyedRateLimiter;
import org.tallystick.support.internal.RateLimit;

/**
 * Per-payer quotas for the resources that deposits use beyond their request: memory until the custodians respond, and custodian
 * disk space until a finalised call references the deposit or it expires. Disconnecting releases neither. Thread-safe.
 *
 * <p>Each tier has its own capacity. The three together stay below the node's limit for unreferenced deposits, so the host's
 * own deposits always fit. Within a tier, a group gets no more than remains free, and each narrower level half of that again,
 * so no payer can exhaust it.
 *
 * <p>Once a contract accepts a call that references a deposit, it is stored for years, and a contract may accept any number. A
 * client and its widest group therefore also have a token bucket for all stored bytes, which refills evenly over a day. A
 * client gets no more than its group has left, so a few clients cannot exhaust the group's allowance.
 */
public final class GatewayDepositQuotas {
    private static final long MEMORY_PER_TIER = 24L << 20;
    private static final long DISK_PER_TIER = 256L << 20;

    /**
     * The minimum charge per deposit, which bounds their number: per tier 384 in memory and 1,024 on disk; 4,096 per day per
     * client.
     */
    private static final long MIN_MEMORY = 64L << 10;

    private static final long MIN_DISK = 256L << 10;

    private static final long CLIENT_BYTES_PER_DAY = 1L << 30;
    private static final long GROUP_BYTES_PER_DAY = 4L << 30;
    private static final Duration DAY = Duration.ofDays(1);

    /** How long a custodian stores a deposit that no finalised call references. */
    private static final long EXPIRY_MILLIS = 3_600_000;

    private final Predicate<Hash> isUnreferenced;
    private final LongSupplier millis;
    private final Map<Tier, CacheShares.CacheShare> portShares;
    // Guarded by this.
    private final TierPools inFlight = new TierPools(MEMORY_PER_TIER, MIN_MEMORY);
    private final TierPools onDisk = new TierPools(DISK_PER_TIER, MIN_DISK);
    private final KeyedRateLimiter<String> clients = new KeyedRateLimiter<>(RateLimit.of(CLIENT_BYTES_PER_DAY, DAY));
    private final KeyedRateLimiter<String> groups = new KeyedRateLimiter<>(RateLimit.of(GROUP_BYTES_PER_DAY, DAY));

    /** The reservations of one resource, with a pool for each tier. */
    private static final class TierPools {
        private final long minBytes;
        private final Map<Tier, CapacityPool<String>> pools = new EnumMap<>(Tier.class);
        private final Set<Reservation> reservations = new HashSet<>();

        TierPools(long bytesPerTier, long minBytes) {
            this.minBytes = minBytes;
            for (Tier tier : Tier.values()) {
                pools.put(tier, CapacityPool.shared(bytesPerTier));
            }
        }

        boolean fits(Reservation wanted) {
            CapacityPool<String> pool = pools.get(wanted.payer.tier());
            List<String> path = wanted.payer.path();
            long left = pool.free() - chargeOf(wanted);
            return IntStream.range(0, path.size()).allMatch(level -> pool.heldBy(path.get(level)) <= left >> level);
        }

        void add(Reservation held) {
            if (reservations.add(held)) {
                pools.get(held.payer.tier()).acquireForPath(held.payer.path(), chargeOf(held));
            }
        }

        void remove(Reservation held) {
            if (reservations.remove(held)) {
                pools.get(held.payer.tier()).releaseForPath(held.payer.path(), chargeOf(held));
            }
        }

        void removeIf(Predicate<Reservation> hasEnded) {
            reservations.stream().filter(hasEnded).toList().forEach(this::remove);
        }

        private long chargeOf(Reservation reservation) {
            return Math.max(reservation.bytes, minBytes);
        }
    }

    /** The capacity reserved for one deposit. */
    public final class Reservation {
        private final GatewayPayer payer;
        private final long bytes;
        private Optional<Hash> commitment = Optional.empty();
        private long expiresAt =
                Long.MAX_VALUE; // earlier only if the deposit failed, so that this node has no copy to check

        private Reservation(GatewayPayer payer, long bytes) {
            this.payer = payer;
            this.bytes = bytes;
        }

        /**
         * Finishes a failed deposit that other custodians still store at this node's expense. Its disk space stays reserved
         * until it expires.
         */
        public void finishLeavingCopies() {
            synchronized (GatewayDepositQuotas.this) {
                finish(Optional.empty());
                expiresAt = millis.getAsLong() + EXPIRY_MILLIS;
                onDisk.add(this);
            }
        }

        /** @param stored the commitment, or empty if the deposit has failed */
        public void finish(Optional<Hash> stored) {
            synchronized (GatewayDepositQuotas.this) {
                inFlight.remove(this);
                portShares.get(payer.tier()).tryResize(bytesInFlight(payer.tier()));
                commitment = stored;
                if (stored.isEmpty()) {
                    onDisk.remove(this);
                } else {
                    long nowNanos = TimeUnit.MILLISECONDS.toNanos(millis.getAsLong());
                    clients.acquire(payer.client(), Math.max(bytes, MIN_DISK), nowNanos);
                    groups.acquire(payer.widestGroup(), Math.max(bytes, MIN_DISK), nowNanos);
                }
            }
        }
    }

    /**
     * Creates unused quotas.
     *
     * @param isUnreferenced whether the node still stores a deposit that no finalised call references; must not block
     * @param millis a monotonic clock
     */
    public GatewayDepositQuotas(Predicate<Hash> isUnreferenced, LongSupplier millis, CacheShares caches) {
        this.portShares = caches.newSharesByTier(CacheShares.CacheKind.BODIES);
        this.millis = millis;
        this.isUnreferenced = isUnreferenced;
    }

    /**
     * Reserves capacity for a deposit. The caller must {@linkplain Reservation#finish finish} the reservation.
     *
     * @throws HttpProblem if the payer's quota is exhausted
     */
    public synchronized Reservation reserve(GatewayPayer payer, long bytes) {
        long now = millis.getAsLong();
        onDisk.removeIf(held -> held.expiresAt <= now
                || held.commitment.filter(isUnreferenced.negate()).isPresent());
        Reservation wanted = new Reservation(payer, bytes);
        long nowNanos = TimeUnit.MILLISECONDS.toNanos(now);
        long ofClient = clients.used(payer.client(), nowNanos) + Math.max(bytes, MIN_DISK);
        if (ofClient > CLIENT_BYTES_PER_DAY) {
            throw HttpProblem.busy("this client has exhausted its deposit quota of 1 GiB per day");
        } else if (ofClient > GROUP_BYTES_PER_DAY - groups.used(payer.widestGroup(), nowNanos)) {
            throw HttpProblem.busy(
                    "this client has exhausted its share of the 4 GiB per day of its organisation or network");
        } else if (!inFlight.fits(wanted)) {
            throw HttpProblem.busy("this client has exhausted its share of the deposits in flight");
        } else if (!onDisk.fits(wanted)) {
            throw HttpProblem.busy(
                    "this client has exhausted its share of the deposits that no final call references. Submit"
                            + " those calls, or wait an hour");
        } else if (!portShares.get(payer.tier()).tryResize(bytesInFlight(payer.tier()) + bytes)) {
            throw HttpProblem.busy("this ledger has exhausted its share of the port's memory for deposits");
        }
        inFlight.add(wanted);
        onDisk.add(wanted);
        return wanted;
    }

    private long bytesInFlight(Tier tier) {
        return inFlight.reservations.stream()
                .filter(held -> held.payer.tier() == tier)
                .mapToLong(held -> held.bytes)
                .sum();
    }
}
