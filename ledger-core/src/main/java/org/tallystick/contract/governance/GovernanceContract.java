package org.tallystick.contract.governance;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Label;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.StateValue;
import org.tallystick.internal.common.contract.Decision;
import org.tallystick.internal.common.contract.SystemAccounts;
import org.tallystick.internal.common.contract.SystemContext;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.support.Experimental;

/**
 * Built-in contract for on-chain governance. Governors vote on proposals, which contain calls to any contract or a
 * {@link Change}.
 *
 * <p>One governor proposes, others approve, and each new validator proves that it has caught up. The last of these steps
 * executes the calls. If it is too early or a call reverts, the proposal waits for {@link Execute}. It also waits during the
 * {@linkplain Governance#delayMs timelock}, in which {@link Retract}, {@link Oppose} and {@link Withdraw} can cancel it. A
 * {@link Change} ends the epoch with the next block, which invalidates all other proposals; none can execute in between.
 */
public final class GovernanceContract extends RecordContract {
    /** The contract id. */
    public static final ContractId ID = Genesis.GOVERNANCE_CONTRACT;

    /** The sender of the calls in approved proposals. This account never has keys. */
    public static final AccountId ACCOUNT = SystemAccounts.GOVERNANCE;

    /** The contract version. */
    public static final int VERSION = 1;

    /** Maximum time for which a proposal stays open. */
    public static final Duration MAX_OPEN = Duration.ofDays(90);

    /** Submits and approves a governor's proposal, replacing its earlier one. Returns the proposal id. */
    public record Propose(Proposal proposal) implements Call<Hash> {}

    /**
     * Approves a proposal. A proposal with a release can still be approved after it has executed, which is consent to its code.
     *
     * @param proposer the proposing governor; ignored once the proposal has executed
     * @param proposal the proposal id
     */
    public record Approve(AccountId proposer, Hash proposal) implements Call<Void> {}

    /** Retracts the sender's vote on a proposal that has not executed yet. */
    public record Retract(AccountId proposer, Hash proposal) implements Call<Void> {}

    /** Votes against a proposal, replacing any approval. A proposal executes only if approvals outnumber objections. */
    public record Oppose(AccountId proposer, Hash proposal) implements Call<Void> {}

    /** Withdraws the sending governor's proposal. */
    public record Withdraw() implements Call<Void> {}

    /** Reports that a new validator has caught up; any account may send it. */
    public record Ready(Readiness readiness) implements Call<Void> {}

    /** Executes an approved proposal that previously was not yet due or reverted; any account may send it. */
    public record Execute(AccountId proposer, Hash proposal) implements Call<Void> {}

    /** Keeper query: returns the proposals ready for {@link Execute} at the given block time and height. */
    @Experimental
    public record Due(Instant now, long height) implements Query<List<Execute>> {}

    /** Returns the governors, the latest change and the open proposals. The configurations omit voting powers. */
    @Experimental
    public record Status() implements Query<GovernanceStatus> {}

    /** A proposal was submitted. */
    @Label(in = "en", value = "{sender} made a proposal.")
    @Label(in = "nl", value = "{sender} deed een voorstel.")
    @Experimental
    public record Proposed(Hash proposal) implements Event {}

    /** Another governor approved a proposal. */
    @Label(in = "en", value = "{sender} approved a proposal.")
    @Label(in = "nl", value = "{sender} keurde een voorstel goed.")
    @Experimental
    public record Approved(Hash proposal) implements Event {}

    /** A proposal is approved, and can be cancelled until its timelock expires. */
    @Label(in = "en", value = "The proposal is approved, and can be cancelled until {until}.")
    @Label(in = "nl", value = "Het voorstel is goedgekeurd, en kan tot {until} worden afgeblazen.")
    public record Delayed(Hash proposal, Instant until) implements Event {}

    /** A proposal has lost its approval. If it is approved again, its timelock restarts. */
    @Label(in = "en", value = "{sender} cancelled a proposal.")
    @Label(in = "nl", value = "{sender} blies een voorstel af.")
    @Experimental
    public record Cancelled(Hash proposal) implements Event {}

    /** A new validator has caught up. */
    @Experimental
    public record CaughtUp(PublicKey validator) implements Event {}

    /**
     * A change was scheduled; {@code configuration} is the hash of the configuration that takes effect after block
     * {@code boundary}.
     */
    @Experimental
    public record Scheduled(long boundary, Hash configuration) implements Event {}

