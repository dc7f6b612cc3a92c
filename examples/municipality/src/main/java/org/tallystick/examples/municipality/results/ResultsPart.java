package org.tallystick.examples.municipality.results;

import org.tallystick.application.Application.Definition;
import org.tallystick.examples.municipality.Organisation;

/** The public pages with the results of polls, and their verifier. */
public final class ResultsPart {
    private ResultsPart() {}

    /** Registers what this package adds. */
    public static void install(Organisation organisation, Definition application) {}
}
