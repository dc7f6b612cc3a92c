package org.tallystick.examples.municipality.holder;

import org.tallystick.application.Application;
import org.tallystick.examples.municipality.Town;

/** What this package adds to the application. */
public final class HolderPart {
    private HolderPart() {}

    /** Registers its kinds of dossier and order at both nodes, and the operations that belong to this one. */
    public static void install(Town town, Application.Definition application) {}
}
