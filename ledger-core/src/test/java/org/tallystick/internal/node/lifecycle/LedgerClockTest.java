package org.tallystick.internal.node.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.spi.runtime.NodeRuntime;

class LedgerClockTest {
    private static final long HOUR = 3_600_000;

    private final SystemRuntime host = new SystemRuntime("host", (thread, e) -> {}, Clock.systemUTC(), Duration.ZERO);
    private final LedgerClock ledgerClock = new LedgerClock(host, () -> 0);

    @AfterEach
    void close() {
        host.close();
    }

    @Test
    void aForwardJumpSettlesAfterADayAndACorrectionAtOnce() {
        long[] monotonic = {0};
        long[] offset = {0};
        NodeRuntime jumping = (NodeRuntime) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {NodeRuntime.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "nanoTime" -> monotonic[0] * 1_000_000;
                    case "wallClockMillis" -> monotonic[0] + offset[0];
                    default -> 0L;
                });
        LedgerClock clock = new LedgerClock(jumping, () -> 0);

        offset[0] = 720 * HOUR;
        assertThat(clock.settledTime()).isZero();
        monotonic[0] = 23 * HOUR;
        assertThat(clock.settledTime()).isEqualTo(23 * HOUR);
        monotonic[0] = 24 * HOUR;
        assertThat(clock.settledTime()).isEqualTo(744 * HOUR);
        assertThat(clock.realTime()).isEqualTo(744 * HOUR);

        offset[0] = 0;
        assertThat(clock.settledTime()).isEqualTo(24 * HOUR);
        assertThat(clock.realTime()).isEqualTo(24 * HOUR);
    }

    @Test
    void aProposalCountsOnlyOnceItIsFinal() {
        ledgerClock.setValidatorLag(12 * HOUR);
        BlockHeader refused = block(12);
        BlockHeader accepted = block(2);
        ledgerClock.tooEarly(refused, 0, false);
        ledgerClock.tooEarly(accepted, 0, false);
        assertHoursBehind(0);
        assertThat(ledgerClock.skewMillis()).isZero();

        ledgerClock.onFinalized(accepted);
        assertHoursBehind(2);
    }

    @Test
    void aProposalDoesNotUndoTheCorrectionOfAFastHostClock() {
        ledgerClock.setValidatorLag(2 * HOUR);
        ledgerClock.observe(block(2));
        ledgerClock.tooEarly(block(0), 0, false);
        assertHoursBehind(2);
    }

    @Test
    void aFinalBlockThatIsDeliveredLateSetsTheClockBackOnlyAsFarAsTheValidatorsLag() {
        ledgerClock.observe(block(12));
        assertHoursBehind(0);
        ledgerClock.setValidatorLag(2 * HOUR);
        assertHoursBehind(2);
    }

    private void assertHoursBehind(long hours) {
        assertThat(host.wallClockMillis() - ledgerClock.now()).isCloseTo(hours * HOUR, within(HOUR / 2));
    }

    private BlockHeader block(long hoursOld) {
        long timestamp = host.wallClockMillis() - hoursOld * HOUR;
        PublicKey proposer = PrivateKey.fromSeed(new byte[PrivateKey.SEED_SIZE]).publicKey();
        Hash zero = Hash.ZERO;
        return new BlockHeader(zero, 1, zero, timestamp, proposer, 0, zero, zero, zero, zero, zero, zero, Bytes.EMPTY);
    }

    @Test
    void hostClockChangesAreFollowedImmediately() {
        AtomicLong days = new AtomicLong();
        InstantSource moved = () -> Instant.now().plus(Duration.ofDays(days.get()));
        try (SystemRuntime runtime =
                new SystemRuntime("moved", (thread, e) -> {}, moved.withZone(ZoneOffset.UTC), Duration.ZERO)) {
            LedgerClock clock = new LedgerClock(runtime, () -> 0);
            long before = clock.now();
            days.set(30);
            assertThat(Duration.ofMillis(clock.now() - before)).isCloseTo(Duration.ofDays(30), Duration.ofHours(1));
        }
    }
}
