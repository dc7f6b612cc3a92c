package org.tallystick.testkit;

import static org.tallystick.testkit.BenchContracts.decoded;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.tallystick.api.LedgerAttachments.OpenAttachment;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceState;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.chain.GenesisState;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.ContractId;
import org.tallystick.model.ContractRef;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Receipt;
import org.tallystick.model.SignedTransaction;

/**
 * Tries contracts on a state in memory, as a node runs them: checked, loaded from their class files, under the brake, and with
 * the ledger's own execution and limits. Values cross as bytes, so a test uses its own record classes. Each call is a transaction
 * and a block of its own, one second after the one before. For one thread.
 *
 * <p>What has ended under the brake is executed once more with the instances that the test has given, and must end alike. So
 * coverage tools see the author's classes. Under a debugger that is left out, and a breakpoint stops once.
 */
public final class ContractBench {
    /** The chain's id, unless it has a genesis. */
    public static final Hash CHAIN = Sha256.hash(Bytes.utf8("chain"));

    /** Without a genesis, the organisation that is responsible for the attachments of accounts that have none. */
    public static final String ORGANISATION = "bench";

    private static final List<ContractId> ALWAYS_THERE = List.of(
            AccessContract.ID,
            AccountsContract.ID,
            ApprovalsContract.ID,
            AttachmentsContract.ID,
            BridgeContract.ID,
            GovernanceContract.ID,
            TokenContract.ID);

    private final BenchContracts contracts;
    private final BenchChain chain;
    private final BenchMembers members;
    private final BenchCustody custody;
    private final BenchAuthority authority;
    private Optional<Receipt> lastReceipt = Optional.empty();

    /**
     * With four validators, one governor, and the built-in contracts {@code access}, {@code accounts}, {@code approvals},
     * {@code attachments}, {@code bridge}, {@code governance} and {@code token}. Every account exists and can send, until {@link #admit} is used or a
     * {@link MembersContract} is given.
     *
     * @throws IllegalArgumentException with all findings, if a node would refuse the code of a contract
     */
    public ContractBench(Contract<?>... contracts) {
        this(Optional.empty(), new BenchContracts(List.of(contracts), true));
    }

    /**
     * With the state that a ledger begins with, and all contracts that its genesis lists. Where the genesis has a contract's code,
     * that runs. The bench can sign only for accounts of {@link #account}. With an economy they pay fees; see {@link #receipt}.
     *
     * @throws IllegalArgumentException as the other constructor, or if a contract's records do not fit the genesis
     */
    public ContractBench(Genesis genesis, Contract<?>... contracts) {
        this(Optional.of(genesis), new BenchContracts(List.of(contracts), true));
    }

    ContractBench(Optional<Genesis> given, BenchContracts contracts) {
        Genesis genesis = given.orElse(BenchMembers.FOUNDERS);
        Hash chainId = given.map(own -> GenesisState.header(own).chainId()).orElse(CHAIN);
        this.contracts = contracts;
        this.chain = new BenchChain(chainId, genesis.config(), contracts, given.isEmpty());
        this.members = new BenchMembers(this, chain, contracts, genesis);
        this.custody = new BenchCustody(this, chain, members);
        this.authority = new BenchAuthority(this, chain, contracts, members);
        if (given.isPresent()) {
            chain.write(GenesisState.changes(genesis));
            for (ContractRef listed : genesis.contracts()) {
                listed.code().ifPresentOrElse(contracts::begin, () -> contracts.addBuiltIn(listed.id()));
            }
        } else {
            ALWAYS_THERE.forEach(contracts::addBuiltIn);
            chain.accountOf(BenchMembers.GOVERNOR);
            chain.write(GovernanceContract.ID, GovernanceState.of(genesis.config()));
            if (contracts.has(MembersContract.ID)) {
                members.close();
            }
        }
    }

    // Accounts

    /** The account of a name; the same name gives the same one. */
    public AccountId account(String name) {
        return chain.accountOf(MockSigner.numbered(name.hashCode()));
    }

    /** The key with which an account signs here, unless a call changes it. */
    public Signer signer(AccountId account) {
        return chain.signer(account);
    }

    /**
     * Has the governors admit an account to an organisation, and that too if it is new. From the first use on the ledger is a
     * closed one: only admitted accounts can send, and get a role. Takes no time.
     *
     * @return the account
     * @throws IllegalStateException when the governors cannot
     */
    public AccountId admit(AccountId account, String organisation) {
        prepare(() -> members.admit(organisation, account));
        return account;
    }

