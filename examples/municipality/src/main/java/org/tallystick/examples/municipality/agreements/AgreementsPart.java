package org.tallystick.examples.municipality.agreements;

import org.tallystick.application.Application.Definition;
import org.tallystick.examples.municipality.Organisation;

/** The contract generator: terms, signatures, amendments, notice and transfer. */
public final class AgreementsPart {
    private AgreementsPart() {}

    /** Registers the dossiers, orders and operations of this package. */
    public static void install(Organisation organisation, Definition application) {
        application.keep(Wording.KIND);
    }
}
