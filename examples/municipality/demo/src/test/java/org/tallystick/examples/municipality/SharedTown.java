package org.tallystick.examples.municipality;

import org.tallystick.examples.municipality.demo.DemoTopology;
import org.tallystick.examples.municipality.demo.DemoTown;

/** The one town of all integration tests in a JVM. Tests make their own schemes, households and shops in it. */
public final class SharedTown {
    private static DemoTown town;

    private SharedTown() {}

    /** Starts it on the first call. It ends, and its directory goes, with the JVM. */
    public static synchronized DemoTown get() {
        if (town == null) {
            town = DemoTown.startTemporary(DemoTopology.BENEFITS_ONLY);
        }
        return town;
    }
}
