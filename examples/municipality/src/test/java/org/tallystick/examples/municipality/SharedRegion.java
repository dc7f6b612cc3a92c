package org.tallystick.examples.municipality;

import org.tallystick.examples.municipality.demo.Cast;
import org.tallystick.examples.municipality.demo.MadeUpOrganisation;
import org.tallystick.examples.municipality.demo.MadeUpTown;

/** The one region of all integration tests of agreements and care in a JVM. Tests make their own agreements in it. */
public final class SharedRegion {
    private static MadeUpTown region;

    private SharedRegion() {}

    /** Starts it on the first call. It ends, and its directory goes, with the JVM. */
    public static synchronized MadeUpTown get() {
        if (region == null) {
            region = MadeUpTown.startTemporary(Cast.SMALL_REGION);
        }
        return region;
    }

    /** The first municipality. */
    public static MadeUpOrganisation town() {
        return get().organisation(MadeUpTown.TOWN);
    }

    /** The second municipality. */
    public static MadeUpOrganisation neighbour() {
        return get().organisation(MadeUpTown.NEIGHBOUR);
    }

    /** The care organisation. */
    public static MadeUpOrganisation careOrganisation() {
        return get().organisation(MadeUpTown.FOUNDATION);
    }

    /** The insurer. */
    public static MadeUpOrganisation insurer() {
        return get().organisation(Cast.INSURER);
    }
}
