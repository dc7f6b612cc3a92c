package org.tallystick.gateway.internal.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.gateway.ReaderStatement;
import org.tallystick.gateway.internal.TestRequests;
import org.tallystick.gateway.internal.access.ReaderSessions.DatedDecision;
import org.tallystick.gateway.internal.access.ReaderSessions.Session;
import org.tallystick.gateway.internal.shares.CacheShares;
import org.tallystick.model.AccountId;
import org.tallystick.projection.Town;

class ReaderSessionsTest {
    private static final AccountId READER = Town.id(Town.FAMILY);
    private static final ReaderStatement STATEMENT = new ReaderStatement(READER, Instant.EPOCH, List.of());

    @Test
    void aFloodOfSignInsDisplacesOnlyItsOwnSessions() {
        ReaderSessions sessions = new ReaderSessions(CacheShares.alone());
        sessions.put("honest", new Session(STATEMENT, TestRequests.address("198.51.100.1"), Map.of()));

        for (int i = 0; i < CacheShares.CacheKind.SESSIONS.room(); i++) {
            sessions.put("hostile " + i, new Session(STATEMENT, TestRequests.CLIENT, Map.of()));
        }

        assertThat(sessions.find("honest")).isPresent();
        assertThat(sessions.find("hostile 0")).isEmpty();
        assertThat(sessions.find("hostile 1")).isPresent();
    }

    @Test
    void aSessionKeepsABoundedNumberOfDecisions() {
        DatedDecision decision = new DatedDecision(new AccessDecision(READER, true, Optional.empty()), 0);
        Session session = new Session(STATEMENT, TestRequests.CLIENT, Map.of());

        for (int i = 0; i < 3 * ReaderSessions.MAX_SCOPES_PER_SESSION; i++) {
            AccessScope scope = new AccessScope("contracts/c" + i);
            session = session.with(scope, decision, TestRequests.CLIENT);

            assertThat(session.decisions())
                    .containsKey(scope)
                    .hasSizeLessThanOrEqualTo(ReaderSessions.MAX_SCOPES_PER_SESSION);
        }
    }
}
