package org.tallystick.gateway.internal.shares;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.tallystick.gateway.internal.shares.GatewayPayer.Tier;
import org.tallystick.internal.common.runtime.CacheSizes;
import org.tallystick.internal.common.runtime.HeapBudget;
import org.tallystick.support.CapacityPool;

/**
 * One gateway's fair share of its port's cache capacity. Thread-safe.
 *
 * <p>A cache may grow while the pool of its kind has spare capacity. When the pool is full, a cache above its equal share must
 * shrink, so one ledger's clients can evict only that ledger's entries. A cache shrinks when it is next used or trimmed; until
 * then the caches of a kind can together exceed their capacity, at most eightfold with a thousand ledgers.
 */
public final class CacheShares {
    /** A shared port has this many times the capacity of a dedicated one, except for bodies. */
    private static final int SHARED_PORT_FACTOR = 4;

    /** The kinds of cache, each with its capacity on a dedicated port. */
    public enum CacheKind {
        /** Stream messages, in bytes. */
        MESSAGES((int) CacheSizes.scaled(16 << 20)),
        /** Verified access tokens. */
        SESSIONS(2_000),
        /** Drafts that hold a lane. */
        DRAFTS(10_000),
        /** Rate-limiter entries of clients and groups. */
        USAGES(20_000),
        /** Bytes of deposits and application calls, which stay in memory after their clients disconnect. */
        BODIES((int) HeapBudget.UPLOADS.limit(128 << 20));

        private final int quota;

        CacheKind(int quota) {
            this.quota = quota;
        }

        public int capacity() {
            return quota;
        }
    }

    /** One cache's share of a pool. */
    public static final class CacheShare {
        private final CapacityPool<CacheShare> pool; // its monitor guards it and its shares
        private boolean isClosed;

        private CacheShare(CapacityPool<CacheShare> pool) {
            this.pool = pool;
        }

        /** Records the cache's size, and returns whether it must shrink. Never true for a size of 0. */
        public boolean isExceededBy(long newSize) {
            synchronized (pool) {
                if (isClosed) {
                    return newSize > 0;
                }
                resize(newSize);
                return pool.free() < 0 && newSize * pool.owners() > pool.capacity();
            }
        }

        /**
         * For entries that cannot be evicted: records the new size unless it grows beyond the share. Returns whether it was
         * recorded.
         */
        public boolean tryResize(long newSize) {
            synchronized (pool) {
                long before = pool.heldBy(this);
                if (isExceededBy(newSize) && newSize > before) {
                    resize(before);
                    return false;
                }
                return true;
            }
        }

        private void resize(long newSize) {
            pool.release(this, pool.heldBy(this));
            pool.acquire(this, newSize);
        }

        private void close() {
            synchronized (pool) {
                resize(0);
                isClosed = true;
            }
        }
    }

    private final Map<CacheKind, CapacityPool<CacheShare>> pools;
    private final List<CacheShare> shares = new CopyOnWriteArrayList<>();

    private CacheShares(Map<CacheKind, CapacityPool<CacheShare>> pools) {
        this.pools = pools;
    }

    /** For a gateway with a dedicated port. */
    public static CacheShares ofDedicatedPort() {
        return withCapacityFactor(1);
    }

    /** For a shared port, which gives each gateway {@link #forAnotherGateway}. */
    public static CacheShares ofSharedPort() {
        return withCapacityFactor(SHARED_PORT_FACTOR);
    }

    private static CacheShares withCapacityFactor(long factor) {
        Map<CacheKind, CapacityPool<CacheShare>> pools = new EnumMap<>(CacheKind.class);
        for (CacheKind kind : CacheKind.values()) {
            pools.put(kind, CapacityPool.shared((kind == CacheKind.BODIES ? 1 : factor) * kind.capacity()));
        }
        return new CacheShares(pools);
    }

    /** Returns another gateway's share of the same pools. */
    public CacheShares forAnotherGateway() {
        return new CacheShares(pools);
    }

    /** Creates the quota for another of this gateway's caches. */
    public CacheShare newShare(CacheKind kind) {
        CacheShare share = new CacheShare(pools.get(kind));
        shares.add(share);
        return share;
    }

    /** Creates a share per tier, so that anonymous clients cannot exhaust that of members or governors. */
    public Map<Tier, CacheShare> newSharesByTier(CacheKind kind) {
        Map<Tier, CacheShare> byTier = new EnumMap<>(Tier.class);
        for (Tier tier : Tier.values()) {
            byTier.put(tier, newShare(kind));
        }
        return byTier;
    }

    /** Permanently releases the capacity of all of this gateway's caches. */
    public void close() {
        shares.forEach(CacheShare::close);
    }
}
