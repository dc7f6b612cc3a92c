package org.tallystick.gateway.internal.shares;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.tallystick.gateway.internal.shares.GatewayPayer.Tier;

/**
 * One resource of a gateway, shared by max-min fairness: free room goes to any payer, and when there is none, the payer that
 * has most loses its oldest lease. Not thread-safe; {@link GatewayPlaces} guards it.
 */
final class PlacePool {
    /** How long health warns after the pool was full. */
    private static final Duration WARNING_PERIOD = Duration.ofMinutes(1);

    private final String resource;
    private final long capacity;
    private final LongSupplier nanoTime;
    private final PayerTree<GatewayPlaces.Lease> held = new PayerTree<>();
    private final Map<Tier, Long> displacedByTier = new EnumMap<>(Tier.class);
    private Optional<Long> lastFullAtNanos = Optional.empty();

    /** @param resource the plural of what is counted, for metrics and warnings */
    PlacePool(String resource, long capacity, LongSupplier nanoTime) {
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
    PayerTree<GatewayPlaces.Lease> held() {
        return held;
    }

    boolean hasRoomFor(long amount) {
        return held.total() + amount <= capacity;
    }

    /** Gives a lease an amount, and displaces leases of larger payers for it. Returns false if its payer has its share. */
    boolean tryToTake(GatewayPlaces.Lease lease, long amount) {
        while (!hasRoomFor(amount)) {
            Optional<GatewayPlaces.Lease> yielding = held.yieldingTo(lease.payer(), amount);
            if (yielding.isEmpty()) {
                noteFull();
                return false;
            }
            displace(yielding.get());
        }
        held.put(lease, lease.payer(), amount);
        return true;
    }

    /** Ends a lease, and with it its connection, to make room in this pool. */
    void displace(GatewayPlaces.Lease lease) {
        noteFull();
        displacedByTier.merge(lease.payer().tier(), 1L, Long::sum);
        lease.revoke();
    }

    private void noteFull() {
        lastFullAtNanos = Optional.of(nanoTime.getAsLong());
    }

    /** The number of leases of a tier that have been displaced since the start. */
    long displaced(Tier tier) {
        return displacedByTier.getOrDefault(tier, 0L);
    }

    /** A warning for health, if the pool was full in the last minute. */
    Optional<String> warning() {
        if (lastFullAtNanos.isEmpty() || nanoTime.getAsLong() - lastFullAtNanos.get() >= WARNING_PERIOD.toNanos()) {
            return Optional.empty();
        }
        return Optional.of(String.format(
                Locale.ROOT,
                "All %,d %s of the gateway were in use in the last minute, so the clients that had most were"
                        + " cut off; the metric tallystick_gateway_places shows who uses them.",
                capacity,
                resource));
    }
}
