package org.tallystick.examples.municipality.certificates;

import org.tallystick.application.Application.Definition;
import org.tallystick.application.Mandate;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.Town;

/** Certificates: their kinds, requests, issuing, revoking, and the issuer's keys. */
public final class CertificatesPart {
    private CertificatesPart() {}

    /** Registers the dossiers, orders and operations of this package. */
    public static void install(Organisation organisation, Definition application) {}

    /** Adds what an organisation needs to issue certificates, beside its service and its sign-in. */
    public static void addMandate(Mandate mandate) {
        mandate.office(Town.OFFICER);
    }
}
