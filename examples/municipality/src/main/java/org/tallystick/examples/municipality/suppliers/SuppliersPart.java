package org.tallystick.examples.municipality.suppliers;

import org.tallystick.application.Application.Definition;
import org.tallystick.examples.municipality.Organisation;

/** Outside suppliers, which have no node of their own. */
public final class SuppliersPart {
    private SuppliersPart() {}

    /** Registers the dossiers, orders and operations of this package. */
    public static void install(Organisation organisation, Definition application) {}
}