    /**
     * Has the governors grant a role without a limit of time or amount; for others, {@link #decide} on a {@code Grant}. Takes no time.
     *
     * @param scope empty for everywhere
     * @return the account
     * @throws IllegalStateException when the governors cannot
     */
    public AccountId grant(AccountId account, String role, String scope) {
        AccessContract.Holder holder = new AccessContract.Holder(role, account, scope);
        prepare(() -> decide(new AccessContract.Grant(holder, AccessContract.Terms.UNLIMITED)));
        return account;
    }

    private void prepare(BenchChain.Preparation calls) {
        try {
            chain.prepare(calls);
        } catch (ContractRevert e) {
            throw new IllegalStateException("the governors' call reverts: " + e.getMessage(), e);
        }
    }

    // Time

    /** The next call's block time: 2023-11-14T22:13:21Z at first, then a second more for each call, plus any {@link #advance}. */
    public Instant now() {
        return chain.now();
    }

    /** Moves the time of the next block ahead, without adding a block. */
    public void advance(Duration by) {
        chain.advance(by);
    }

    /** Moves the time of the next block to an instant; throws {@link IllegalArgumentException} if that is before {@link #now}. */
    public void advanceTo(Instant time) {
        chain.advanceTo(time);
    }

    /** Lets empty blocks pass, each of one second. */
    public void skip(long blocks) {
        chain.skip(blocks);
    }

    /** The height of the next call. */
    public long nextHeight() {
        return chain.nextHeight();
    }

    /** The hash of the block at a height. */
    public static Hash hashOf(long height) {
        return Sha256.hash(Bytes.utf8("block " + height));
    }

    /** Sets the ledger's time zone, which is UTC by default; see {@link Parameters.Builder#timeZone(ZoneId)}. */
    public void timeZone(ZoneId zone) {
        String rule = Parameters.DEFAULT.toBuilder().timeZone(zone).build().timeZone();
        chain.write(GovernanceContract.ID, GovernanceState.ofTimeZone(rule));
    }

    // Versions

    /**
     * Runs the contracts of a released jar in place of those of the same ids that this bench was given. The given ones still
     * encode and decode, until {@link #upgrade(Contract)} brings them into force. A contract gets its default settings.
     *
     * @return this bench
     * @throws IllegalArgumentException when the jar has no class of such a contract; and as {@link #startFrom(ContractCode)}
     */
    public ContractBench startFrom(Path releasedJar) throws IOException {
        return startFrom(releasedJar, Map.of());
    }

    /** The same with the settings that were released: a JSON object for the simple name of each class that gets some. */
    public ContractBench startFrom(Path releasedJar, Map<String, String> settings) throws IOException {
        contracts.codeIn(releasedJar, settings).forEach(this::startFrom);
        return this;
    }

    /**
     * The same for the code of one version, as a ledger has it.
     *
     * @throws IllegalArgumentException when a node would refuse it, or the given contract's records have another meaning in it
     * @throws IllegalStateException after the first call
     */
    public ContractBench startFrom(ContractCode released) {
        if (chain.nextHeight() > 1) {
            throw new IllegalStateException("a bench starts from a version before its first call; use upgrade");
        }
        contracts.begin(released);
        return this;
    }

    /**
     * Brings a contract's next version into force, or a new contract; the state stays.
     *
     * @throws IllegalArgumentException with all findings, if a ledger that has had the earlier versions would refuse the release
     */
    public void upgrade(Contract<?> next) {
        contracts.upgrade(next);
    }

    /** The same for a version in between, of which the test has only the code. */
    public void upgrade(ContractCode next) {
        contracts.upgrade(next);
    }

    // Calls and queries

    /**
     * Executes a call; its changes stay when it succeeds. Its attachments are deposited first, and a retention class that is
     * missing is made: for ten years, without a call-off period.
     *
     * @throws ContractRevert when a contract reverts it; {@link ContractRevert#reason()} has the record
     * @throws IllegalStateException when it fails on the ledger, is rejected, or is stopped by the brake. It says why, and has what
     *     the contract threw as its cause
     */
    public <R> R call(AccountId sender, Call<R> call) throws ContractRevert {
        ContractCodec codec = contracts.codecOf(call.getClass());
        deposit(sender, call);
        Bytes answer = call(sender, codec.id(), codec.encode(call));
        return decoded(() -> codec.answer(call, answer));
    }

