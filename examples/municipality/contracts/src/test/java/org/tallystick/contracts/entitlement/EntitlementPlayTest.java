package org.tallystick.contracts.entitlement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.entitlement.HolderRecords.Deed;
import org.tallystick.contracts.entitlement.PaymentRecords.Basis;
import org.tallystick.contracts.entitlement.PaymentRecords.Booking;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.testkit.LongRun;
import org.tallystick.testkit.RunLength;

@Tag("slow")
class EntitlementPlayTest {
    private static final int MOVES = 800;

    /** A short run uses further seeds only until every call has succeeded once. */
    private static final int MAX_SEEDS = 8;

    @Test
    @LongRun
    void theBooksAgreeWithTheBankAndNobodyGainsAloneWhateverIsSent() throws Exception {
        List<String> possible = new ArrayList<>();
        new Entitlement()
                .codec()
                .schema()
                .calls()
                .forEach(call -> possible.add(call.type().name()));
        Stream.of(Deed.class.getPermittedSubclasses()).forEach(deed -> possible.add(deed.getSimpleName()));
        for (Enum<?>[] values : List.<Enum<?>[]>of(Basis.values(), Booking.values(), Settlement.values())) {
            Stream.of(values).forEach(value -> possible.add(value.name()));
        }
        Set<String> reached = new TreeSet<>();
        for (int seed = 1;
                seed <= RunLength.of(1, MAX_SEEDS) || (seed <= MAX_SEEDS && !reached.containsAll(possible));
                seed++) {
            EntitlementSimulation play = new EntitlementSimulation(seed);
            for (int move = 0; move < MOVES; move++) {
                try {
                    play.move();
                } catch (AssertionError | RuntimeException e) {
                    throw new AssertionError("seed " + seed + ", move " + move + ": " + e.getMessage(), e);
                }
            }
            assertThat(play.payments()).as("payments with seed " + seed).isGreaterThan(MOVES / 15);
            reached.addAll(play.reached);
        }

        possible.removeAll(reached);
        assertThat(possible).as("what has never succeeded").isEmpty();
    }
}
