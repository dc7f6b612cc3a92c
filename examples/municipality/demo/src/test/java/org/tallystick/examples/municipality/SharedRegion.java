package org.tallystick.examples.municipality;

import org.tallystick.examples.municipality.demo.DemoOrganisation;
import org.tallystick.examples.municipality.demo.DemoTopology;
import org.tallystick.examples.municipality.demo.DemoTown;

/** The one region of all integration tests of agreements and care in a JVM. Tests make their own agreements in it. */
public final class SharedRegion {
    private static DemoTown region;

    private SharedRegion() {}

    /** Starts it on the first call. It ends, and its directory goes, with the JVM. */
    public static synchronized DemoTown get() {
        if (region == null) {
            region = DemoTown.startTemporary(DemoTopology.SMALL_REGION);
        }
        return region;
    }

    /** The first municipality. */
    public static DemoOrganisation town() {
        return get().organisation(DemoTown.TOWN);
    }

    /** The second municipality. */
    public static DemoOrganisation neighbour() {
        return get().organisation(DemoTown.NEIGHBOUR);
    }

    /** The care organisation. */
    public static DemoOrganisation careOrganisation() {
        return get().organisation(DemoTown.FOUNDATION);
    }

    /** The insurer. */
    public static DemoOrganisation insurer() {
        return get().organisation(DemoTopology.INSURER);
    }
}