    /** A proposal was executed. */
    @Label(in = "en", value = "The proposal was executed.")
    @Label(in = "nl", value = "Het voorstel is uitgevoerd.")
    public record Executed(Hash proposal) implements Event {}

    /** A proposal was approved, but one of its calls reverted; retry with {@link Execute}. */
    @Label(in = "en", value = "The proposal could not be executed yet: {code}.")
    @Label(in = "nl", value = "Het voorstel kon nog niet worden uitgevoerd: {code}.")
    public record Postponed(
            Hash proposal,
            @MaxBytes(64) String contract,
            @MaxBytes(64) String code) implements Event {}

    /** The call is allowed only in a proposal. */
    @Label(in = "en", value = "This requires a governance proposal.")
    @Label(in = "nl", value = "De bestuurders moeten hier samen over beslissen.")
    record NeedsProposal() implements Reason {}

    /** The sender is not a governor. */
    @Label(in = "en", value = "Only governors can do this.")
    @Label(in = "nl", value = "Alleen bestuurders kunnen dit doen.")
    record NotAGovernor() implements Reason {}

    /** No such proposal is open. */
    @Label(in = "en", value = "Account {proposer} has no open proposal {proposal}.")
    @Label(in = "nl", value = "Account {proposer} heeft geen open voorstel {proposal}.")
    record UnknownProposal(AccountId proposer, Hash proposal) implements Reason {}

    /** The proposal belongs to another epoch, has expired, or is valid for too long. */
    @Label(in = "en", value = "The proposal is for epoch {epoch} until {validUntil}, and is not valid now.")
    @Label(in = "nl", value = "Het voorstel is voor tijdvak {epoch} tot {validUntil}, en telt nu niet.")
    record ProposalVoid(long epoch, Instant validUntil) implements Reason {}

    /** The changes are incompatible with the active configuration or the engine; {@code LedgerGovernance.preview} reports why. */
    @Label(in = "en", value = "The changes are incompatible with the active configuration or the consensus engine.")
    @Label(in = "nl", value = "De wijzigingen passen niet bij wat nu geldt, of niet bij het consensusprotocol.")
    record ImpossibleChange() implements Reason {}

    /** A change has been scheduled and not yet taken effect. */
    @Label(in = "en", value = "Another change takes effect after block {boundary}.")
    @Label(in = "nl", value = "Een andere wijziging gaat in na blok {boundary}.")
    record ChangeUnderWay(long boundary) implements Reason {}

    /** No open proposal adds a validator with this key and node. */
    @Label(in = "en", value = "No open proposal adds this validator.")
    @Label(in = "nl", value = "Geen open voorstel voegt deze validator toe.")
    record NotExpected(PublicKey validator) implements Reason {}

    /** The readiness statement is stale, valid for too long, for a different chain, or not signed by its key. */
    @Label(in = "en", value = "The statement does not show that the validator follows this ledger.")
    @Label(in = "nl", value = "De verklaring toont niet dat de validator dit grootboek volgt.")
    record NotReady() implements Reason {}

    /** The proposal is still waiting for approvals, its execution time, or a new validator to become ready. */
    @Label(in = "en", value = "The proposal lacks approvals, or is waiting for its delay or a new validator.")
    @Label(in = "nl", value = "Het voorstel mist goedkeuringen, of wacht op zijn tijd of een nieuwe validator.")
    @Experimental
    public record NotDecided(int approvals) implements Reason {}

    /** Table key for a readiness statement. */
    @Experimental
    public record Candidate(PublicKey key, NodeId node) {
        static Candidate of(Validator validator) {
            return new Candidate(validator.key(), validator.node());
        }
    }

    // "decided" is the newest configuration; "before" stays active until the boundary of the change in "scheduled".
    final StateValue<Governance> governors = value("governors", Governance.class);
    final StateValue<LedgerConfig> before = value("before", LedgerConfig.class);
    final StateValue<ScheduledChange> scheduled = value("scheduled", ScheduledChange.class);
    final StateMap<AccountId, OpenProposal> proposals =
            unorderedTable("proposals", AccountId.class, OpenProposal.class);
    private final StateMap<Candidate, Instant> readyUntil =
            unorderedTable("readyUntil", Candidate.class, Instant.class);
    final StateValue<LedgerConfig> decided = value("decided", LedgerConfig.class);
    // The time zone of "decided", stored separately so that a date costs one small read. Absent means UTC.
    final StateValue<String> timeZone = value("timeZone", String.class);
    private final Consumer<LedgerConfig> engineCheck;

