package org.tallystick.contract.governance;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.model.AccountId;
import org.tallystick.model.Governance;
import org.tallystick.model.Hash;

/**
 * A proposal that has not run yet; each governor has at most one.
 *
 * @param id the transaction that made it
 * @param proposal its content
 * @param approvals the governors that approve, in the order in which they did; the proposer first
 * @param objections the governors that oppose it
 * @param runsFrom when the {@linkplain Governance#delayMs delay} ends, in block time; empty while the proposal is
 *     not {@linkplain #isApproved approved}
 */
public record OpenProposal(
        Hash id, Proposal proposal, List<AccountId> approvals, List<AccountId> objections, Optional<Instant> runsFrom) {
    /** Copies the lists. */
    public OpenProposal {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(runsFrom, "runsFrom");
        approvals = List.copyOf(approvals);
        objections = List.copyOf(objections);
        if (approvals.isEmpty()) {
            throw new IllegalArgumentException("a proposal is approved by its proposer");
        }
    }

    /** Returns the proposing governor. */
    public AccountId proposer() {
        return approvals.get(0);
    }

    /** Whether approvals reach the governance threshold and outnumber opposing votes. */
    public boolean isApproved(Governance governance) {
        long approving = countGovernors(approvals, governance);
        return approving >= governance.threshold() && approving > countGovernors(objections, governance);
    }

    private static long countGovernors(List<AccountId> accounts, Governance governance) {
        return accounts.stream()
                .filter(account -> governance.find(account).isPresent())
                .count();
    }

    OpenProposal carriedInto(long epoch) {
        Proposal carried = new Proposal(
                epoch,
                proposal.atHeight(),
                proposal.validUntil(),
                proposal.calls(),
                proposal.reason(),
                proposal.evidence());
        return new OpenProposal(id, carried, approvals, objections, runsFrom);
    }

    OpenProposal approvedBy(AccountId governor) {
        return new OpenProposal(id, proposal, with(approvals, governor), without(objections, governor), runsFrom);
    }

    OpenProposal opposedBy(AccountId governor) {
        return new OpenProposal(id, proposal, without(approvals, governor), with(objections, governor), runsFrom);
    }

    OpenProposal retractedBy(AccountId governor) {
        return new OpenProposal(id, proposal, without(approvals, governor), without(objections, governor), runsFrom);
    }

    /**
     * Returns a copy updated after a vote: the timelock starts when the proposal becomes approved, and resets if it loses
     * approval.
     */
    OpenProposal countedAt(Instant time, Governance governance) {
        Optional<Instant> from = isApproved(governance)
                ? Optional.of(runsFrom.orElse(time.plusMillis(governance.delayMs())))
                : Optional.empty();
        return new OpenProposal(id, proposal, approvals, objections, from);
    }

    private static List<AccountId> with(List<AccountId> accounts, AccountId account) {
        return Stream.concat(accounts.stream(), Stream.of(account)).distinct().toList();
    }

    private static List<AccountId> without(List<AccountId> accounts, AccountId account) {
        return accounts.stream().filter(other -> !other.equals(account)).toList();
    }
}
