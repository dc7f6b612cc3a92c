package org.tallystick.contract.governance;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.tallystick.model.AccountId;
import org.tallystick.model.Governance;
import org.tallystick.model.Hash;

/**
 * A proposal that has not been scheduled yet; each governor has at most one.
 *
 * @param id the transaction that made it
 * @param proposal what it says
 * @param approvals the governors that approve, in the order in which they did; the proposer first
 */
public record OpenProposal(Hash id, Proposal proposal, List<AccountId> approvals) {
    /** Copies the list. */
    public OpenProposal {
        Objects.requireNonNull(id, "id");
        approvals = List.copyOf(approvals);
        if (approvals.isEmpty()) {
            throw new IllegalArgumentException("a proposal is approved by its proposer");
        }
    }

    /** The governor that made it. */
    public AccountId proposer() {
        return approvals.get(0);
    }

    /** Whether enough governors approve. */
    public boolean isApproved(Governance governance) {
        return approvals.stream()
                        .filter(account -> governance.find(account).isPresent())
                        .count()
                >= governance.threshold();
    }

    OpenProposal approvedBy(AccountId governor) {
        List<AccountId> more = new ArrayList<>(approvals);
        more.add(governor);
        return new OpenProposal(id, proposal, more);
    }

    OpenProposal retractedBy(AccountId governor) {
        return new OpenProposal(
                id,
                proposal,
                approvals.stream().filter(one -> !one.equals(governor)).toList());
    }
}
