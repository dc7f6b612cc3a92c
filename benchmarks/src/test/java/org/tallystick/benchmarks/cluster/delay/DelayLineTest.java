package org.tallystick.benchmarks.cluster.delay;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.tallystick.testkit.sim.SimRegions;

class DelayLineTest {
    private static final int DALLAS = 0;
    private static final int TORONTO = 1;
    private static final int FRANKFURT = 3;
    private static final long MILLISECOND = 1_000_000;

    private final DelayLine line = new DelayLine(SimRegions.WAN, 4);

    private static byte[] packet(int from, String toMac) {
        return HexFormat.of().parseHex(("0800000000000100" + toMac + DelayLine.macOf(from)).replace(":", ""));
    }

    private static byte[] packet(int from, int to) {
        return packet(from, DelayLine.macOf(to));
    }

    @Test
    void aPacketTakesTheDelayOfItsOwnPairAndHoldsUpNoOther() {
        line.add(packet(DALLAS, FRANKFURT), 0);
        line.add(packet(DALLAS, TORONTO), MILLISECOND);
        assertThat(line.poll(18 * MILLISECOND - 1)).isEmpty();
        assertThat(line.poll(18 * MILLISECOND).orElseThrow().to()).isEqualTo(TORONTO);
        assertThat(line.nanosToNext(0)).isEqualTo(123 * MILLISECOND / 2);
    }

    @Test
    void packetsOfOneMomentKeepTheirOrderAndThoseBeyondTheLimitAreCounted() {
        byte[][] packets = new byte[DelayLine.MAX_PACKETS + 2][];
        for (int index = 0; index < packets.length; index++) {
            packets[index] = packet(DALLAS, TORONTO);
            line.add(packets[index], 0);
        }
        assertThat(line.dropped()).isEqualTo(2);
        for (int index = 0; index < 100; index++) {
            assertThat(line.poll(17 * MILLISECOND).orElseThrow().bytes()).isSameAs(packets[index]);
        }
    }

    @Test
    void whatIsForNoNodeIsIgnored() {
        line.add(packet(DALLAS, "33:33:00:00:00:02"), 0);
        line.add(packet(DALLAS, 4), 0);
        line.add(new byte[9], 0);
        assertThat(line.nanosToNext(0)).isEqualTo(Long.MAX_VALUE);
    }
}
