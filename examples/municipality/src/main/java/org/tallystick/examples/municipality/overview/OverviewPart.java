package org.tallystick.examples.municipality.overview;

import org.tallystick.application.Application.Definition;
import org.tallystick.examples.municipality.Organisation;

/** What is agreed, done, billed and paid, and what waits. */
public final class OverviewPart {
    private OverviewPart() {}

    /** Registers the dossiers, orders and operations of this package. */
    public static void install(Organisation organisation, Definition application) {}
}
