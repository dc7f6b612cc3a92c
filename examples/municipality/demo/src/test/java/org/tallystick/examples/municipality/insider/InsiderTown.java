package org.tallystick.examples.municipality.insider;

import org.tallystick.examples.municipality.demo.DemoTopology;
import org.tallystick.examples.municipality.demo.DemoTown;

/** The town of {@link InsiderIT}, with all subjects. It has no demo data, so each case creates what it needs. */
final class InsiderTown {
    private static DemoTown town;

    private InsiderTown() {}

    /** Starts the town on the first call. It is closed and deleted when the JVM exits. */
    static synchronized DemoTown get() {
        if (town == null) {
            town = DemoTown.startTemporary(DemoTopology.ALL_SUBJECTS);
        }
        return town;
    }
}
