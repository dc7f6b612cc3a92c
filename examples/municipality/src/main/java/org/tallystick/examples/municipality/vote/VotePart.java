package org.tallystick.examples.municipality.vote;

import org.tallystick.application.Application.Definition;
import org.tallystick.examples.municipality.Organisation;

/** The page on which a resident votes. */
public final class VotePart {
    private VotePart() {}

    /** Registers what this package adds. */
    public static void install(Organisation organisation, Definition application) {}
}
