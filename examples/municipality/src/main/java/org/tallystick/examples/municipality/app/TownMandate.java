package org.tallystick.examples.municipality.app;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.api.Ledger;
import org.tallystick.application.KitOptions;
import org.tallystick.application.bootstrap.Mandate;
import org.tallystick.contract.Call;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contracts.agreement.Agreement;
import org.tallystick.contracts.entitlement.Entitlement;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.TownSubject;
import org.tallystick.examples.municipality.care.CarePart;
import org.tallystick.examples.municipality.certificates.CertificatesPart;
import org.tallystick.examples.municipality.polls.PollsPart;
import org.tallystick.model.PublicKey;
import org.tallystick.node.NodeApplication.Option;
import org.tallystick.node.NodeApplication.Values;

/** The permissions that governance must grant an organisation before the application can run. See {@code docs/who-can-do-what.md}. */
public final class TownMandate {
    private static final Option AUDITOR =
            new Option("auditor", "", "The organisation that audits the town and stores its listed dossiers");

    static final List<Option> OPTIONS = List.of(AUDITOR);

    /** Seven years after the last entitlement ends. */
    public static final int RETENTION_DAYS = 9 * 366;

    /** Long enough for a weekend. */
    public static final int CANCELLATION_HOURS = 72;

    private TownMandate() {}

    /** Builds the calls for the organisation that these settings describe. */
    static List<Call<?>> calls(Values values, Ledger ledger) {
        Mandate mandate = Mandate.of(values, ledger).retainFor(RETENTION_DAYS).cancellableWithin(CANCELLATION_HOURS);
        if (!values.text(KitOptions.AUDITS).isEmpty()) {
            return mandate.signIn(values, Town.AUDITOR).calls();
        }
        Set<TownSubject> subjects = TownSubject.read(values);
        mandate.signIn(values, staffRolesOf(subjects).toArray(String[]::new));
        if (subjects.contains(TownSubject.BENEFITS)) {
            mandate.office(Town.OFFICER, Entitlement.ISSUER, Entitlement.PAYER, MembersContract.GATEKEEPER)
                    .listedCustodians(listedCustodians(values, ledger));
        }
        if (subjects.contains(TownSubject.AGREEMENTS)) {
            addAgreements(mandate);
        }
        if (subjects.contains(TownSubject.CARE)) {
            mandate.office(CarePart.OFFICE);
        }
        if (subjects.contains(TownSubject.PAPERS)) {
            CertificatesPart.addMandate(mandate);
        }
        if (subjects.contains(TownSubject.POLLS)) {
            PollsPart.addMandate(mandate);
        }
        return mandate.calls();
    }

    /** Adds the permissions for agreements, in addition to those for the service and sign-in. */
    public static Mandate addAgreements(Mandate mandate) {
        return mandate.office(Organisation.BUDGET_HOLDER, Agreement.SIGNATORY);
    }

    private static List<String> staffRolesOf(Set<TownSubject> subjects) {
        return subjects.stream()
                .flatMap(subject -> switch (subject) {
                    case BENEFITS -> Stream.of(Town.OFFICER);
                    case PAPERS -> Stream.of(Town.CERTIFICATE_OFFICER);
                    case POLLS -> Stream.of(Town.POLL_OFFICER);
                    case AGREEMENTS -> Organisation.STAFF_ROLES.stream();
                    case CARE -> CarePart.STAFF_ROLES.stream();
                })
                .distinct()
                .toList();
    }

    private static List<PublicKey> listedCustodians(Values values, Ledger ledger) {
        return Stream.of(KitOptions.ORGANISATION, KitOptions.SECOND_CUSTODIAN, AUDITOR.key())
                .map(option -> Mandate.nodeOf(option, values, ledger))
                .distinct()
                .toList();
    }
}
