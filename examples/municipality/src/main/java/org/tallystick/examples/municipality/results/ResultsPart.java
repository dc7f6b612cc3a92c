package org.tallystick.examples.municipality.results;

import org.tallystick.application.Definition;
import org.tallystick.examples.municipality.Organisation;

/** The public poll results pages and their verifier. */
public final class ResultsPart {
    private ResultsPart() {}

    /** Registers this package's components. */
    public static void install(Organisation organisation, Definition application) {}
}
