package org.tallystick.support.internal;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A {@link RateLimiter} for each key, such as a peer or an organisation. Not thread-safe.
 *
 * <p>Buckets that have refilled are dropped as new keys arrive, which changes no decision. Memory is therefore proportional to
 * the peak number of keys that are refilling at once. Only a limiter with a maximum number of keys drops other buckets.
 *
 * @param <K> the key; {@link Comparable} if a client can choose it, to resist hash flooding
 */
public final class KeyedRateLimiter<K> {
    /** So many buckets are kept even if they are full, so that keys within their limit cause no allocation. */
    static final int RETAINED_KEYS = 256;

    private final RateLimit limit;
    private final int maxKeys;
    private final Map<K, RateLimiter> buckets = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);
    private long sweepAtSize = 2L * RETAINED_KEYS;

    /** Creates a limiter that keeps every bucket until it has refilled. */
    public KeyedRateLimiter(RateLimit limit) {
        this(limit, Integer.MAX_VALUE);
    }

    /**
     * Creates a limiter for up to {@code maxKeys} keys. At that number it drops the least recently used bucket, whose key then
     * starts again with a full one, so do not use it for a quota. Every call with a key counts as a use, even a rejected one.
     *
     * @throws IllegalArgumentException if {@code maxKeys} is not positive
     */
    public KeyedRateLimiter(RateLimit limit, int maxKeys) {
        if (maxKeys <= 0) {
            throw new IllegalArgumentException("the maximum number of keys must be positive, not " + maxKeys);
        }
        this.limit = limit;
        this.maxKeys = maxKeys;
    }

    /** See {@link RateLimiter#tryAcquire}. */
    public boolean tryAcquire(K key, long tokens, long nowNanos) {
        return bucketOf(key, nowNanos).tryAcquire(tokens, nowNanos);
    }

    /** See {@link RateLimiter#acquire}. */
    public long acquire(K key, long tokens, long nowNanos) {
        return bucketOf(key, nowNanos).acquire(tokens, nowNanos);
    }

    /** See {@link RateLimiter#used}. An unknown key has used nothing, and is not added. */
    public long used(K key, long nowNanos) {
        RateLimiter bucket = buckets.get(key);
        return bucket == null ? 0 : bucket.used(nowNanos);
    }

    /** Drops a key's bucket, if it has one. */
    public void remove(K key) {
        buckets.remove(key);
    }

    /** Returns the number of buckets in memory. */
    int size() {
        return buckets.size();
    }

    private RateLimiter bucketOf(K key, long nowNanos) {
        RateLimiter bucket = buckets.get(key);
        if (bucket == null) {
            evict(nowNanos);
            bucket = new RateLimiter(limit);
            buckets.put(key, bucket);
        }
        return bucket;
    }

    /** Visits all buckets only when their number has doubled, so the cost per new key is constant on average. */
    private void evict(long nowNanos) {
        if (buckets.size() >= sweepAtSize) {
            buckets.values().removeIf(bucket -> bucket.isFull(nowNanos));
            sweepAtSize = 2L * Math.max(RETAINED_KEYS, buckets.size());
        }
        Iterator<RateLimiter> leastRecentFirst = buckets.values().iterator();
        while (buckets.size() >= Math.min(RETAINED_KEYS, maxKeys)
                && (leastRecentFirst.next().isFull(nowNanos) || buckets.size() >= maxKeys)) {
            leastRecentFirst.remove();
        }
    }
}
