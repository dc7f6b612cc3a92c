package org.tallystick.examples.municipality;

import org.tallystick.examples.municipality.demo.Cast;
import org.tallystick.examples.municipality.demo.MadeUpTown;

/** The one town of all integration tests in a JVM. Tests make their own schemes, households and shops in it. */
public final class SharedTown {
    private static MadeUpTown town;

    private SharedTown() {}

    /** Starts it on the first call. It ends, and its directory goes, with the JVM. */
    public static synchronized MadeUpTown get() {
        if (town == null) {
            town = MadeUpTown.startTemporary(Cast.BENEFITS_ONLY);
        }
        return town;
    }
}
