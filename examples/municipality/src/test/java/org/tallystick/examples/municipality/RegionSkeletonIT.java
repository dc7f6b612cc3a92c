package org.tallystick.examples.municipality;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.application.KitOperations.AboutKit;
import org.tallystick.examples.municipality.TownApplication.AboutTown;

class RegionSkeletonIT {
    @Test
    void eachOrganisationHasItsOwnStaffAndSubjects() {
        for (String id : SharedRegion.get().cast().ids()) {
            assertThat(SharedRegion.get()
                            .organisation(id)
                            .teamLead()
                            .call(new AboutKit())
                            .organisation())
                    .isEqualTo(id);
        }
        assertThat(SharedRegion.careOrganisation()
                        .manager()
                        .call(new AboutTown())
                        .subjects())
                .containsExactly(TownSubject.AGREEMENTS, TownSubject.CARE);
        assertThat(SharedRegion.insurer()
                        .client(SharedRegion.get().key("visitor"))
                        .call(new AboutTown())
                        .subjects())
                .doesNotContain(TownSubject.BENEFITS);
    }
}
