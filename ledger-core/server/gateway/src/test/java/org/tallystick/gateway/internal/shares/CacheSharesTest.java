package org.tallystick.gateway.internal.shares;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.gateway.internal.shares.CacheShares.CacheKind;
import org.tallystick.gateway.internal.shares.CacheShares.CacheShare;

class CacheSharesTest {
    private static final int CAPACITY = CacheKind.SESSIONS.capacity();

    private final CacheShares first = CacheShares.ofDedicatedPort();
    private final CacheShare greedy = first.newShare(CacheKind.SESSIONS);
    private final CacheShare modest = first.forAnotherGateway().newShare(CacheKind.SESSIONS);

    @Test
    void aCacheUsesAllSpareCapacityAndYieldsToOneBelowItsFairShare() {
        assertThat(greedy.isExceededBy(CAPACITY)).isFalse();
        assertThat(greedy.isExceededBy(CAPACITY + 1)).isTrue();

        assertThat(modest.isExceededBy(CAPACITY / 2)).isFalse();
        assertThat(greedy.isExceededBy(CAPACITY / 2 + 1)).isTrue();
        assertThat(greedy.isExceededBy(CAPACITY / 2)).isFalse();
    }

    @Test
    void aClosedGatewayReleasesItsCapacityAndCanTakeNoMore() {
        greedy.isExceededBy(CAPACITY);
        first.close();

        assertThat(greedy.isExceededBy(1)).isTrue();
        assertThat(greedy.isExceededBy(0)).isFalse();
        assertThat(modest.isExceededBy(CAPACITY)).isFalse();
    }
}
