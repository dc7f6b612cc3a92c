package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OriginPermitsTest {
    private static final int PERMITS = 24;

    private final OriginPermits shares = new OriginPermits(PERMITS);

    private static List<String> address(int network, int subnet, int host) {
        return List.of("" + network, network + "." + subnet, network + "." + subnet + "." + host);
    }

    /** Returns how many permits the attempts acquire. */
    private long taken(IntFunction<List<String>> originOfTry) {
        return IntStream.range(0, 10 * PERMITS)
                .mapToObj(originOfTry)
                .filter(shares::tryAcquire)
                .count();
    }

    @Test
    void oneAddressGetsHalfAndItsNeighbourStillGetsIn() {
        assertThat(taken(turn -> address(1, 1, 1))).isEqualTo(PERMITS / 2);
        assertThat(shares.tryAcquire(address(1, 1, 2))).isTrue();
    }

    @Test
    void allAddressesOfANetworkLeaveAQuarter() {
        assertThat(taken(turn -> address(1, turn, turn))).isEqualTo(PERMITS * 3 / 4);
        assertThat(shares.tryAcquire(address(2, 1, 1))).isTrue();
    }

    @Test
    void manyNetworksGetAllAndNoMore() {
        assertThat(taken(turn -> address(turn, 1, 1))).isEqualTo(PERMITS);
    }

    @Test
    void workThatFailsFreesItsPlace() {
        List<String> origin = address(1, 1, 1);
        shares.tryAcquire(origin);

        assertThatIllegalStateException()
                .isThrownBy(() -> shares.runAndRelease(origin, () -> {
                    throw new IllegalStateException();
                }));

        assertThat(taken(turn -> origin)).isEqualTo(PERMITS / 2);
    }
}
