package org.tallystick;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.contract.Call;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.registry.Versions;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.LedgerException;
import org.tallystick.node.internal.ContractComparison;
import org.tallystick.node.internal.MemberCard;
import org.tallystick.node.internal.ProposalSubmitter;
import org.tallystick.node.internal.ReleaseProposer;

/** A change that one governor votes for, and then waits for. Used by one thread at a time. */
interface GovernanceGoal {
    /**
     * Votes if that is still needed, and returns whether the change is in effect on this node. Blocks.
     *
     * @throws RuntimeException if the change cannot be made
     */
    boolean advance();

    /** Returns the goal of activating contract code. */
    static GovernanceGoal release(Ledger ledger, AccountClient governor, List<ContractCode> codes) {
        ContractComparison comparison = new ContractComparison(ledger);
        ReleaseProposer proposer = new ReleaseProposer(ledger, governor, codes);
        return () -> {
            Versions versions = comparison.versions();
            boolean isComplete = true;
            for (ContractCode code : codes) {
                int active = versions.versionOf(code.id().name());
                if (code.version() <= active && !comparison.isActive(code)) {
                    throw new LedgerException("the ledger runs other code as version " + active + " of " + code.id()
                            + "; set the version in " + code.mainClass() + " to " + (active + 1));
                }
                isComplete &= code.version() <= active;
            }
            if (!isComplete) {
                proposer.step();
            }
            return isComplete;
        };
    }

    /** Returns the goal of adding the validators that the ledger lacks, and of admitting their organisations if those are new. */
    static GovernanceGoal addValidators(Ledger ledger, AccountClient governor, List<MemberCard> cards) {
        return reconfigure(
                ledger,
                governor,
                config -> oneProposal(cards.stream()
                        .filter(card -> !config.validators().validators().contains(card.validator()))
                        .map(card -> withAdmission(
                                ledger,
                                card,
                                () -> ownerOfNode(ledger, card),
                                new Change.AddValidator(card.validator())))
                        .toList()));
    }

    /** Like {@link #addValidators}, for governors. The threshold becomes at least a majority. */
    static GovernanceGoal addGovernors(Ledger ledger, AccountClient governor, List<MemberCard> cards) {
        return reconfigure(
                ledger,
                governor,
                config -> oneProposal(cards.stream()
                        .filter(card ->
                                !config.governance().orElseThrow().governors().contains(card.governor()))
                        .map(card -> withAdmission(
                                ledger,
                                card,
                                () -> ownerOfAccount(ledger, card),
                                new Change.AddGovernor(card.governor())))
                        .toList()));
    }

    /**
     * Returns the calls of the next proposal. If not all fit in one, the admissions go first, so that the seats still change at
     * once, and new governors need not vote for the rest.
     *
     * @param byCard the admission of each card, if any, and then its change
     */
    private static List<Call<?>> oneProposal(List<List<Call<?>>> byCard) {
        List<Call<?>> all = byCard.stream().flatMap(List::stream).toList();
        boolean admitsFirst = all.size() >= Proposal.MAX_CALLS && all.size() > byCard.size();
        List<Call<?>> calls = new ArrayList<>();
        for (List<Call<?>> ofCard : byCard) {
            List<Call<?>> part = admitsFirst ? ofCard.subList(0, ofCard.size() - 1) : ofCard;
            if (calls.size() + part.size() < Proposal.MAX_CALLS) { // leaves room for the thresholds
                calls.addAll(part);
            }
        }
        return calls;
    }

    /**
     * Returns a change, after the admission of the card's organisation if that is new. Throws for a card that claims a member's
     * name, node or account.
     *
     * @param owner returns the organisation of the key that gets the seat
     */
    private static List<Call<?>> withAdmission(
            Ledger ledger, MemberCard card, Supplier<Optional<String>> owner, Call<?> change) {
        List<Call<?>> calls = new ArrayList<>();
        if (ledger.genesis().lists(MembersContract.ID)) {
            String name = card.validator().name();
            boolean isNew = ledger.query(new MembersContract.AllMembers())
                            .join()
                            .find(name)
                            .isEmpty()
                    && ownerOfNode(ledger, card).isEmpty()
                    && ownerOfAccount(ledger, card).isEmpty();
            if (isNew) {
                calls.addAll(card.admission(ledger));
            } else {
                requireMember(name, owner.get());
            }
        }
        calls.add(change);
        return calls;
    }

    private static Optional<String> ownerOfNode(Ledger ledger, MemberCard card) {
        return ledger.query(new MembersContract.AllMembers())
                .join()
                .organisationOf(card.validator().node());
    }

    private static Optional<String> ownerOfAccount(Ledger ledger, MemberCard card) {
        return ledger.query(new MembersContract.OrganisationOf(card.governor().account()))
                .join();
    }

    /** A member writes its own card, and must not gain a second vote under another name. */
    private static void requireMember(String name, Optional<String> owner) {
        if (!owner.equals(Optional.of(name))) {
            throw new LedgerException("the keys on the card of " + name + " do not belong to a member of that name;"
                    + " admit it first, with tallystick propose admit CARD");
        }
    }

    /** @param missing returns the calls that a configuration still needs */
    private static GovernanceGoal reconfigure(
            Ledger ledger, AccountClient governor, Function<LedgerConfig, List<Call<?>>> missing) {
        Map<List<Call<?>>, ProposalSubmitter> submitters = new HashMap<>(); // one for each proposal of the goal
        return () -> {
            LedgerConfig decided =
                    ledger.governance().status().join().orElseThrow().activeConfig(Long.MAX_VALUE);
            List<Call<?>> calls = missing.apply(decided);
            if (calls.isEmpty()) {
                return ledger.config().epoch() >= decided.epoch();
            } else if (ledger.config().epoch() >= decided.epoch()) { // otherwise another change must take effect first
                Proposal proposal = ledger.governance().proposal(calls.toArray(Call<?>[]::new));
                ProposalSubmitter submitter =
                        submitters.computeIfAbsent(calls, part -> new ProposalSubmitter(ledger, governor));
                submitter.vote(
                        open -> ProposalSubmitter.isCopy(open, proposal),
                        open -> false,
                        () -> propose(ledger, submitter, proposal));
            }
            return false;
        };
    }

    private static Hash propose(Ledger ledger, ProposalSubmitter submitter, Proposal proposal) {
        ledger.governance().preview(proposal, Locale.ENGLISH).join().obstacle().ifPresent(obstacle -> {
            throw new LedgerException("nothing was proposed, as it would revert: " + obstacle);
        });
        return submitter.propose(proposal).resultOrThrow();
    }
}
