package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OriginSharesTest {
    private static final int PLACES = 24;

    private final OriginShares shares = new OriginShares(PLACES);

    private static List<String> address(int network, int subnet, int host) {
        return List.of("" + network, network + "." + subnet, network + "." + subnet + "." + host);
    }

    /** How many places some tries get. */
    private long taken(IntFunction<List<String>> originOfTry) {
        return IntStream.range(0, 10 * PLACES)
                .mapToObj(originOfTry)
                .filter(shares::tryTake)
                .count();
    }

    @Test
    void oneAddressGetsHalfAndItsNeighbourStillGetsIn() {
        assertThat(taken(turn -> address(1, 1, 1))).isEqualTo(PLACES / 2);
        assertThat(shares.tryTake(address(1, 1, 2))).isTrue();
    }

    @Test
    void allAddressesOfANetworkLeaveAQuarter() {
        assertThat(taken(turn -> address(1, turn, turn))).isEqualTo(PLACES * 3 / 4);
        assertThat(shares.tryTake(address(2, 1, 1))).isTrue();
    }

    @Test
    void manyNetworksGetAllAndNoMore() {
        assertThat(taken(turn -> address(turn, 1, 1))).isEqualTo(PLACES);
    }

    @Test
    void workThatFailsFreesItsPlace() {
        List<String> origin = address(1, 1, 1);
        shares.tryTake(origin);

        assertThatIllegalStateException()
                .isThrownBy(() -> shares.freeAfter(origin, () -> {
                    throw new IllegalStateException();
                }));

        assertThat(taken(turn -> origin)).isEqualTo(PLACES / 2);
    }
}