    /** Creates the contract for an engine that supports any validators and parameters. */
    public GovernanceContract() {
        this(config -> {});
    }

    /**
     * Creates the contract with a check that restricts proposals to configurations that the engine supports.
     *
     * @param engineCheck throws {@link IllegalArgumentException} with the reason for an unsupported configuration. It must be a
     *     pure function, since it affects transaction outcomes
     */
    public GovernanceContract(Consumer<LedgerConfig> engineCheck) {
        super(ID.name(), VERSION);
        labels("en", GovernanceLabels.ENGLISH);
        labels("nl", GovernanceLabels.DUTCH);
        this.engineCheck = Objects.requireNonNull(engineCheck, "requirement");
        call(Propose.class, this::propose);
        voidCall(Approve.class, this::approve);
        voidCall(Withdraw.class, (withdraw, context) -> {
            requireGovernor(context);
            drop(context, context.sender());
        });
        voidCall(
                Retract.class,
                (call, context) -> retractOrOppose(
                        call.proposer(), call.proposal(), open -> open.retractedBy(context.sender()), context));
        voidCall(
                Oppose.class,
                (call, context) -> retractOrOppose(
                        call.proposer(), call.proposal(), open -> open.opposedBy(context.sender()), context));
        voidCall(Ready.class, this::ready);
        voidCall(Execute.class, this::execute);
        voidCall(Change.AddValidator.class, this::change);
        voidCall(Change.RemoveValidator.class, this::change);
        voidCall(Change.ReplaceValidator.class, this::change);
        voidCall(Change.SetParameters.class, this::change);
        voidCall(Change.AddGovernor.class, this::change);
        voidCall(Change.RemoveGovernor.class, this::change);
        voidCall(Change.ReplaceGovernor.class, this::change);
        voidCall(Change.SetThresholds.class, this::change);
        voidCall(Change.SetDelay.class, this::change);
        query(
                Due.class,
                (due, state) -> GovernanceState.proposals(state).stream()
                        .filter(open -> isDecided(open, state, due.height(), due.now()))
                        .map(open -> new Execute(open.proposer(), open.id()))
                        .toList());
        query(Status.class, (status, state) -> GovernanceState.storedStatus(state));
    }

    private static void requireProposal(CallContext context) throws ContractRevert {
        if (!context.sender().equals(ACCOUNT)) {
            throw new ContractRevert(new NeedsProposal());
        }
    }

    /** All changes in a proposal take effect together in the next epoch. */
    private void change(Change change, CallContext context) throws ContractRevert {
        requireProposal(context);
        long epoch =
                GovernanceState.storedActiveConfig(context, context.height()).epoch() + 1;
        LedgerConfig previous = decidedWithPowers(context);
        LedgerConfig next = applyOrRevert(previous, () -> List.of(change), context);
        if (!next.parameters().timeZone().equals(previous.parameters().timeZone())) {
            timeZone.set(context, next.parameters().timeZone());
        }
        ValidatorSet set = next.validators();
        next = next.with(new ValidatorSet(epoch, set.validators(), set.powers()));
        decided.set(context, StoredPowers.strip(next));
        StoredPowers.row(((SystemContext) context).config(), next).ifPresent(row -> context.put(StoredPowers.KEY, row));
    }

    /** No change adds voting powers to an unweighted set, so calls on such a ledger are not charged for reading them. */
    private LedgerConfig decidedWithPowers(CallContext context) {
        LedgerConfig stored = decided.get(context).orElseThrow();
        return ((SystemContext) context).config().validators().hasPowers()
                ? StoredPowers.restore(stored, context)
                : stored;
    }

    /** Reverts while a scheduled change is waiting for its epoch boundary. */
    private void requireNoPendingChange(CallContext context) throws ContractRevert {
        Optional<ScheduledChange> last = scheduled.get(context);
        if (last.isPresent() && last.get().boundary() >= context.height()) {
            throw new ContractRevert(new ChangeUnderWay(last.get().boundary()));
        }
    }

    private void requireGovernor(CallContext context) throws ContractRevert {
        requireNoPendingChange(context);
        if (GovernanceState.governance(context).find(context.sender()).isEmpty()) {
            throw new ContractRevert(new NotAGovernor());
        }
    }

