package org.tallystick.gateway.internal.shares;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.tallystick.gateway.internal.reply.HttpProblem;
import org.tallystick.gateway.internal.shares.GatewayPayer.Tier;
import org.tallystick.model.Hash;

/**
 * Divides among the payers what deposits take beyond their request: memory until the holders have answered, and room on the
 * holders' disks until a final call names them or they lapse. Neither ends when the client hangs up. Thread-safe.
 *
 * <p>Each tier has its own room. The three together stay below the node's limit for unnamed deposits, so the host's own always
 * fit. Within a tier a group gets no more than is still free, and each narrower level half of that again. So no payer can take
 * the last of it from the others.
 *
 * <p>A deposit stays for years once a contract has accepted a call that names it, and a contract may accept any number.
 * So a client and its widest group also have an allowance for all that they store, which comes back evenly within a day. A client
 * gets no more than its group has left, so a few cannot use up that of their neighbours.
 */
public final class DepositShares {
    private static final long MEMORY_OF_TIER = 24L << 20;
    private static final long DISK_OF_TIER = 256L << 20;

    /** A smaller deposit counts as this much, which bounds their number: in memory 384 for a tier, and on disk 1,024; 4,096 a day for a client. */
    private static final long MIN_MEMORY = 64L << 10;

    private static final long MIN_DISK = 256L << 10;

    private static final long BYTES_A_DAY_OF_CLIENT = 1L << 30;
    private static final long BYTES_A_DAY_OF_GROUP = 4L << 30;
    private static final long DAY_MILLIS = 24 * 3_600_000;

    /** How long a holder keeps a deposit that no final call names. */
    private static final long LAPSE_MILLIS = 3_600_000;

    private final Predicate<Hash> isUnnamed;
    private final LongSupplier millis;
    private final Map<Tier, CacheShares.CacheShare> ofPort;
    private final Set<Held> underWay = new HashSet<>(); // guarded by this, as the next
    private final Set<Held> onDisk = new HashSet<>();

    private final DailyAllowances clients = new DailyAllowances(BYTES_A_DAY_OF_CLIENT);
    private final DailyAllowances groups = new DailyAllowances(BYTES_A_DAY_OF_GROUP);

    /** Bytes a day for each of some names. Guarded by the shares. */
    private static final class DailyAllowances {
        private final long bytesADay;
        /** When each name has its whole allowance again; only those that have not. */
        private final Map<String, Long> refilledAt = new HashMap<>();

        DailyAllowances(long bytesADay) {
            this.bytesADay = bytesADay;
        }

        long used(String name, long now) {
            refilledAt.values().removeIf(time -> time <= now);
            return (refilledAt.getOrDefault(name, now) - now) * bytesADay / DAY_MILLIS;
        }

        void use(String name, long bytes, long now) {
            long before = Math.max(now, refilledAt.getOrDefault(name, now));
            refilledAt.put(name, before + bytes * DAY_MILLIS / bytesADay);
        }
    }

    /** What one deposit holds. */
    public final class Held {
        private final GatewayPayer payer;
        private final long bytes;
        private Optional<Hash> commitment = Optional.empty();
        private long lapsesAt =
                Long.MAX_VALUE; // earlier only if it has failed, so that this node has no copy to ask about

        private Held(GatewayPayer payer, long bytes) {
            this.payer = payer;
            this.bytes = bytes;
        }

        /** The deposit has failed, but other holders keep it at this node's cost. So its room on disk stays taken until it lapses. */
        public void finishLeavingCopies() {
            synchronized (DepositShares.this) {
                finish(Optional.empty());
                lapsesAt = millis.getAsLong() + LAPSE_MILLIS;
                onDisk.add(this);
            }
        }

        /** @param stored the commitment, or empty if the deposit has failed */
        public void finish(Optional<Hash> stored) {
            synchronized (DepositShares.this) {
                underWay.remove(this);
                ofPort.get(payer.tier()).tryToResize(bytesUnderWay(payer.tier()));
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
     * Makes shares of which nothing is taken.
     *
     * @param isUnnamed whether the node still has a deposit that no final call names; must not block
     * @param millis the time
     */
    public DepositShares(Predicate<Hash> isUnnamed, LongSupplier millis, CacheShares caches) {
        this.ofPort = caches.newSharesByTier(CacheShares.CacheKind.BODIES);
        this.millis = millis;
        this.isUnnamed = isUnnamed;
    }

    /**
     * Takes room for a deposit. The caller must {@linkplain Held#finish finish} it.
     *
     * @throws HttpProblem when the payer has its share
     */
    public synchronized Held take(GatewayPayer payer, long bytes) {
        long now = millis.getAsLong();
        onDisk.removeIf(held -> held.lapsesAt <= now
                || held.commitment.filter(isUnnamed.negate()).isPresent());
        Held wanted = new Held(payer, bytes);
        long ofClient = clients.used(payer.client(), now) + Math.max(bytes, MIN_DISK);
        if (ofClient > BYTES_A_DAY_OF_CLIENT) {
            throw HttpProblem.busy("this client has deposited its 1 GiB for a day");
        } else if (ofClient > BYTES_A_DAY_OF_GROUP - groups.used(payer.widestGroup(), now)) {
            throw HttpProblem.busy("this client has its share of the 4 GiB a day of its organisation or network");
        } else if (!fits(wanted, underWay, MEMORY_OF_TIER, MIN_MEMORY)) {
            throw HttpProblem.busy("this client has its share of the deposits under way");
        } else if (!fits(wanted, onDisk, DISK_OF_TIER, MIN_DISK)) {
            throw HttpProblem.busy("this client has its share of the deposits that no final call names."
                    + " Make those calls, or wait an hour");
        } else if (!ofPort.get(payer.tier()).tryToResize(bytesUnderWay(payer.tier()) + bytes)) {
            throw HttpProblem.busy("this ledger has its share of the port's memory for deposits");
        }
        underWay.add(wanted);
        onDisk.add(wanted);
        return wanted;
    }

    private long bytesUnderWay(Tier tier) {
        return underWay.stream()
                .filter(held -> held.payer.tier() == tier)
                .mapToLong(held -> held.bytes)
                .sum();
    }

    private static boolean fits(Held wanted, Set<Held> taken, long capacity, long minBytes) {
        List<String> path = wanted.payer.path();
        long free = capacity;
        long[] usedAtLevel = new long[path.size()];
        for (Held held : taken) {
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
