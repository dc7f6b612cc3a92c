package org.tallystick.node.internal;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceStatus;
import org.tallystick.contract.governance.OpenProposal;
import org.tallystick.model.Hash;

/**
 * Casts one governor's vote for one change: approves an open proposal of that change, or else proposes it. Not thread-safe.
 *
 * <p>Each vote is derived from on-chain state, so restarts, replicas and other governors that want the same change converge on
 * one proposal.
 */
public final class ProposalSubmitter {
    private final Ledger ledger;
    private final AccountClient governor;

    /** Proposals this governor is known to have approved, so that a manually retracted approval is not submitted again. */
    private final Set<Hash> approved = new HashSet<>();

    /** Creates a submitter that has not voted yet. */
    public ProposalSubmitter(Ledger ledger, AccountClient governor) {
        this.ledger = ledger;
        this.governor = governor;
    }

    /**
     * Votes unless the governor has done so. Blocks until the vote is final. Call it only while the change is undecided.
     *
     * @param isWanted whether a proposal makes exactly this change
     * @param isObsolete whether a new proposal may replace this one of the same governor
     * @param proposer submits a new proposal, and returns its id
     * @throws IllegalStateException if the governor cannot vote, or the proposal that it approved is no longer open
     */
    public void vote(Predicate<OpenProposal> isWanted, Predicate<OpenProposal> isObsolete, Supplier<Hash> proposer) {
        GovernanceStatus status = ledger.governance()
                .status()
                .join()
                .orElseThrow(() -> new IllegalStateException("this ledger has no governors"));
        if (status.governance().find(governor.id()).isEmpty()) {
            throw new IllegalStateException(
                    "the account " + governor.id() + " is not a governor; use the node of a governor");
        }
        List<OpenProposal> alive = status.open().stream()
                .filter(open -> open.proposal().isValidAt(ledger.config().epoch(), ledger.now()))
                .toList();
        List<OpenProposal> matching = alive.stream()
                .filter(isWanted)
                .filter(open -> open.proposal().atHeight() == 0)
                .toList();
        if (!matching.isEmpty()) {
            approveOne(matching);
        } else if (!approved.isEmpty()) {
            throw new IllegalStateException(
                    "its proposal is no longer open; a restart or a new call proposes it again");
        } else {
            requireNoOwnProposal(alive.stream().filter(isObsolete.negate()).toList());
            approved.add(proposer.get());
        }
    }

    /** Organisations that start concurrently each create a proposal. All of them then pick the first in the ledger's list. */
    private void approveOne(List<OpenProposal> matching) {
        if (matching.stream().anyMatch(open -> open.objections().contains(governor.id()))) {
            throw new IllegalStateException("this organisation's governor opposes it");
        }
        OpenProposal first = matching.get(0);
        if (!first.approvals().contains(governor.id()) && !approved.contains(first.id())) {
            governor.callForOutcome(new GovernanceContract.Approve(first.proposer(), first.id()))
                    .join()
                    .resultOrThrow();
        }
        approved.add(first.id());
    }

    /** A new proposal would replace the governor's open one, which may have been created manually or by a newer replica. */
    private void requireNoOwnProposal(List<OpenProposal> proposals) {
        for (OpenProposal open : proposals) {
            if (open.proposer().equals(governor.id())) {
                throw new IllegalStateException("it would replace this governor's open proposal " + open.id()
                        + "; wait for that one, or cancel it with the call GovernanceContract.Withdraw");
            }
        }
    }
}
