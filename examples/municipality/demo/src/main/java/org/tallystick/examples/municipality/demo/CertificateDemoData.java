package org.tallystick.examples.municipality.demo;

import java.util.List;
import java.util.stream.Stream;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateView;
import org.tallystick.examples.municipality.certificates.CertificateOperations.FindCertificates;
import org.tallystick.examples.municipality.demo.AgreementDemoData.RoleLink;

/** Seeds a new town with a certificate kind, a key and some certificates. Safe to rerun after a crash. */
public final class CertificateDemoData {
    private CertificateDemoData() {}

    /** Seeds the data and returns a URL for each role. The town must be running. */
    public static List<RoleLink> seed(DemoTown town) {
        CertificateDesk desk = new CertificateDesk(town).open();
        if (town.certificateOfficer(0).call(new FindCertificates("")).isEmpty()) {
            List<CertificateView> issued = desk.onPaper(
                    Stream.of(DemoResident.NEW_PARENT, DemoResident.PARENT_WITH_BENEFITS, DemoResident.SINGLE_ADULT)
                            .map(resident -> CertificateDesk.extract(resident.bsn()))
                            .toList());
            desk.revoke(issued.subList(2, 3));
        }
        String pages = town.uri() + "/app/#/";
        return List.of(
                new RoleLink("Resident", pages + "papers", "Sign in to get an extract, then choose what to show."),
                new RoleLink(
                        "Desk",
                        pages + "desk",
                        "Print an extract for BSN " + DemoResident.SINGLE_ADULT.bsn() + ", or revoke one."),
                new RoleLink(
                        "Landlord", pages + "check", "Check a code by camera, from a photo or as text; also offline."),
                new RoleLink(
                        "Notary",
                        pages + "notary",
                        "Drop files. A minute later, check the proof and add its outside witness."),
                new RoleLink(
                        "Advice", pages + "advice", "Five questions: does a ledger help, or is a database enough?"));
    }
}