    private Hash propose(Propose call, CallContext context) throws ContractRevert {
        Proposal proposal = call.proposal();
        requireGovernor(context);
        requireCurrent(proposal, context);
        if (proposal.validUntil().isAfter(context.timestamp().plus(MAX_OPEN))) {
            throw new ContractRevert(new ProposalVoid(proposal.epoch(), proposal.validUntil()));
        }
        ((SystemContext) context).checkProposedCalls(proposal.calls());
        applyOrRevert(
                GovernanceState.storedActiveConfig(context, context.height()),
                proposal::changes,
                context); // validation only
        drop(context, context.sender());
        Decision.recordProposal(context);
        OpenProposal open = new OpenProposal(
                context.transactionId(), proposal, List.of(context.sender()), List.of(), Optional.empty());
        context.emit(new Proposed(open.id()));
        executeIfDecided(storeVotes(open, context), context);
        return open.id();
    }

    private void approve(Approve call, CallContext context) throws ContractRevert {
        require(GovernanceState.governance(context).find(context.sender()).isPresent(), new NotAGovernor());
        if (((SystemContext) context).approveReleases(call.proposal())) {
            context.emit(new Approved(call.proposal()));
            return;
        }
        requireNoPendingChange(context);
        OpenProposal open = findOpen(call.proposer(), call.proposal(), context);
        if (!open.approvals().contains(context.sender())) {
            context.emit(new Approved(open.id()));
            open = storeVotes(open.approvedBy(context.sender()), context);
        }
        executeIfDecided(open, context);
    }

    /** Records a retraction or opposing vote. If cast by the proposer, it withdraws the proposal. */
    private void retractOrOppose(AccountId proposer, Hash id, UnaryOperator<OpenProposal> vote, CallContext context)
            throws ContractRevert {
        requireGovernor(context);
        OpenProposal open = findOpen(proposer, id, context);
        if (proposer.equals(context.sender())) {
            drop(context, proposer);
        } else {
            storeVotes(vote.apply(open), context);
        }
    }

    /** Stores a proposal after a vote, and emits an event if its timelock starts or is cancelled. */
    private OpenProposal storeVotes(OpenProposal voted, CallContext context) {
        OpenProposal open = voted.countedAt(context.timestamp(), GovernanceState.governance(context));
        proposals.put(context, open.proposer(), open);
        if (voted.runsFrom().isPresent() && open.runsFrom().isEmpty()) {
            context.emit(new Cancelled(open.id()));
        } else if (voted.runsFrom().isEmpty()) {
            open.runsFrom()
                    .filter(context.timestamp()::isBefore)
                    .ifPresent(time -> context.emit(new Delayed(open.id(), time)));
        }
        return open;
    }

    /** Records readiness only for proposed keys, so that arbitrary keys cannot grow the state. */
    private void ready(Ready call, CallContext context) throws ContractRevert {
        requireNoPendingChange(context);
        Readiness readiness = call.readiness();
        Candidate candidate = new Candidate(readiness.key(), readiness.node());
        require(isProposed(candidate, context), new NotExpected(readiness.key()));
        require(readiness.isValid(context), new NotReady());
        readyUntil.put(context, candidate, readiness.validUntil());
        context.emit(new CaughtUp(readiness.key()));
        for (OpenProposal open : GovernanceState.proposals(context)) {
            if (candidates(open).contains(candidate) && executeIfDecided(open, context)) {
                return; // one change at a time
            }
        }
    }

    private static boolean isProposed(Candidate candidate, CallContext context) {
        LedgerConfig active = GovernanceState.storedActiveConfig(context, context.height());
        return GovernanceState.proposals(context).stream()
                .filter(open -> isCurrent(open.proposal(), context))
                // filter first, as applying the changes is not metered
                .filter(open -> candidates(open).contains(candidate))
                .flatMap(open -> newValidators(active, open.proposal()).stream())
                .anyMatch(newValidator -> Candidate.of(newValidator).equals(candidate));
    }

    /** Returns the validators that must report readiness before a proposal can execute. */
    private static List<Validator> newValidators(LedgerConfig active, Proposal proposal) {
        return ConfigChanges.newValidators(active, ConfigChanges.apply(active, proposal.changes()));
    }

    private OpenProposal findOpen(AccountId proposer, Hash id, CallContext context) throws ContractRevert {
        OpenProposal open = proposals
                .get(context, proposer)
                .filter(found -> found.id().equals(id))
                .orElseThrow(() -> new ContractRevert(new UnknownProposal(proposer, id)));
        requireCurrent(open.proposal(), context);
        return open;
    }

    private static void requireCurrent(Proposal proposal, CallContext context) throws ContractRevert {
        if (!isCurrent(proposal, context)) {
            throw new ContractRevert(new ProposalVoid(proposal.epoch(), proposal.validUntil()));
        }
    }

