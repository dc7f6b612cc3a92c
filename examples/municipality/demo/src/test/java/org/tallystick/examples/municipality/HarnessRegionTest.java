package org.tallystick.examples.municipality;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.application.Kit;
import org.tallystick.model.AccountId;

/** Tests the harness used by the agreement and care tests. */
class HarnessRegionTest {
    private final HarnessRegion region = new HarnessRegion();
    private final HarnessOrganisation town = region.organisation("town");
    private final HarnessOrganisation village = region.organisation("village");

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
