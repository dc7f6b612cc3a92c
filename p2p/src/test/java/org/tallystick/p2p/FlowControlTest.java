package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.spi.runtime.NodeRuntime;

/** When a channel gets credit. */
@Timeout(60)
class FlowControlTest {
    private final ReceiveWindow window = new ReceiveWindow(TransportLimits.DEFAULT.withInboundRates(1 << 30, 1_024));

    @Test
    void aPeerMaySendItsCreditAndNoMoreUntilItIsGivenBack() throws Exception {
        for (int i = 0; i < 4_096; i++) {
            window.receive(0);
        }
        ReceiveWindow.Grant grant = window.grant(0);
        assertThat(grant.units()).isEqualTo(ReceiveWindow.SIZE);
        assertThat(grant.waitNanos()).isBetween(2_999_000_000L, 3_001_000_000L);
        assertThatThrownBy(() -> window.receive(0)).isInstanceOf(ProtocolViolation.class);
        window.onGranted(grant.units());
        window.receive(Segments.MAX_BODY);
    }

    @Test
    void aLedgerIsChargedAndGetsCreditWhenItIsWithinItsShareAgain() throws Exception {
        AtomicLong charged = new AtomicLong();
        AtomicInteger asked = new AtomicInteger();
        NodeRuntime overdrawn = (NodeRuntime) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {NodeRuntime.class},
                (proxy, method, arguments) -> method.getName().equals("charge")
                        ? charged.addAndGet((Long) arguments[0])
                        : Math.max(0L, 3 - asked.incrementAndGet()));
        CompletableFuture<Integer> askedBeforeCredit = new CompletableFuture<>();
        try (SystemRuntime runtime = new SystemRuntime("pace", (thread, e) -> {})) {
            IoThread io = new IoThread("pace-io", runtime, true);
            io.execute(() ->
                    new LedgerThrottle(io, overdrawn).after(1_000, 0, () -> askedBeforeCredit.complete(asked.get())));
            int times = askedBeforeCredit.get();
            io.stop();
            io.join();
            assertThat(times).isEqualTo(3);
        }
        assertThat(charged).hasValue(4_000);
    }
}
