package org.tallystick.examples.municipality.letters;

import org.tallystick.application.Application;
import org.tallystick.examples.municipality.Town;

/** What this package adds to the application. */
public final class LettersPart {
    private LettersPart() {}

    /** Registers its kinds of dossier and order at both nodes, and the operations that belong to this one. */
    public static void install(Town town, Application.Definition application) {}
}
