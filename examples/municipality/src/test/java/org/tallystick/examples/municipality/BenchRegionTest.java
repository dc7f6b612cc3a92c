package org.tallystick.examples.municipality;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.application.Kit;
import org.tallystick.model.AccountId;

/** The bench on which the tests of agreements and care stand. */
class BenchRegionTest {
    private final BenchRegion region = new BenchRegion();
    private final BenchOrganisation town = region.organisation("town");
    private final BenchOrganisation village = region.organisation("village");

    @Test
    void staffCountOnlyAtTheirOwnOrganisationAndUntilTheyLeave() {
        Kit kit = town.organisation().kit();
        AccountId manager = town.manager();

        assertThat(Organisation.APPROVERS.accepts(kit, manager)).isTrue();
        assertThat(Organisation.APPROVERS.accepts(kit, village.manager())).isFalse();
        town.dismiss(manager, Organisation.MANAGER);
        assertThat(Organisation.APPROVERS.accepts(kit, manager)).isFalse();
        region.settle();
    }
}
