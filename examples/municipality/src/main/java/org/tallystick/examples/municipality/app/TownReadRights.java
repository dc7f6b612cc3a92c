package org.tallystick.examples.municipality.app;

import java.util.Set;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.anchor.contract.Notary;
import org.tallystick.application.Definition;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.certificates.contract.Certificates;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contracts.entitlement.Entitlement;
import org.tallystick.examples.municipality.Offers;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.TownSubject;
import org.tallystick.examples.municipality.paper.Pins;

/**
 * The contracts that each staff role may read at its organisation's gateway. See {@code docs/who-can-do-what.md}.
 *
 * <p>No role reads {@code agreement}, since it has the terms and the care logs of all parties. Operations give the staff those of
 * their own organisation.
 */
final class TownReadRights {
    private TownReadRights() {}

    static void install(Set<TownSubject> subjects, boolean isOperator, Definition application) {
        if (subjects.contains(TownSubject.BENEFITS)) {
            application.readRights(
                    isOperator ? Town.OFFICER : Town.AUDITOR,
                    new Entitlement().id(),
                    new Offers().id(),
                    new Pins().id());
        }
        if (!isOperator) {
            // The auditor's pages verify who signed each order, and governors can also call the benefit contracts.
            application.readRights(Town.AUDITOR, ApprovalsContract.ID, GovernanceContract.ID);
        }
        if (subjects.contains(TownSubject.PAPERS)) {
            application.readRights(
                    Town.CERTIFICATE_OFFICER, new Certificates().id(), new Notary().id(), new Anchors().id());
        }
        if (subjects.contains(TownSubject.POLLS)) {
            application.readRights(Town.POLL_OFFICER, new Poll().id());
        }
    }
}
