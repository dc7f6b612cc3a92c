package org.tallystick.gateway.internal.shares;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.tallystick.gateway.internal.shares.GatewayPayer.Tier;

/**
 * A pool of one gateway resource, with max-min fairness: any payer can use spare capacity, and when there is none, the payer
 * with the highest usage loses its oldest lease. Not thread-safe; guarded by {@link GatewayCapacity}.
 */
final class GatewayResourcePool {
    /** How long the health finding lasts after the pool was full. */
    private static final Duration WARNING_PERIOD = Duration.ofMinutes(1);

    private final String resource;
    private final long capacity;
    private final LongSupplier nanoTime;
    private final PayerTree<GatewayCapacity.Lease> held = new PayerTree<>();
    private final Map<Tier, Long> evictedByTier = new EnumMap<>(Tier.class);
    private Optional<Long> lastFullAtNanos = Optional.empty();

    /** @param resource the resource's name in the plural, for metrics and warnings */
    GatewayResourcePool(String resource, long capacity, LongSupplier nanoTime) {
        this.resource = resource;
        this.capacity = capacity;
        this.nanoTime = nanoTime;
    }

    String resource() {
        return resource;
    }

    long capacity() {
        return capacity;
    }

    /** The amount that each lease holds. */
    PayerTree<GatewayCapacity.Lease> held() {
        return held;
    }

    boolean hasCapacityFor(long amount) {
        return held.total() + amount <= capacity;
    }

    /**
     * Allocates an amount to a lease, evicting leases of larger payers if needed. Returns false if its payer has reached its
     * fair share.
     */
    boolean tryAcquire(GatewayCapacity.Lease lease, long amount) {
        while (!hasCapacityFor(amount)) {
            Optional<GatewayCapacity.Lease> yielding = held.evictionCandidate(lease.payer(), amount);
            if (yielding.isEmpty()) {
                recordFull();
                return false;
            }
            evict(yielding.get());
        }
        held.put(lease, lease.payer(), amount);
        return true;
    }

    /** Evicts a lease and its connection, to free capacity in this pool. */
    void evict(GatewayCapacity.Lease lease) {
        recordFull();
        evictedByTier.merge(lease.payer().tier(), 1L, Long::sum);
        lease.revoke();
    }

    private void recordFull() {
        lastFullAtNanos = Optional.of(nanoTime.getAsLong());
    }

    /** Returns the number of a tier's leases evicted since startup. */
    long evicted(Tier tier) {
        return evictedByTier.getOrDefault(tier, 0L);
    }

    /** Returns a health finding if the pool was full in the last minute. */
    Optional<String> warning() {
        if (lastFullAtNanos.isEmpty() || nanoTime.getAsLong() - lastFullAtNanos.get() >= WARNING_PERIOD.toNanos()) {
            return Optional.empty();
        }
        return Optional.of(String.format(
                Locale.ROOT,
                "All %,d %s of the gateway were in use in the last minute, so the clients with the highest"
                        + " usage were disconnected; the metric tallystick_gateway_places shows who uses them.",
                capacity,
                resource));
    }
}
