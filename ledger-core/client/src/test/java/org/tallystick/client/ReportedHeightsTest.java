package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.tallystick.internal.common.runtime.SystemRuntime;

/** A false height delays a gateway once, and never weakens read-your-writes between honest gateways. */
class ReportedHeightsTest {
    private static final long SECOND = 1_000_000_000L;

    private final SystemRuntime runtime = new SystemRuntime("test", (thread, failure) -> {});
    private final ReportedHeights heights = new ReportedHeights(Duration.ofSeconds(30));
    private final GatewayEndpoint liar = endpoint(1);
    private final GatewayEndpoint honest = endpoint(2);
    private final GatewayEndpoint lagging = endpoint(3);

    private GatewayEndpoint endpoint(int port) {
        return new GatewayEndpoint(URI.create("http://127.0.0.1:" + port), /* settings= */ null, runtime);
    }

    private long requiredOf(GatewayEndpoint gateway) {
        return heights.requiredOf(gateway, heights.snapshot());
    }

    private boolean isInSyncAt(GatewayEndpoint gateway, long height, long seconds) {
        return heights.onBehind(gateway, height, seconds * SECOND, heights.snapshot());
    }

    @AfterEach
    void close() {
        runtime.close();
    }

    @Test
    void aDisputeNeedsTheGracePeriodAndCoversOnlyItsReporter() {
        heights.record(liar, 1_000, 0);
        heights.record(honest, 7, 15 * SECOND);

        assertThat(isInSyncAt(lagging, 6, 19)).isTrue();
        assertThat(requiredOf(lagging)).isEqualTo(1_000);
        isInSyncAt(lagging, 6, 21);
        assertThat(requiredOf(lagging)).isEqualTo(7);
        heights.record(liar, 2_000, 22 * SECOND);
        assertThat(requiredOf(lagging)).isEqualTo(7);
    }

    @Test
    void aDishonestDisputeExemptsNoOtherGateway() {
        heights.record(honest, 7, 0);
        isInSyncAt(liar, 0, 100);
        heights.record(liar, 0, 100 * SECOND);

        assertThat(List.of(requiredOf(honest), requiredOf(lagging))).containsOnly(7L);
    }

    @Test
    void aDisputeEndsWhenTheGatewayReachesTheHeight() {
        heights.record(honest, 7, 0);
        isInSyncAt(lagging, 6, 21);
        heights.record(lagging, 7, 22 * SECOND);
        heights.record(honest, 9, 23 * SECOND);

        assertThat(requiredOf(lagging)).isEqualTo(9);
    }

    @Test
    void aGatewayWithdrawsItsOwnReportOnlyAfterRequestsHaveFailed() {
        heights.record(liar, 1_000, 0);

        assertThat(isInSyncAt(liar, 6, 59)).isFalse();
        assertThat(requiredOf(liar)).isEqualTo(1_000);
        assertThat(isInSyncAt(liar, 6, 61)).isTrue();
        assertThat(requiredOf(liar)).isZero();
        heights.record(liar, 6, 62 * SECOND);
        assertThat(List.of(requiredOf(liar), requiredOf(honest))).containsOnly(6L);
    }
}
