package org.tallystick.gateway.internal.shares;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.shares.GatewayPayer.Tier;
import org.tallystick.model.Hash;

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
    private static final long DAY_MILLIS = 24 * 3_600_000;

    /** How long a custodian stores a deposit that no finalised call references. */
    private static final long EXPIRY_MILLIS = 3_600_000;

    private final Predicate<Hash> isUnreferenced;
    private final LongSupplier millis;
    private final Map<Tier, CacheShares.CacheShare> portShares;
    private final Set<Reservation> inFlight = new HashSet<>(); // guarded by this, like the next field
    private final Set<Reservation> onDisk = new HashSet<>();

    private final DailyAllowances clients = new DailyAllowances(CLIENT_BYTES_PER_DAY);
    private final DailyAllowances groups = new DailyAllowances(GROUP_BYTES_PER_DAY);

    /** Token buckets of bytes per day, by name. Guarded by the enclosing instance. */
    private static final class DailyAllowances {
        private final long bytesPerDay;
        /** When each bucket will be full again; full buckets are omitted. */
        private final Map<String, Long> refilledAt = new HashMap<>();

        DailyAllowances(long bytesPerDay) {
            this.bytesPerDay = bytesPerDay;
        }

        long used(String name, long now) {
            refilledAt.values().removeIf(time -> time <= now);
            return (refilledAt.getOrDefault(name, now) - now) * bytesPerDay / DAY_MILLIS;
        }

        void use(String name, long bytes, long now) {
            long before = Math.max(now, refilledAt.getOrDefault(name, now));
            refilledAt.put(name, before + bytes * DAY_MILLIS / bytesPerDay);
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
                    long now = millis.getAsLong();
                    clients.use(payer.client(), Math.max(bytes, MIN_DISK), now);
                    groups.use(payer.widestGroup(), Math.max(bytes, MIN_DISK), now);
                }
            }
        }
    }

    /**
     * Creates unused quotas.
     *
     * @param isUnreferenced whether the node still stores a deposit that no finalised call references; must not block
     * @param millis the clock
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
        long ofClient = clients.used(payer.client(), now) + Math.max(bytes, MIN_DISK);
        if (ofClient > CLIENT_BYTES_PER_DAY) {
            throw HttpProblem.busy("this client has exhausted its deposit quota of 1 GiB per day");
        } else if (ofClient > GROUP_BYTES_PER_DAY - groups.used(payer.widestGroup(), now)) {
            throw HttpProblem.busy(
                    "this client has exhausted its share of the 4 GiB per day of its organisation or network");
        } else if (!fits(wanted, inFlight, MEMORY_PER_TIER, MIN_MEMORY)) {
            throw HttpProblem.busy("this client has exhausted its share of the deposits in flight");
        } else if (!fits(wanted, onDisk, DISK_PER_TIER, MIN_DISK)) {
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
        return inFlight.stream()
                .filter(held -> held.payer.tier() == tier)
                .mapToLong(held -> held.bytes)
                .sum();
    }

    private static boolean fits(Reservation wanted, Set<Reservation> taken, long capacity, long minBytes) {
        List<String> path = wanted.payer.path();
        long free = capacity;
        long[] usedAtLevel = new long[path.size()];
        for (Reservation held : taken) {
            if (held.payer.tier() == wanted.payer.tier()) {
                long bytes = Math.max(held.bytes, minBytes);
                free -= bytes;
                for (int level = 0; level < path.size(); level++) {
                    if (held.payer.path().get(level).equals(path.get(level))) {
                        usedAtLevel[level] += bytes;
                    }
                }
            }
        }
        long left = free - Math.max(wanted.bytes, minBytes);
        for (int level = 0; level < path.size(); level++) {
            if (usedAtLevel[level] > left >> level) {
                return false;
            }
        }
        return true;
    }
}
