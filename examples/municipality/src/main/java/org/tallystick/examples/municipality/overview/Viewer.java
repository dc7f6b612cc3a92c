package org.tallystick.examples.municipality.overview;

import java.util.List;
import java.util.Optional;
import org.tallystick.api.RevertedException;
import org.tallystick.application.Kit;
import org.tallystick.application.Request;
import org.tallystick.contract.access.AccessContract.RequireRole;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.SigningLimits;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/**
 * Who looks at the overview, and what that person may do now.
 *
 * @param person empty for an outside supplier
 * @param roles of the staff roles, those that the person has
 */
record Viewer(Kit kit, Party party, AccountId key, Optional<Hash> person, List<String> roles) {
    static Viewer of(Organisation organisation, Request request) {
        Kit kit = organisation.kit();
        AccountId key = request.caller();
        List<String> roles = Organisation.STAFF_ROLES.stream()
                .filter(role -> kit.hasRole(key, role))
                .toList();
        return new Viewer(kit, organisation.partyOf(request), key, kit.personOf(key), roles);
    }

    boolean isBudgetHolder() {
        return roles.contains(Organisation.BUDGET_HOLDER);
    }

    boolean signsTerms() {
        return isBudgetHolder() || party.isOutside();
    }

    /** To dispute needs no mandate. */
    boolean mayDispute() {
        return isBudgetHolder() || roles.contains(Organisation.MANAGER);
    }

    /** Whether the contract takes this person's signature under a statement of an amount. */
    boolean hasMandate(SigningLimits limits, long cents) {
        return covers(Organisation.BUDGET_HOLDER, limits.budgetHolder(), cents)
                || covers(Organisation.MANAGER, limits.manager(), cents);
    }

    /** The grant of a role can have an amount of its own, below that of the terms. */
    private boolean covers(String role, Amount limit, long cents) {
        if (!roles.contains(role) || cents > limit.units()) {
            return false;
        }
        try {
            kit.query(new RequireRole(key, role, party.host(), Amount.of(cents), kit.now()));
            return true;
        } catch (RevertedException beyondTheGrant) {
            return false;
        }
    }
}
