package org.tallystick.gateway.internal.shares;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.gateway.internal.shares.CacheShares.CacheKind;
import org.tallystick.gateway.internal.shares.CacheShares.CacheShare;

class CacheSharesTest {
    private static final int ROOM = CacheKind.SESSIONS.room();

    private final CacheShares first = CacheShares.alone();
    private final CacheShare greedy = first.newShare(CacheKind.SESSIONS);
    private final CacheShare modest = first.ofAnother().newShare(CacheKind.SESSIONS);

    @Test
    void aCacheHasAllFreeRoomAndYieldsToOneBelowItsEqualPart() {
        assertThat(greedy.isExceededBy(ROOM)).isFalse();
        assertThat(greedy.isExceededBy(ROOM + 1)).isTrue();

        assertThat(modest.isExceededBy(ROOM / 2)).isFalse();
        assertThat(greedy.isExceededBy(ROOM / 2 + 1)).isTrue();
        assertThat(greedy.isExceededBy(ROOM / 2)).isFalse();
    }

    @Test
    void aClosedGatewayGivesItsRoomBackAndCanTakeNoMore() {
        greedy.isExceededBy(ROOM);
        first.close();

        assertThat(greedy.isExceededBy(1)).isTrue();
        assertThat(greedy.isExceededBy(0)).isFalse();
        assertThat(modest.isExceededBy(ROOM)).isFalse();
    }
}
