package org.tallystick.gateway.internal.shares;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.tallystick.gateway.internal.shares.GatewayPayer.Tier;

/**
 * One gateway's part of the room for caches on its port. Thread-safe.
 *
 * <p>A cache may grow while the room of its kind is free. When that is full, a cache that has more than an equal part must shrink.
 * So clients of one ledger can push out only that ledger's entries. A cache shrinks when it is next used or trimmed; until then the
 * caches of a kind can exceed their room together, with a thousand ledgers at most eightfold.
 */
public final class CacheShares {
    /** A shared port has this many times the room of a private one, but for bodies. */
    private static final int ROOM_OF_SHARED_PORT = 4;

    /** What is cached, with the room that a private port has for it. */
    public enum CacheKind {
        /** Bytes of the messages of streams. */
        MESSAGES(16 << 20),
        /** Verified statements. */
        SESSIONS(2_000),
        /** Clients and groups with a usage of their budget. */
        USAGES(20_000),
        /** Bytes of deposits and of calls to an application, which stay in memory after their clients have hung up. */
        BODIES(128 << 20);

        private final int room;

        CacheKind(int room) {
            this.room = room;
        }

        public int room() {
            return room;
        }
    }

    /** The room of one kind. It guards itself and its shares. */
    private static final class CacheRoom {
        final long capacity;
        long total;
        int holders;

        CacheRoom(long capacity) {
            this.capacity = capacity;
        }
    }

    /** What one cache has of a room. */
    public static final class CacheShare {
        private final CacheRoom room;
        private long size;
        private boolean isClosed;

        private CacheShare(CacheRoom room) {
            this.room = room;
        }

        /** Notes the size of the cache, and says whether it must shrink. Never true for a size of 0. */
        public boolean isExceededBy(long newSize) {
            synchronized (room) {
                if (isClosed) {
                    return newSize > 0;
                }
                resize(newSize);
                return room.total > room.capacity && size * room.holders > room.capacity;
            }
        }

        /** For what cannot be evicted: notes the new size, unless it grows beyond its share. Returns whether it has. */
        public boolean tryToResize(long newSize) {
            synchronized (room) {
                long before = size;
                if (isExceededBy(newSize) && newSize > before) {
                    resize(before);
                    return false;
                }
                return true;
            }
        }

        private void resize(long newSize) {
            room.total += newSize - size;
            room.holders += Long.signum(newSize) - Long.signum(size);
            size = newSize;
        }

        private void close() {
            synchronized (room) {
                resize(0);
                isClosed = true;
            }
        }
    }

    private final Map<CacheKind, CacheRoom> rooms;
    private final List<CacheShare> shares = new CopyOnWriteArrayList<>();

    private CacheShares(Map<CacheKind, CacheRoom> rooms) {
        this.rooms = rooms;
    }

    /** For a gateway that has a port to itself. */
    public static CacheShares alone() {
        return withRoom(1);
    }

    /** For a shared port, which gives each gateway {@link #ofAnother}. */
    public static CacheShares ofSharedPort() {
        return withRoom(ROOM_OF_SHARED_PORT);
    }

    private static CacheShares withRoom(long factor) {
        Map<CacheKind, CacheRoom> rooms = new EnumMap<>(CacheKind.class);
        for (CacheKind kind : CacheKind.values()) {
            rooms.put(kind, new CacheRoom((kind == CacheKind.BODIES ? 1 : factor) * kind.room()));
        }
        return new CacheShares(rooms);
    }

    /** The part of another gateway in the same rooms. */
    public CacheShares ofAnother() {
        return new CacheShares(rooms);
    }

    /** The share of one more cache of this gateway. */
    public CacheShare newShare(CacheKind kind) {
        CacheShare share = new CacheShare(rooms.get(kind));
        shares.add(share);
        return share;
    }

    /** A share for each tier, so that strangers cannot use up that of members or governors. */
    public Map<Tier, CacheShare> newSharesByTier(CacheKind kind) {
        Map<Tier, CacheShare> byTier = new EnumMap<>(Tier.class);
        for (Tier tier : Tier.values()) {
            byTier.put(tier, newShare(kind));
        }
        return byTier;
    }

    /** Gives back the room of all caches of this gateway, for good. */
    public void close() {
        shares.forEach(CacheShare::close);
    }
}
