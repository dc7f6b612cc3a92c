package org.tallystick.examples.municipality.parties;

import org.tallystick.application.Application.Definition;
import org.tallystick.examples.municipality.Organisation;

/** The particulars and budgets of an organisation. */
public final class PartiesPart {
    private PartiesPart() {}

    /** Registers the dossiers, orders and operations of this package. */
    public static void install(Organisation organisation, Definition application) {}
}
