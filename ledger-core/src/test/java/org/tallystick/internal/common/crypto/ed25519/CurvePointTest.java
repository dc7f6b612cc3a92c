package org.tallystick.internal.common.crypto.ed25519;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.internal.common.crypto.ed25519.CurvePoint.BASE;
import static org.tallystick.internal.common.crypto.ed25519.CurvePoint.IDENTITY;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Bytes;

/** What {@code GroupTest} cannot reach: points outside the subgroup, and which points have tables. */
class CurvePointTest {
    private static final Bytes OF_ORDER_TWO = Bytes.fromHex("ec" + "ff".repeat(30) + "7f");
    private static final Bytes OF_ORDER_FOUR = Bytes.fromHex("00".repeat(32));

    @Test
    void pointsOfSmallOrderAreAddedAndEncodedLikeAllOthers() {
        CurvePoint four = CurvePoint.decode(OF_ORDER_FOUR).orElseThrow();
        CurvePoint two = four.plus(four);

        assertThat(CurvePoint.encode(List.of(four, two))).containsExactly(OF_ORDER_FOUR, OF_ORDER_TWO);
        assertThat(two.isSameAs(IDENTITY)).as("the same x").isFalse();
        assertThat(four.isSameAs(four.plus(two))).as("the same y").isFalse();
        assertThat(two.plus(two).isSameAs(IDENTITY)).isTrue();
        assertThat(BASE.plus(two).inSubgroup()).isEmpty();
        assertThat(BASE.plus(two).minus(two).inSubgroup()).isPresent();
    }

    @Test
    void usingAPointGivesItNoTables() {
        CurvePoint point = BASE.plus(BASE);

        assertThat(point.inSubgroup().orElseThrow().hasTables()).isTrue();
        assertThat(CurvePoint.sum(List.of(point), List.of(Scalars.order())).isSameAs(IDENTITY))
                .isTrue();
        assertThat(point.hasTables()).isFalse();
    }
}
