package org.tallystick.gateway.internal.access;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.tallystick.gateway.AccessToken;
import org.tallystick.gateway.internal.shares.CacheShares;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.gateway.internal.shares.PayerTree;

/**
 * Cache of verified access tokens and their authorization decisions. A decision is cached until the members or roles change, and
 * for at most one second, so revoking a key takes that long. When the cache is full, the payer with the most sessions loses its oldest. Thread-safe.
 */
final class ReaderSessionCache {
    static final int MAX_SCOPES_PER_SESSION = 16;
    private static final Duration DECISION_TTL = Duration.ofSeconds(1);

    // Guarded by this. Both have the same keys.
    private final Map<String, Session> sessions = new HashMap<>();
    private final PayerTree<String> keysByPayer = new PayerTree<>();

    private final CacheShares.CacheShare share;

    /** A decision, with the time and the ledger's permissions height just before the ledger was queried for it. */
    record DatedDecision(AccessDecision decision, long atNanos, long permissionsHeight) {
        private boolean isRecent(long nowNanos) {
            return nowNanos - atNanos <= DECISION_TTL.toNanos();
        }
    }

    /**
     * An access token with verified signatures. Immutable.
     *
     * @param payer as of the last decision
     */
    record Session(AccessToken token, GatewayPayer payer, Map<AccessScope, DatedDecision> decisions) {
        /** Returns the cached decision for a scope; empty if it is missing or stale. */
        Optional<AccessDecision> freshDecision(AccessScope scope, long nowNanos, long permissionsHeight) {
            return Optional.ofNullable(decisions.get(scope))
                    .filter(dated -> dated.isRecent(nowNanos) && dated.permissionsHeight() == permissionsHeight)
                    .map(DatedDecision::decision);
        }

        /** Whether any decision was made within the last second. */
        boolean hasRecentDecision(long nowNanos) {
            return decisions.values().stream().anyMatch(dated -> dated.isRecent(nowNanos));
        }

        /** Returns a copy with the decision added. A full session evicts its earlier decisions. */
        Session with(AccessScope scope, DatedDecision dated, GatewayPayer newPayer) {
            Map<AccessScope, DatedDecision> kept = new HashMap<>();
            if (decisions.size() < MAX_SCOPES_PER_SESSION) {
                kept.putAll(decisions);
            }
            kept.put(scope, dated);
            return new Session(token, newPayer, kept);
        }
    }

    ReaderSessionCache(CacheShares caches) {
        this.share = caches.newShare(CacheShares.CacheKind.SESSIONS);
    }

    /** Returns the cache key. A token is verified for specific gateway addresses, so they are part of the key. */
    static String keyOf(String authorizationHeader, List<URI> gatewayAddresses) {
        String addresses = gatewayAddresses.stream().map(URI::toString).collect(Collectors.joining(" "));
        return addresses + "\n" + authorizationHeader;
    }

    synchronized Optional<Session> find(String key) {
        return Optional.ofNullable(sessions.get(key));
    }

    synchronized void put(String key, Session session) {
        sessions.put(key, session);
        keysByPayer.put(key, session.payer(), 1);
        shrinkToShare();
    }

    /** Evicts the sessions whose tokens have expired. */
    synchronized void evictExpired(Instant now) {
        sessions.entrySet().stream()
                .filter(entry -> !now.isBefore(entry.getValue().token().until()))
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::remove);
        shrinkToShare();
    }

    private void shrinkToShare() {
        while (share.isExceededBy(sessions.size())) {
            remove(keysByPayer.oldestOfLargest());
        }
    }

    synchronized void remove(String key) {
        sessions.remove(key);
        keysByPayer.remove(key);
    }
}
