package org.tallystick.examples.municipality.work;

import org.tallystick.application.Application.Definition;
import org.tallystick.examples.municipality.Organisation;

/** Statements of work, and credits. */
public final class WorkPart {
    private WorkPart() {}

    /** Registers the dossiers, orders and operations of this package. */
    public static void install(Organisation organisation, Definition application) {}
}
