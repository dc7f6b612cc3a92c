package org.tallystick.examples.municipality;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.KitOperations.AboutKit;
import org.tallystick.examples.municipality.app.TownApplication.AboutTown;
import org.tallystick.examples.municipality.demo.DemoTopology;
import org.tallystick.examples.municipality.demo.DemoTown;

/** Has a region of its own: no other test of this module needs the shared one, whose idle nodes would slow them. */
class RegionSkeletonIT {
    @Test
    void eachOrganisationHasItsOwnStaffAndSubjects(@TempDir Path directory) throws IOException {
        try (DemoTown region = new DemoTown(directory, DemoTopology.SMALL_REGION, Set.of())) {
            region.open(step -> {});

            for (String id : region.topology().ids()) {
                ApplicationClient teamLead = region.organisation(id).teamLead();
                assertThat(teamLead.call(new AboutKit()).organisation()).isEqualTo(id);
            }
            ApplicationClient manager = region.organisation(DemoTown.FOUNDATION).manager();
            assertThat(manager.call(new AboutTown()).subjects())
                    .containsExactly(TownSubject.AGREEMENTS, TownSubject.CARE);
            ApplicationClient visitor =
                    region.organisation(DemoTopology.INSURER).client(region.key("visitor"));
            assertThat(visitor.call(new AboutTown()).subjects()).doesNotContain(TownSubject.BENEFITS);
        }
    }
}
