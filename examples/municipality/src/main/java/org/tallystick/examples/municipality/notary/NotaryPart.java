package org.tallystick.examples.municipality.notary;

import org.tallystick.application.Application.Definition;
import org.tallystick.examples.municipality.Organisation;

/** The notary: proof that documents existed. */
public final class NotaryPart {
    private NotaryPart() {}

    /** Registers the dossiers, orders and operations of this package. */
    public static void install(Organisation organisation, Definition application) {}
}
