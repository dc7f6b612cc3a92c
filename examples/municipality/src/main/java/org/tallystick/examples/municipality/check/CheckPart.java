package org.tallystick.examples.municipality.check;

import org.tallystick.application.Application.Definition;
import org.tallystick.examples.municipality.Organisation;

/** The page on which a stranger checks a certificate. */
public final class CheckPart {
    private CheckPart() {}

    /** Registers the dossiers, orders and operations of this package. */
    public static void install(Organisation organisation, Definition application) {}
}
