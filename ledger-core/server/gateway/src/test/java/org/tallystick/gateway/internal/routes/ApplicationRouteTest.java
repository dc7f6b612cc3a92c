package org.tallystick.gateway.internal.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URL;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.WebApplication;
import org.tallystick.gateway.internal.ManualRuntime;
import org.tallystick.gateway.internal.TestRequests;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.request.GatewayRequest;
import org.tallystick.gateway.internal.request.RequestProgress;
import org.tallystick.gateway.internal.shares.CacheShares;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.model.Bytes;

class ApplicationRouteTest {
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(1);
    /** An address may have 12 MiB in flight, which is three such bodies. */
    private static final int LARGE_BODY_BYTES = 4 << 20;

    private final ManualRuntime runtime = new ManualRuntime();
    private final CacheShares caches = CacheShares.ofSharedPort();
    private final Route route = new ApplicationRoute(new FaultyApplication(), runtime, CALL_TIMEOUT, caches).route();

    /** Throws for the operation "fail", and never responds to any other. */
    private static final class FaultyApplication implements WebApplication {
        @Override
        public Map<String, URL> files() {
            return Map.of();
        }

        @Override
        public CompletableFuture<Bytes> call(String operation, SignedInCaller caller, Bytes json) {
            if (operation.equals("fail")) {
                throw new IllegalArgumentException("made for the test");
            }
            return new CompletableFuture<>();
        }
    }

    private CompletableFuture<?> callWithLargeBody(String operation) throws Exception {
        return callWithLargeBody(operation, TestRequests.CLIENT);
    }

    private CompletableFuture<?> callWithLargeBody(String operation, GatewayPayer payer) throws Exception {
        GatewayRequest head = TestRequests.head("POST", "/app/" + operation, Map.of("content-type", "application/json"))
                .withPathParameters(Map.of("operation", operation));
        RequestProgress progress = new RequestProgress(head.address());
        progress.setBodySize(LARGE_BODY_BYTES);
        progress.setBody(new byte[0]);
        return route.handler().handle(new AuthorizedRequest(head, Optional.of(Town.id(Town.FAMILY)), payer, progress));
    }

    @Test
    void callsThatTheApplicationLosesEventuallyReleaseTheirCapacity() throws Exception {
        for (int i = 0; i < 3; i++) {
            callWithLargeBody("lose");
        }
        assertThatThrownBy(() -> callWithLargeBody("lose")).hasMessageContaining("share of calls");

        runtime.advance(CALL_TIMEOUT);

        assertThat(callWithLargeBody("lose")).isNotDone();
    }

    @Test
    void onAFullPortALedgerGetsAnEqualPartOfTheMemoryAndNoMore() throws Exception {
        for (int ledger = 0; ledger < 15; ledger++) { // 8 MiB are then a sixteenth of the capacity
            caches.forAnotherGateway().newShare(CacheShares.CacheKind.BODIES).isExceededBy(3L * LARGE_BODY_BYTES);
        }

        callWithLargeBody("lose");
        callWithLargeBody("lose");
        assertThatThrownBy(() -> callWithLargeBody("lose")).hasMessageContaining("port's memory");
        assertThat(callWithLargeBody("lose", GatewayPayer.alone(GatewayPayer.Tier.MEMBER, Town.id(Town.FAMILY))))
                .as("a non-member has not used up the quota of members")
                .isNotDone();

        runtime.advance(CALL_TIMEOUT);
        assertThat(callWithLargeBody("lose")).isNotDone();
    }

    @Test
    void aCallThatThrowsReleasesItsCapacityImmediately() throws Exception {
        for (int i = 0; i < 10; i++) {
            assertThat(TestRequests.outcome(callWithLargeBody("fail"))).isEqualTo("400 MALFORMED");
        }
    }
}
