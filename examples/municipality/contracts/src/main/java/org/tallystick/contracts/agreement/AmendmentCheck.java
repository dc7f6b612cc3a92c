package org.tallystick.contracts.agreement;

import static org.tallystick.contracts.agreement.AgreementChecks.isAtMost;
import static org.tallystick.contracts.agreement.AgreementChecks.require;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contracts.agreement.TermsRecords.AgreementRow;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.BelowAccepted;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.WrongAmendment;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** Validates what an amendment must preserve. Runs at the proposal and at each signature, since work continues meanwhile. */
record AmendmentCheck(AgreementTables tables) {
    /** Validates the amended terms and returns the party that they replace, if any. */
    Optional<Party> check(StateReader state, Hash id, AgreementRow row, AgreementTerms next) throws ContractRevert {
        AgreementTerms old = tables.terms(state, id, row.version());
        boolean hasClient = next.client().equals(old.client());
        boolean hasSupplier = next.supplier().equals(old.supplier());
        boolean isSameKind = next.cycle() == old.cycle() && (next.minCases() == 0) == (old.minCases() == 0);
        require((hasClient || hasSupplier) && isSameKind, new WrongAmendment());
        Amount spent = row.totals().spent();
        require(isAtMost(spent, next.maximum()), new BelowAccepted(spent));
        require(preservesPeriods(state, id, next) && preservesMilestones(state, id, old, next), new WrongAmendment());
        if (hasClient && hasSupplier) {
            return Optional.empty();
        }
        return Optional.of(hasClient ? old.supplier() : old.client());
    }

    private boolean preservesPeriods(StateReader state, Hash id, AgreementTerms next) {
        List<StateMap.Entry<Hash, WorkRow>> outermost = new ArrayList<>();
        for (WorkState accepted : List.of(WorkState.ACCEPTED, WorkState.BILLED)) {
            StateMap.Index<Hash, WorkRow>.Range works =
                    tables.worksByAgreement().entries(state).under(id, accepted);
            outermost.addAll(works.first(1));
            works.last().ifPresent(last -> outermost.add(last));
        }
        return outermost.stream()
                .map(work -> work.value().entry().period())
                .allMatch(period -> !period.atDay(1).isAfter(next.lastDay())
                        && !next.cycle().endOf(period).isBefore(next.firstDay()));
    }

    /** Milestones are identified by index, so an accepted milestone must keep its index and amount. */
    private boolean preservesMilestones(StateReader state, Hash id, AgreementTerms old, AgreementTerms next) {
        for (int i = 0; i < old.milestones().size(); i++) {
            boolean isKept = i < next.milestones().size()
                    && next.milestones().get(i).equals(old.milestones().get(i));
            if (!isKept && isAccepted(state, AgreementHashes.slotOfMilestone(id, i))) {
                return false;
            }
        }
        return true;
    }

    private boolean isAccepted(StateReader state, Hash slot) {
        return tables.places()
                .get(state, slot)
                .map(taken -> tables.works().get(state, taken.work()).orElseThrow())
                .filter(WorkStatementStore::isOwed)
                .isPresent();
    }
}