    /**
     * Executes several calls in one transaction, all or none; see {@link #call(AccountId, Call)}.
     *
     * @throws ContractRevert whose {@link ContractRevert#call()} is the place of the call that reverts
     */
    public BatchContract.Answers callAll(AccountId sender, Call<?>... calls) throws ContractRevert {
        List<Call<?>> all = List.of(calls);
        for (Call<?> call : all) {
            deposit(sender, call);
        }
        Bytes answers = call(
                sender,
                BatchContract.ID,
                BatchContract.Batch.of(all, contracts::codecOf).encode());
        return decoded(() -> new BatchContract.Answers(all, contracts::codecOf, answers));
    }

    /** As {@link #runDue(AccountId)}, signed by an account without rights; on a ledger with members, by the first governor. */
    public int runDue() throws ContractRevert {
        return runDue(members.keeper());
    }

    /**
     * Does one round of a node's keeper: makes the calls that the contracts' queries {@code Due} list now, each in a block.
     *
     * @param signer must be able to write; the sender of the calls is {@link BatchContract#KEEPER}
     * @return how many it has made
     * @throws ContractRevert when one reverts
     * @throws IllegalStateException when no contract has such a query
     */
    public int runDue(AccountId signer) throws ContractRevert {
        int made = 0;
        for (BatchContract.RunDue due : DueCalls.of(contracts.running(), chain)) {
            try {
                call(signer, due);
                made++;
            } catch (ContractRevert e) {
                if (!(e.reason().orElse(null) instanceof BatchContract.NotDue)) { // an earlier call may have settled it
                    throw e;
                }
            }
        }
        return made;
    }

    /** Executes a call of the first contract in its own encoding; see {@link #call(AccountId, Call)}. */
    public Bytes call(AccountId sender, Bytes call) throws ContractRevert {
        return call(sender, contracts.first(), call);
    }

    /**
     * Makes calls as the governors, all or none: they propose and approve them, and wait for their delay if they have one.
     *
     * @throws ContractRevert with the reason of the call that reverts
     */
    public void decide(Call<?>... calls) throws ContractRevert {
        authority.decide(List.of(calls));
    }

    /**
     * Makes a call as an office, in an order that two made-up persons sign. Only its step takes time. Give roles to
     * {@code office.account()} with {@link #grant}; on a ledger with members, {@link #admit} it first.
     *
     * @throws ContractRevert with the reason for which the step fails
     */
    public <R> R order(ApprovalsContract.Office office, Call<R> call) throws ContractRevert {
        return orderAll(office, call).of(call);
    }

    /** The same for several calls in one step, all or none. */
    public BatchContract.Answers orderAll(ApprovalsContract.Office office, Call<?>... calls) throws ContractRevert {
        ApprovalsContract.StepResult result = call(members.keeper(), approve(office, calls));
        if (result.failure().isPresent()) {
            ApprovalsContract.StepFailure failure = result.failure().get();
            throw typed(failure.reverted(), failure.code()).inCall(failure.call());
        }
        return decoded(() -> new BatchContract.Answers(List.of(calls), contracts::codecOf, result.answers()));
    }

    /** Prepares and approves such an order, and lets it wait. Any account can send the answer within ten minutes. Takes no time. */
    public ApprovalsContract.Run approve(ApprovalsContract.Office office, Call<?>... calls) throws ContractRevert {
        return authority.approve(office, List.of(calls));
    }

    private Bytes call(AccountId sender, ContractId contract, Bytes call) throws ContractRevert {
        chain.requireReadable(contract, call);
        BenchRun run = run(chain.sign(sender, contract, call));
        Outcome outcome = run.receipt().outcome();
        if (outcome instanceof Outcome.Reverted reverted) {
            throw typed(reverted, run.thrown().map(Throwable::getMessage).orElse(reverted.code()));
        } else if (outcome instanceof Outcome.Failed failed) {
            String why = run.thrown().map(thrown -> ", " + thrown).orElse("");
            throw new IllegalStateException(
                    "the call fails on the ledger: " + failed.cause() + why,
                    run.thrown().orElse(null));
        }
        return ((Outcome.Succeeded) outcome).result();
    }