    private static boolean isCurrent(Proposal proposal, CallContext context) {
        long epoch =
                GovernanceState.storedActiveConfig(context, context.height()).epoch();
        return proposal.isValidAt(epoch, context.timestamp());
    }

    /** Applies changes to a configuration; reverts if they are malformed, inapplicable, or unsupported by the engine. */
    private LedgerConfig applyOrRevert(LedgerConfig from, Supplier<List<Change>> changes, CallContext context)
            throws ContractRevert {
        try {
            LedgerConfig next = ConfigChanges.apply(from, changes.get());
            engineCheck.accept(next);
            ((SystemContext) context).checkConfigChange(from, next);
            return next;
        } catch (IllegalArgumentException e) {
            throw new ContractRevert(new ImpossibleChange());
        }
    }

    /** Returns whether the calls were executed. If one reverts, the last approval is retained. */
    private boolean executeIfDecided(OpenProposal open, CallContext context) {
        if (!isDecided(open, context, context.height(), context.timestamp())) {
            return false;
        }
        try {
            execute(open, context);
            return true;
        } catch (ContractRevert e) {
            context.emit(new Postponed(open.id(), e.contract().orElse(ID).name(), e.code()));
            return false;
        }
    }

    /** Whether a proposal can execute at the given block height and time. */
    private boolean isDecided(OpenProposal open, StateReader state, long height, Instant time) {
        Proposal proposal = open.proposal();
        LedgerConfig active = GovernanceState.storedActiveConfig(state, height);
        boolean isDelayOver =
                open.runsFrom().isPresent() && !time.isBefore(open.runsFrom().get());
        return proposal.isValidAt(active.epoch(), time)
                && proposal.atHeight() <= height
                && isDelayOver
                && newValidators(active, proposal).stream()
                        .allMatch(newValidator -> isReady(newValidator, state, time));
    }

    private boolean isReady(Validator newValidator, StateReader state, Instant time) {
        Optional<Instant> until = readyUntil.get(state, Candidate.of(newValidator));
        return until.isPresent() && !until.get().isBefore(time);
    }

    private void execute(Execute call, CallContext context) throws ContractRevert {
        requireNoPendingChange(context);
        OpenProposal open = findOpen(call.proposer(), call.proposal(), context);
        if (!isDecided(open, context, context.height(), context.timestamp())) {
            throw new ContractRevert(new NotDecided(open.approvals().size()));
        }
        execute(open, context);
    }

    private void execute(OpenProposal open, CallContext context) throws ContractRevert {
        LedgerConfig active = GovernanceState.storedActiveConfig(context, context.height());
        ((SystemContext) context)
                .callAll(
                        ThresholdCalls.inExecutionOrder(active, open.proposal()),
                        Decision.onProposal(open.id(), open.proposer(), open.approvals(), context));
        drop(context, open.proposer());
        context.emit(new Executed(open.id()));
        LedgerConfig next = decidedWithPowers(context);
        if (next.epoch() != active.epoch()) { // one of the calls was a Change
            replaceGovernors(next.governance().orElseThrow(), context);
            before.set(context, active);
            scheduled.set(context, new ScheduledChange(context.height() + 1, StoredPowers.strip(next)));
            context.emit(new Scheduled(context.height() + 1, ConfigCodec.hash(next)));
        }
    }

    /** Departing governors would no longer be able to withdraw their proposals. */
    private void replaceGovernors(Governance next, CallContext context) {
        for (Governor governor : GovernanceState.governance(context).governors()) {
            if (next.find(governor.account()).isEmpty()) {
                drop(context, governor.account());
            }
        }
        governors.set(context, next);
    }

    /** Removes a governor's proposal, and its new validators' readiness records unless another proposal also adds them. */
    private void drop(CallContext context, AccountId governor) {
        Optional<OpenProposal> old = proposals.get(context, governor);
        if (old.isEmpty()) {
            return;
        }
        proposals.remove(context, governor);
        List<Candidate> others = GovernanceState.proposals(context).stream()
                .flatMap(open -> candidates(open).stream())
                .toList();
        candidates(old.get()).stream()
                .filter(candidate -> !others.contains(candidate))
                .forEach(candidate -> readyUntil.remove(context, candidate));
    }

    private static List<Candidate> candidates(OpenProposal open) {
        return ConfigChanges.incomingValidators(open.proposal().changes()).stream()
                .map(Candidate::of)
                .toList();
    }
}
