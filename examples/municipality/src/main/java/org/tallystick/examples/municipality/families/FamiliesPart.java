package org.tallystick.examples.municipality.families;

/** What this package adds to the application. */
public final class FamiliesPart {
    private FamiliesPart() {}

    /** Registers its kinds of dossier and order at both nodes, and the operations that belong to this one. */
    public static void install(Town town, Application.Definition application) {}
}
