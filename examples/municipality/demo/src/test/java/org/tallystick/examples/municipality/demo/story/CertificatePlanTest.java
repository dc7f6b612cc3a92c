package org.tallystick.examples.municipality.demo.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.anchor.witness.FakeTimeStampAuthority.Behaviour;

class CertificatePlanTest {
    private static final CertificatePlan FULL = CertificatePlan.FULL;

    @Test
    void allWorkIsDueByTheLastMonth() {
        assertThat(FULL.dueBy(0, 5_000)).isEqualTo(41);
        assertThat(FULL.dueBy(119, 5_000)).isEqualTo(5_000);
        assertThat(FULL.days(100)).isEqualTo(3_653);
        assertThat(CertificatePlan.ofMonths(12)).isEqualTo(new CertificatePlan(12, 500, 20, 1_000, 4));
    }

    @Test
    void theFoundersValidateAndTheirSuccessorsDoNot() {
        List<String> ids = FULL.topology().ids();
        assertThat(ids.subList(0, 4)).containsExactlyInAnyOrderElementsOf(CertificatePlan.INITIAL_VALIDATORS);
        assertThat(ids.subList(4, 8)).isEqualTo(FULL.latecomers());
    }

    @Test
    void inTenYearsTheAuthorityShowsEveryFault() {
        assertThat(IntStream.range(0, FULL.months()).mapToObj(month -> AnchorYears.behaviourIn(month, FULL)))
                .containsAll(EnumSet.allOf(Behaviour.class));
    }

    /** The first owner fetches an anchor in the second month. */
    @Test
    void everyScenarioStartsWithTwoMonthsWithoutAnOutage() {
        for (int months = 12; months <= FULL.months(); months++) {
            CertificatePlan plan = CertificatePlan.ofMonths(months);
            assertThat(List.of(AnchorYears.behaviourIn(0, plan), AnchorYears.behaviourIn(1, plan)))
                    .containsOnly(Behaviour.HONEST);
        }
    }
}
