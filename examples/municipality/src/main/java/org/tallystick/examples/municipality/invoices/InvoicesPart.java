package org.tallystick.examples.municipality.invoices;

import org.tallystick.application.Application.Definition;
import org.tallystick.examples.municipality.Organisation;

/** Invoices as UBL, their pages and their proofs. */
public final class InvoicesPart {
    private InvoicesPart() {}

    /** Registers the dossiers, orders and operations of this package. */
    public static void install(Organisation organisation, Definition application) {}
}
