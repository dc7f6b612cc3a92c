package org.tallystick.examples.municipality.overview;

import java.util.Optional;
import org.tallystick.application.Kit;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * The user viewing the overview, with their current roles.
 *
 * @param person empty for an external supplier
 */
record Viewer(Party party, Optional<Hash> person, boolean isBudgetHolder, boolean isManager) {
    static Viewer of(Organisation organisation, AccountId key) {
        Kit kit = organisation.kit();
        if (key.equals(kit.service())) { // the work queue asks what waits for any budget holder
            return new Viewer(
                    organisation.party(), Optional.empty(), /* isBudgetHolder= */ true, /* isManager= */ false);
        }
        return new Viewer(
                organisation.partyOf(key),
                kit.personOf(key),
                kit.hasRole(key, Organisation.BUDGET_HOLDER),
                kit.hasRole(key, Organisation.MANAGER));
    }

    boolean signsTerms() {
        return isBudgetHolder || party.isOutside();
    }

    boolean keepsBooks() {
        return !party.isOutside() && (isBudgetHolder || isManager);
    }
}
