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
 * So a client also has an allowance for all that it stores, which comes back evenly within a day.
 */
public final class DepositShares {
    private static final long MEMORY_OF_TIER = 24L << 20;
    private static final long DISK_OF_TIER = 256L << 20;

    /** A smaller deposit counts as this much, which bounds their number: in memory 384 for a tier, and on disk 1,024; 4,096 a day for a client. */
    private static final long MIN_MEMORY = 64L << 10;

    private static final long MIN_DISK = 256L << 10;

    private static final long BYTES_A_DAY = 1L << 30;
    private static final long DAY_MILLIS = 24 * 3_600_000;

    private final Predicate<Hash> isUnnamed;
    private final LongSupplier millis;
    private final Set<Held> underWay = new HashSet<>(); // guarded by this, as the next
    private final Set<Held> onDisk = new HashSet<>();

    /** When each client has its whole allowance again; only those that have not. */
    private final Map<String, Long> refilledAt = new HashMap<>();

    /** What one deposit holds. */
    public final class Held {
        private final GatewayPayer payer;
        private final long bytes;
        private Optional<Hash> commitment = Optional.empty();

        private Held(GatewayPayer payer, long bytes) {
            this.payer = payer;
            this.bytes = bytes;
        }

        /** @param stored the commitment, or empty if the deposit has failed */
        public void finish(Optional<Hash> stored) {
            synchronized (DepositShares.this) {
                underWay.remove(this);
                commitment = stored;
                if (stored.isEmpty()) {
                    onDisk.remove(this);
                } else {
                    refilledAt.put(payer.client(), refilledAfter(this, millis.getAsLong()));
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
    public DepositShares(Predicate<Hash> isUnnamed, LongSupplier millis) {
        this.millis = millis;
        this.isUnnamed = isUnnamed;
    }

    /**
     * Takes room for a deposit. The caller must {@linkplain Held#finish finish} it.
     *
     * @throws HttpProblem when the payer has its share
     */
    public synchronized Held take(GatewayPayer payer, long bytes) {
        onDisk.removeIf(held -> held.commitment.filter(isUnnamed.negate()).isPresent());
        long now = millis.getAsLong();
        refilledAt.values().removeIf(time -> time <= now);
        Held wanted = new Held(payer, bytes);
        if (refilledAfter(wanted, now) - now > DAY_MILLIS) {
            throw HttpProblem.busy("this client has deposited its 1 GiB for a day");
        } else if (!fits(wanted, underWay, MEMORY_OF_TIER, MIN_MEMORY)) {
            throw HttpProblem.busy("this client has its share of the deposits under way");
        } else if (!fits(wanted, onDisk, DISK_OF_TIER, MIN_DISK)) {
            throw HttpProblem.busy("this client has its share of the deposits that no final call names."
                    + " Make those calls, or wait an hour");
        }
        underWay.add(wanted);
        onDisk.add(wanted);
        return wanted;
    }

    private long refilledAfter(Held deposit, long now) {
        long before = Math.max(now, refilledAt.getOrDefault(deposit.payer.client(), now));
        return before + Math.max(deposit.bytes, MIN_DISK) * DAY_MILLIS / BYTES_A_DAY;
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
