package org.tallystick.gateway.internal.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.AccessToken;
import org.tallystick.gateway.internal.TestRequests;
import org.tallystick.gateway.internal.access.ReaderSessionCache.DatedDecision;
import org.tallystick.gateway.internal.access.ReaderSessionCache.Session;
import org.tallystick.gateway.internal.shares.CacheShares;
import org.tallystick.model.AccountId;

class ReaderSessionCacheTest {
    private static final AccountId READER = Town.id(Town.FAMILY);
    private static final AccessToken STATEMENT = new AccessToken(READER, Instant.EPOCH, List.of());

    @Test
    void aFloodOfSignInsDisplacesOnlyItsOwnSessions() {
        ReaderSessionCache sessions = new ReaderSessionCache(CacheShares.ofDedicatedPort());
        sessions.put("honest", new Session(STATEMENT, TestRequests.address("198.51.100.1"), Map.of()));

        for (int i = 0; i < CacheShares.CacheKind.SESSIONS.capacity(); i++) {
            sessions.put("hostile " + i, new Session(STATEMENT, TestRequests.CLIENT, Map.of()));
        }

        assertThat(sessions.find("honest")).isPresent();
        assertThat(sessions.find("hostile 0")).isEmpty();
        assertThat(sessions.find("hostile 1")).isPresent();
    }

    @Test
    void aSessionKeepsABoundedNumberOfDecisions() {
        DatedDecision decision = new DatedDecision(new AccessDecision(READER, true, Optional.empty()), 0, 0);
        Session session = new Session(STATEMENT, TestRequests.CLIENT, Map.of());

        for (int i = 0; i < 3 * ReaderSessionCache.MAX_SCOPES_PER_SESSION; i++) {
            AccessScope scope = new AccessScope("contracts/c" + i);
            session = session.with(scope, decision, TestRequests.CLIENT);

            assertThat(session.decisions())
                    .containsKey(scope)
                    .hasSizeLessThanOrEqualTo(ReaderSessionCache.MAX_SCOPES_PER_SESSION);
        }
    }
}
