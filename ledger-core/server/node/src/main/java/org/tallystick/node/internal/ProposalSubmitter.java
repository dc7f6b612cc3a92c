package org.tallystick.node.internal;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallOutcome;
import org.tallystick.api.Ledger;
import org.tallystick.contract.Call;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceStatus;
import org.tallystick.contract.governance.OpenProposal;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.internal.common.runtime.ServiceFutures;
import org.tallystick.model.Hash;

/**
 * Casts one governor's vote for one change: approves an open proposal of that change, or else proposes it. Not thread-safe.
 *
 * <p>Each vote is derived from on-chain state, so restarts, replicas and other governors that want the same change converge on
 * one proposal.
 */
public final class ProposalSubmitter {
    /** Longer than a call's validity period. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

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
        if (status().governance().find(governor.id()).isEmpty()) {
            throw new IllegalStateException(
                    "the account " + governor.id() + " is not a governor; use the node of a governor");
        }
        List<OpenProposal> alive = find(open -> true);
        List<OpenProposal> matching = alive.stream()
                .filter(isWanted)
                .filter(open -> open.proposal().atHeight() == 0)
                .toList();
        if (opposes(matching)) {
            throw new IllegalStateException("this organisation's governor opposes it");
        } else if (!matching.isEmpty()) {
            approveFirst(matching);
        } else if (!approved.isEmpty()) {
            throw new IllegalStateException(
                    "its proposal is no longer open; a restart or a new call proposes it again");
        } else {
            requireNoOwnProposal(alive.stream().filter(isObsolete.negate()).toList());
            approved.add(proposer.get());
        }
    }

    /**
     * Votes for a caller that does not try again, such as a command: proposes unless a copy is open, and approves every copy.
     * Concurrent governors may create several, but each sees the earliest, which therefore gets all approvals. Blocks.
     *
     * @param isDecided asked after each approval; true ends the voting
     * @return the result of each call, by proposal id
     */
    public Map<Hash, CallOutcome<?>> voteOnce(Proposal proposal, BooleanSupplier isDecided) {
        Predicate<OpenProposal> isCopy = open -> isCopy(open, proposal);
        List<OpenProposal> copies = find(isCopy);
        Map<Hash, CallOutcome<?>> results = new LinkedHashMap<>();
        if (copies.isEmpty()) {
            CallOutcome<Hash> proposed = propose(proposal);
            results.put(proposed.resultOrThrow(), proposed);
            copies = find(isCopy.and(open -> !open.approvals().contains(governor.id())));
        }
        for (OpenProposal open : copies) {
            results.put(open.id(), approve(open));
            if (isDecided.getAsBoolean()) {
                break;
            }
        }
        return results;
    }

    /** Returns whether an open proposal has the calls and the earliest height of another, which makes them one decision. */
    public static boolean isCopy(OpenProposal open, Proposal of) {
        return open.proposal().atHeight() == of.atHeight()
                && open.proposal().calls().equals(of.calls());
    }

    /** Returns the matching proposals that can still pass. Blocks. */
    public List<OpenProposal> find(Predicate<OpenProposal> filter) {
        return status().open().stream()
                .filter(open -> open.proposal().isValidAt(ledger.config().epoch(), ledger.now()))
                .filter(filter)
                .toList();
    }

    /** Returns whether the governor has objected to any of the proposals. */
    public boolean opposes(List<OpenProposal> proposals) {
        return proposals.stream().anyMatch(open -> open.objections().contains(governor.id()));
    }

    /** Approves the first in the ledger's order, so that governors who proposed concurrently agree on one. Blocks. */
    public void approveFirst(List<OpenProposal> matching) {
        OpenProposal first = matching.get(0);
        if (!first.approvals().contains(governor.id()) && !approved.contains(first.id())) {
            approve(first).resultOrThrow();
        }
        approved.add(first.id());
    }

    /** Submits a proposal, which replaces the governor's open one. Blocks. */
    public CallOutcome<Hash> propose(Proposal proposal) {
        return call(new GovernanceContract.Propose(proposal));
    }

    private CallOutcome<?> approve(OpenProposal open) {
        return call(new GovernanceContract.Approve(open.proposer(), open.id()));
    }

    /** An interrupt ends the wait, so that a service can close. */
    private <R> CallOutcome<R> call(Call<R> call) {
        return ServiceFutures.join(governor.callForOutcome(call), TIMEOUT);
    }

    private GovernanceStatus status() {
        return ledger.governance()
                .status()
                .join()
                .orElseThrow(() -> new IllegalStateException("this ledger has no governors"));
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
