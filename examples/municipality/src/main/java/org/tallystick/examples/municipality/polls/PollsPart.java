package org.tallystick.examples.municipality.polls;

import org.tallystick.application.Application.Definition;
import org.tallystick.application.Mandate;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.Town;

/** The officers' side of polls: drafts, the list of voters, letters and the end of that list. */
public final class PollsPart {
    private PollsPart() {}

    /** Registers what this package adds. */
    public static void install(Organisation organisation, Definition application) {}

    /** Adds what an organisation needs to hold polls. */
    public static void addMandate(Mandate mandate) {
        mandate.office(Town.OFFICER);
    }
}
