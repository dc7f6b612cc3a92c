package org.tallystick.examples.municipality.statements;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Kit;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.SigningLimits;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.statements.WorkViews.WorkBar;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * A caller and its signing permissions. Used only for screens and lists; the contract enforces the rules.
 *
 * @param person the pseudonym; for an external supplier, the hash of its key
 */
record WorkSigner(Party party, Hash person, boolean isBudgetHolder, boolean isManager) {
    static WorkSigner of(Organisation organisation, AccountId key) {
        Kit kit = organisation.kit();
        if (key.equals(kit.service())) { // the work queue asks what waits for any budget holder
            return new WorkSigner(organisation.party(), key.hash(), /* isBudgetHolder= */ true, /* isManager= */ false);
        }
        return new WorkSigner(
                organisation.partyOf(key),
                kit.personOf(key).orElse(key.hash()),
                kit.hasRole(key, Organisation.BUDGET_HOLDER),
                kit.hasRole(key, Organisation.MANAGER));
    }

    boolean isApprover() {
        return isBudgetHolder || isManager;
    }

    /** Returns the maximum cents that this caller may sign per period. */
    long mandate(AgreementTerms terms) {
        SigningLimits limits = party.equals(terms.client()) ? terms.clientMandates() : terms.supplierMandates();
        return Math.max(
                isBudgetHolder ? limits.budgetHolder().units() : 0,
                isManager ? limits.manager().units() : 0);
    }

    /** The signature that a work statement currently needs from the caller's side. */
    Optional<WorkDecision> awaited(WorkRow work) {
        if (party.equals(work.supplier())) {
            return Optional.of(WorkDecision.APPROVE).filter(approve -> work.state() == WorkState.PREPARED);
        }
        return Optional.of(WorkDecision.ACCEPT).filter(accept -> work.state().awaitsClient());
    }

    /** The reason why the caller cannot provide that signature, if any. */
    Optional<WorkBar> bar(WorkRow work, AgreementTerms terms) {
        if (awaited(work).isEmpty()) {
            return Optional.empty();
        } else if (work.trail().preparer().person().equals(person)) {
            return Optional.of(WorkBar.PREPARER);
        } else if (mandate(terms) == 0) {
            return Optional.of(WorkBar.FUNCTION);
        }
        return Optional.of(WorkBar.MANDATE).filter(bar -> work.amount().units() > mandate(terms));
    }

    /** All decisions that the caller can sign on a work statement. A dispute needs no mandate. */
    List<WorkDecision> decisions(WorkRow work, AgreementTerms terms) {
        List<WorkDecision> decisions = new ArrayList<>();
        awaited(work).filter(decision -> bar(work, terms).isEmpty()).ifPresent(decisions::add);
        if (party.equals(work.supplier()) && (work.state().isOpen() || needsCorrection(work))) {
            decisions.add(WorkDecision.WITHDRAW);
        } else if (party.equals(work.client()) && work.state().awaitsClient() && isApprover()) {
            decisions.add(WorkDecision.DISPUTE);
        }
        return decisions;
    }

    static boolean needsCorrection(WorkRow work) {
        return work.state() == WorkState.DISPUTED || work.state() == WorkState.OUTDATED;
    }
}