    /**
     * Executes a transaction as a ledger would that gets it now.
     *
     * @throws IllegalStateException when the ledger rejects it
     */
    public Receipt execute(SignedTransaction transaction) {
        return run(transaction).receipt();
    }

    private BenchRun run(SignedTransaction transaction) {
        BenchRun run = chain.execute(transaction);
        lastReceipt = Optional.of(run.receipt());
        return run;
    }

    /**
     * Answers a query. What the contract throws reaches the test.
     *
     * @throws IllegalStateException when the brake stops it
     */
    public <R> R query(Query<R> query) throws ContractRevert {
        ContractCodec codec = contracts.codecOf(query.getClass());
        Bytes answer = query(codec.id(), codec.encode(query));
        return decoded(() -> codec.answer(query, answer));
    }

    /** Answers a query of the first contract in its own encoding. */
    public Bytes query(Bytes request) throws ContractRevert {
        return query(contracts.first(), request);
    }

    private Bytes query(ContractId contract, Bytes request) throws ContractRevert {
        try {
            return chain.query(contract, request);
        } catch (ContractRevert e) {
            throw typed(new Outcome.Reverted(e.contract().orElse(contract), e.code(), e.values()), e.getMessage());
        }
    }

    /** The exception for a revert, with its reason in the test's own classes if they have it. */
    private ContractRevert typed(Outcome.Reverted reverted, String message) {
        Optional<ContractCodec> codec =
                contracts.codecOf(reverted.contract()).filter(own -> own.knows(reverted.code()));
        ContractRevert revert = codec.isPresent()
                ? new ContractRevert(decoded(() -> codec.get().reason(reverted)))
                : new ContractRevert(reverted.code(), message);
        return reverted.call().isPresent() ? revert.inCall(reverted.call().getAsInt()) : revert;
    }

    /** Signs a statement for a contract that takes it. */
    public <T extends Statement> Signed<T> sign(AccountId account, T statement) {
        return contracts.codecOf(statement.getClass()).sign(chain.chainId(), statement, account, signer(account));
    }

    // Attachments

    private void deposit(AccountId sender, Call<?> call) throws ContractRevert {
        for (Map.Entry<Attachment<?>, ?> attached :
                contracts.codecOf(call.getClass()).attachments(call)) {
            custody.deposit(sender, attached.getKey());
        }
    }

    /**
     * Opens an attachment that a call on this bench has named.
     *
     * @param purpose that of a grant; the person that it is about needs none
     * @throws ContractRevert when it is erased, or the reader may not read it
     */
    public OpenAttachment read(Hash commitment, AccountId reader, String purpose) throws ContractRevert {
        return custody.read(commitment, reader, purpose);
    }

    /** The keys of nodes that can hold an organisation's attachments, for a test that makes a {@code SetClass} itself. */
    public List<PublicKey> holders(String organisation) {
        List<PublicKey> nodes = new ArrayList<>();
        prepare(() -> nodes.addAll(members.holders(organisation)));
        return List.copyOf(nodes);
    }

    // What has happened

    /** What the last call announced, as far as the test's classes have those events; nothing if it did not succeed. */
    public List<Event> events() {
        List<Event> events = new ArrayList<>();
        for (ContractEvent event : receipt().events()) {
            contracts
                    .codecOf(event.contract())
                    .filter(codec -> codec.knows(event.name()))
                    .ifPresent(codec -> events.add(decoded(() -> codec.event(event))));
        }
        return events;
    }

    /** The receipt of the last call that was executed. */
    public Receipt receipt() {
        return lastReceipt.orElseThrow(() -> new IllegalStateException("nothing was executed yet"));
    }

    /** The root of the state, as headers have it. */
    public Hash stateRoot() {
        return chain.stateRoot();
    }

    /** A copy of the first contract's state. */
    public SortedMap<Bytes, Bytes> state() {
        return state(contracts.first());
    }

    /** A copy of any contract's state; empty if the bench lacks the contract. */
    public SortedMap<Bytes, Bytes> state(ContractId contract) {
        return Collections.unmodifiableSortedMap(chain.stateOf(contract));
    }

    /** Replaces the first contract's state without a call. */
    public void replaceState(Map<Bytes, Bytes> replacement) {
        chain.replaceStateOf(contracts.first(), replacement);
    }
}
