package org.tallystick.examples.municipality.demo;

import java.util.List;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.signin.DemoResidentBroker;
import org.tallystick.contract.Blob;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.BenefitApplication.Income;
import org.tallystick.examples.municipality.applications.ApplicationOperations;
import org.tallystick.examples.municipality.applications.ApplicationOperations.ApplicationForm;
import org.tallystick.examples.municipality.applications.ApplicationOperations.ApplyForBenefits;
import org.tallystick.examples.municipality.applications.ApplicationOperations.MyApplications;
import org.tallystick.examples.municipality.schemes.SchemesPart.ListSchemes;
import org.tallystick.examples.municipality.schemes.SchemesPart.ListedScheme;
import org.tallystick.model.Bytes;

/** HTTP client that simulates a resident who applies for benefits. */
public final class ApplicationDesk {
    private static final Income INCOME = new Income(152_500, /* hasPartner= */ false);

    private ApplicationDesk() {}

    /** Signs a resident in, who applies for all open schemes unless she has ever applied. */
    public static void applyOnce(DemoTown town, DemoResident resident) {
        ApplicationClient client = town.client(town.key("session of " + resident.name()));
        DemoResidentBroker.signIn(client, resident.bsn());
        if (client.call(new MyApplications()).isEmpty()) {
            List<Scheme> schemes = town.officer(0).call(new ListSchemes()).stream()
                    .filter(listed -> !listed.hasEnded())
                    .map(ListedScheme::scheme)
                    .limit(ApplicationOperations.MAX_SCHEMES)
                    .toList();
            Blob payslip = Blob.of(Bytes.wrap(SampleEvidence.payslip(resident.fullName())));
            String remark = "Sinds mei werk ik minder uren.";
            client.call(new ApplyForBenefits(new ApplicationForm(
                    schemes, INCOME, "NL02ABNA0123456789", remark, /* wantsPaper= */ false, List.of(payslip))));
        }
    }
}
