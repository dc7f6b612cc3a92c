package org.tallystick.testkit;

import static org.tallystick.testkit.HarnessContracts.decoded;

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
import java.util.function.Supplier;
import org.tallystick.api.AsOf;
import org.tallystick.api.CallBatch;
import org.tallystick.api.HistoryQuery;
import org.tallystick.api.KeyHistory;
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
import org.tallystick.contract.StateMap;
import org.tallystick.contract.Statement;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceState;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.common.text.CallLimit;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.node.chain.GenesisState;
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
import org.tallystick.model.Transaction;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.decoder.SchemaDecoder;

/**
 * A unit test harness for smart contracts. It runs them on in-memory state as a node does: checked, loaded from their class
 * files, under the execution limiter, and with the ledger's own execution rules and limits. Values are passed as bytes, so a
 * test uses its own record classes. Each call is one transaction in its own block, one second after the previous block. Not
 * thread-safe.
 *
 * <p>The stack trace of a revert or failure starts with the lines of contract code, followed by those of the test.
 *
 * <p>A call that terminates under the limiter is executed again with the test's own instances, and must give the same result.
 * This lets coverage tools see the author's classes. Under a debugger the second execution is skipped, so a breakpoint is hit
 * once. Its result is ignored if a contract uses something that plain Java leaves unspecified, such as the order of a
 * {@code HashMap}, or takes from the machine, such as the locale of {@code String.format}.
 */
public final class ContractTestHarness {
    /** The chain id used when no genesis is given. */
    public static final Hash CHAIN = Sha256.hash(Bytes.utf8("chain"));

    /** The organisation responsible for the attachments of accounts without an organisation, if no genesis is given. */
    public static final String ORGANISATION = "bench";

    private static final List<ContractId> DEFAULT_CONTRACTS = List.of(
            AccessContract.ID,
            AccountsContract.ID,
            ApprovalsContract.ID,
            AttachmentsContract.ID,
            BridgeContract.ID,
            GovernanceContract.ID,
            KeyValueContract.ID,
            LogContract.ID,
            TokenContract.ID);

    private final HarnessContracts contracts;
    private final HarnessChain chain;
    private final HarnessMembers members;
    private final HarnessCustody custody;
    private final HarnessAuthority authority;
    private Optional<HarnessRun> lastRun = Optional.empty();
    private Optional<AccountId> lastSender = Optional.empty();

    /**
     * Creates a harness with four validators, one governor, and the built-in contracts {@code access}, {@code accounts},
     * {@code approvals}, {@code attachments}, {@code bridge}, {@code governance}, {@code kv}, {@code log} and {@code token}.
     * Every account exists and can send, until {@link #admit} is used or a {@link MembersContract} is given.
     *
     * @throws IllegalArgumentException with all findings, if a node would reject a contract's code
     */
    public ContractTestHarness(Contract<?>... contracts) {
        this(Optional.empty(), new HarnessContracts(List.of(contracts), true));
    }

    /**
     * Creates a harness with the initial state and all contracts of a genesis. Contract code in the genesis takes precedence.
     * The harness can sign only for accounts from {@link #account}. With an economy they pay fees; see {@link #receipt}.
     * With staking, every validator counts as online.
     *
     * @throws IllegalArgumentException as the other constructor, or if a contract's records do not fit the genesis
     */
    public ContractTestHarness(Genesis genesis, Contract<?>... contracts) {
        this(Optional.of(genesis), new HarnessContracts(List.of(contracts), true));
    }

    ContractTestHarness(Optional<Genesis> given, HarnessContracts contracts) {
        Genesis genesis = given.orElse(HarnessMembers.DEFAULT_GENESIS);
        Hash chainId = given.map(own -> GenesisState.header(own).chainId()).orElse(CHAIN);
        contracts.useProtocol(genesis.parameters().protocol());
        this.contracts = contracts;
        this.chain = new HarnessChain(chainId, genesis.config(), contracts, given.isEmpty());
        this.members = new HarnessMembers(this, chain, contracts, genesis);
        this.custody = new HarnessCustody(this, chain, members);
        this.authority = new HarnessAuthority(this, chain, contracts, members);
        if (given.isPresent()) {
            chain.write(GenesisState.changes(genesis));
            for (ContractRef listed : genesis.contracts()) {
                listed.code().ifPresentOrElse(contracts::startFrom, () -> contracts.addBuiltIn(listed.id()));
            }
        } else {
            DEFAULT_CONTRACTS.forEach(contracts::addBuiltIn);
            chain.accountOf(HarnessMembers.GOVERNOR);
            chain.write(GovernanceContract.ID, GovernanceState.of(genesis.config()));
            if (contracts.has(MembersContract.ID)) {
                members.close();
            }
        }
    }

    // Accounts

    /** Returns the test account with a name; the same name always gives the same account. */
    public AccountId account(String name) {
        return chain.accountOf(MockSigner.numbered(name.hashCode()));
    }

    /** Returns the key that signs for an account, unless a call changes it. */
    public Signer signer(AccountId account) {
        return chain.signer(account);
    }

    /**
     * Admits an account to an organisation through governance, creating the organisation if needed. The first use makes the
     * ledger closed: only admitted accounts can send or receive roles. Does not advance the clock.
     *
     * @return the account
     * @throws IllegalStateException if the governance call fails
     */
    public AccountId admit(AccountId account, String organisation) {
        prepare(() -> members.admit(organisation, account));
        return account;
    }

    /**
     * Grants a role through governance, without expiry or amount limit; for other grants, pass a {@code Grant} to
     * {@link #decide}. Does not advance the clock.
     *
     * @param scope empty for all scopes
     * @return the account
     * @throws IllegalStateException if the governance call fails
     */
    public AccountId grant(AccountId account, String role, String scope) {
        AccessContract.Holder holder = new AccessContract.Holder(role, account, scope);
        prepare(() -> decide(new AccessContract.Grant(holder, AccessContract.Terms.UNLIMITED)));
        return account;
    }

    private void prepare(HarnessChain.Preparation calls) {
        try {
            chain.prepare(calls);
        } catch (ContractRevert e) {
            throw new IllegalStateException("the governors' call reverts: " + e.getMessage(), e);
        }
    }

    // Time

    /** Returns the next call's block time: initially 2023-11-14T22:13:21Z, plus one second per call and any {@link #advance}. */
    public Instant now() {
        return chain.now();
    }

    /** Advances the next block's time without adding a block. */
    public void advance(Duration by) {
        chain.advance(by);
    }

    /** Moves the time of the next block to an instant; throws {@link IllegalArgumentException} if that is before {@link #now}. */
    public void advanceTo(Instant time) {
        chain.advanceTo(time);
    }

    /** Advances by a number of empty blocks, one second each. */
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
     * Runs the contracts of a released jar instead of the given contracts with the same ids. The given ones still encode and
     * decode, until {@link #upgrade(Contract)} activates them. Contracts get their default settings.
     *
     * @return this harness
     * @throws IllegalArgumentException if the jar has no class of such a contract; and as {@link #startFrom(ContractCode)}
     */
    public ContractTestHarness startFrom(Path releasedJar) throws IOException {
        return startFrom(releasedJar, Map.of());
    }

    /** Starts from a released jar with its released settings: JSON objects, keyed by simple class name. */
    public ContractTestHarness startFrom(Path releasedJar, Map<String, String> settings) throws IOException {
        contracts.codeIn(releasedJar, settings).forEach(this::startFrom);
        return this;
    }

    /**
     * Starts from the code of one version, as stored on a ledger.
     *
     * @throws IllegalArgumentException if a node would reject it, or the given contract's records are incompatible with it
     * @throws IllegalStateException after the first call
     */
    public ContractTestHarness startFrom(ContractCode released) {
        if (chain.nextHeight() > 1) {
            throw new IllegalStateException("startFrom must be called before the first call; use upgrade");
        }
        contracts.startFrom(released);
        return this;
    }

    /**
     * Activates a contract's next version, or a new contract. The state is preserved. An index that it adds is usable at once:
     * if the table has more than 100 rows, this builds it as the keepers would, without advancing the clock. With an economy,
     * the sender of the last call pays for that.
     *
     * @throws IllegalArgumentException with all findings, if a ledger with the earlier versions would reject the release
     */
    public void upgrade(Contract<?> next) {
        contracts.upgrade(next);
        buildIndexes(next.id());
    }

    /** Activates an intermediate version, of which the test has only the code. */
    public void upgrade(ContractCode next) {
        contracts.upgrade(next);
        buildIndexes(next.id());
    }

    private void buildIndexes(ContractId contract) {
        Supplier<AccountId> signer = () ->
                lastSender.filter(sender -> contracts.has(FeesContract.ID)).orElseGet(members::keeper);
        prepare(() -> HarnessIndexes.build(contract, contracts, chain, signer));
    }

    // Calls and queries

    /**
     * Executes a call or a {@link CallBatch}, and commits its changes if it succeeds. Its attachments are deposited first. A missing retention class
     * is created with ten years' retention and no cancellation period.
     *
     * @throws ContractRevert if a contract reverts it; {@link ContractRevert#reason()} has the record, and
     *     {@link ContractRevert#call()} the index in a batch
     * @throws IllegalStateException if it fails on the ledger, is rejected, or exceeds an execution limit. The message gives
     *     the reason, and the cause is the contract's exception
     */
    public <R> R call(AccountId sender, Call<R> call) throws ContractRevert {
        return call(sender, call, Optional.empty());
    }

    /**
     * Like {@link #call(AccountId, Call)}, with an idempotency key. A repeat of a successful call returns the first result without
     * running. Another call with a used key reverts with {@link Outcome#IDEMPOTENCY_KEY_REUSED}.
     *
     * @throws IllegalArgumentException unless the key has 1 to 128 printable ASCII characters
     */
    public <R> R call(AccountId sender, Call<R> call, String idempotencyKey) throws ContractRevert {
        return call(sender, call, Optional.of(Transaction.requireIdempotencyKey(idempotencyKey)));
    }

    @SuppressWarnings("unchecked") // a batch is a call whose R is Results
    private <R> R call(AccountId sender, Call<R> call, Optional<String> idempotencyKey) throws ContractRevert {
        if (call instanceof CallBatch batch) {
            return (R) callBatch(sender, batch.calls(), idempotencyKey);
        }
        ContractCodec codec = contracts.codecOf(call.getClass());
        deposit(sender, call);
        Bytes response = call(sender, codec.id(), codec.encode(call), idempotencyKey);
        return decoded(() -> codec.decodeResult(call, response));
    }

    private BatchContract.Results callBatch(
            AccountId sender, List<? extends Call<?>> all, Optional<String> idempotencyKey) throws ContractRevert {
        for (Call<?> call : all) {
            deposit(sender, call);
        }
        Bytes responses = call(
                sender,
                BatchContract.ID,
                BatchContract.Batch.of(all, contracts::codecOf).encode(),
                idempotencyKey);
        return decoded(() -> new BatchContract.Results(all, contracts::codecOf, responses));
    }

    /** Like {@link #runDue(AccountId)}, signed by an unprivileged account or, on a ledger with members, by the first governor. */
    public int runDue() throws ContractRevert {
        return runDue(members.keeper());
    }

    /**
     * Runs one keeper round: executes the calls that the contracts' {@code Due} queries currently return, one per block.
     *
     * @param signer must be able to write; the sender of the calls is {@link BatchContract#KEEPER}
     * @return the number of calls executed
     * @throws ContractRevert if a call reverts
     * @throws IllegalStateException if no contract has such a query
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

    /** Executes an encoded call to the first contract; see {@link #call(AccountId, Call)}. */
    public Bytes call(AccountId sender, Bytes call) throws ContractRevert {
        return call(sender, contracts.first(), call, Optional.empty());
    }

    /**
     * Executes calls atomically as a governance proposal: proposes and approves it, and advances past any timelock.
     *
     * @throws ContractRevert with the reason of the call that reverts
     */
    public void decide(Call<?>... calls) throws ContractRevert {
        authority.decide(List.of(calls));
    }

    /**
     * Executes a call as an office, in an order with four-eyes approval by two fake officers. Only its step advances the clock.
     * Give roles to {@code office.account()} with {@link #grant}; on a ledger with members, {@link #admit} it first.
     *
     * @throws ContractRevert with the reason for which the step fails
     */
    public <R> R order(ApprovalsContract.Office office, Call<R> call) throws ContractRevert {
        return orderAll(office, call).of(call);
    }

    /** Executes several calls as an office, atomically in one step. */
    public BatchContract.Results orderAll(ApprovalsContract.Office office, Call<?>... calls) throws ContractRevert {
        ApprovalsContract.StepResult result = call(members.keeper(), approve(office, calls));
        if (result.failure().isPresent()) {
            ApprovalsContract.StepFailure failure = result.failure().get();
            throw HarnessTraces.located(
                    typed(failure.reverted(), failure.code()).inCall(failure.call()),
                    lastRun.flatMap(HarnessRun::lastRevert)
                            .filter(last -> last instanceof ContractRevert revert
                                    && revert.code().equals(failure.code())));
        }
        return decoded(() -> new BatchContract.Results(List.of(calls), contracts::codecOf, result.answers()));
    }

    /**
     * Prepares and approves an order without running it. Any account can send the returned call within ten minutes. Does not
     * advance the clock.
     */
    public ApprovalsContract.Run approve(ApprovalsContract.Office office, Call<?>... calls) throws ContractRevert {
        return authority.approve(office, List.of(calls));
    }

    private Bytes call(AccountId sender, ContractId contract, Bytes call, Optional<String> idempotencyKey)
            throws ContractRevert {
        chain.requireReadable(contract, call);
        HarnessRun run = run(chain.sign(sender, contract, call, idempotencyKey));
        Outcome outcome = run.receipt().outcome();
        if (outcome instanceof Outcome.Reverted reverted) {
            String message = run.thrown().map(Throwable::getMessage).orElse(reverted.code());
            throw HarnessTraces.located(typed(reverted, message), run.thrown());
        } else if (outcome instanceof Outcome.Failed failed) {
            String why = run.thrown().map(thrown -> ", " + thrown).orElse("");
            throw HarnessTraces.failure("the call fails on the ledger: " + failed.cause() + why, run.thrown());
        }
        return outcome.returnValue().orElseThrow();
    }

    /**
     * Executes a signed transaction in the next block, and returns its receipt even if it reverts.
     *
     * @throws IllegalStateException when the ledger rejects it
     */
    public Receipt executeForOutcome(SignedTransaction transaction) {
        return run(transaction).receipt();
    }

    private HarnessRun run(SignedTransaction transaction) {
        HarnessRun run = chain.execute(transaction);
        lastRun = Optional.of(run);
        lastSender = Optional.of(transaction.body().sender());
        return run;
    }

    /**
     * Executes a query. Exceptions from the contract propagate to the test.
     *
     * @throws IllegalStateException if it exceeds an execution limit
     */
    public <R> R query(Query<R> query) throws ContractRevert {
        return query(query, Optional.empty());
    }

    /** Executes a query as a gateway does for a client, which the contract sees as its reader. */
    public <R> R queryAs(AccountId reader, Query<R> query) throws ContractRevert {
        return query(query, Optional.of(reader));
    }

    private <R> R query(Query<R> query, Optional<AccountId> reader) throws ContractRevert {
        ContractCodec codec = contracts.codecOf(query.getClass());
        Bytes response = query(codec.id(), codec.encode(query), reader);
        return decoded(() -> codec.decodeResult(query, response));
    }

    /** Executes a query of the first contract in its own encoding. */
    public Bytes query(Bytes request) throws ContractRevert {
        return query(contracts.first(), request, Optional.empty());
    }

    private Bytes query(ContractId contract, Bytes request, Optional<AccountId> reader) throws ContractRevert {
        try {
            return chain.query(contract, request, reader);
        } catch (ContractRevert e) {
            Outcome.Reverted reverted = new Outcome.Reverted(e.contract().orElse(contract), e.code(), e.values());
            throw HarnessTraces.located(typed(reverted, e.getMessage()), Optional.of(e));
        }
    }

    /** Builds the exception for a revert, decoding the reason into the test's classes if they define it. */
    private ContractRevert typed(Outcome.Reverted reverted, String message) {
        Optional<ContractCodec> codec =
                contracts.codecOf(reverted.contract()).filter(own -> own.defines(reverted.code()));
        ContractRevert revert = codec.isPresent()
                ? new ContractRevert(decoded(() -> codec.get().reason(reverted)))
                : ContractRevert.withLocalMessage(reverted.code(), messageOf(reverted, message));
        revert = revert.from(reverted.contract()).through(reverted.path());
        return reverted.call().isPresent() ? revert.inCall(reverted.call().getAsInt()) : revert;
    }

    /** Returns the message that clients get, or for a limit that of the exception, which also has the field and its size. */
    private static String messageOf(Outcome.Reverted reverted, String local) {
        boolean isLimit = reverted.values().size() == 0
                && CallLimit.withCode(reverted.code()).isPresent();
        return isLimit ? local : reverted.message().orElse(local);
    }

    /** Creates a signed statement for a contract that accepts it. */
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
     * Opens an attachment that a call on this harness has referenced.
     *
     * @param purpose the purpose of a grant; the data subject and the parties to private data need none
     * @throws ContractRevert if it is erased, or the reader has no access
     */
    public OpenAttachment read(Hash commitment, AccountId reader, String purpose) throws ContractRevert {
        return custody.read(commitment, reader, purpose);
    }

    /**
     * Reads private data, as {@link org.tallystick.api.AccountClient#read} does. Its parties are organisations of {@link #admit}.
     *
     * @throws ContractRevert if the reader's organisation is not a party, or has erased its copy
     */
    public <T extends Record> T read(AccountId reader, Hash commitment, Class<T> type) throws ContractRevert {
        return read(commitment, reader, "").as(type);
    }

    /** Returns the keys of nodes that can store an organisation's attachments, for a test that sends its own {@code SetClass}. */
    public List<PublicKey> custodians(String organisation) {
        List<PublicKey> nodes = new ArrayList<>();
        prepare(() -> nodes.addAll(members.custodians(organisation)));
        return List.copyOf(nodes);
    }

    // Results

    /** Returns the last call's events that the test's classes can decode; empty if the call did not succeed. */
    public List<Event> events() {
        List<Event> events = new ArrayList<>();
        for (ContractEvent event : receipt().events()) {
            contracts
                    .codecOf(event.contract())
                    .filter(codec -> codec.defines(event.name()))
                    .ifPresent(codec -> events.add(decoded(() -> codec.event(event))));
        }
        return events;
    }

    /** The receipt of the last call that was executed. */
    public Receipt receipt() {
        return lastRun.map(HarnessRun::receipt)
                .orElseThrow(() -> new IllegalStateException("nothing was executed yet"));
    }

    /** Reads the newest changes of a key, like {@link #history(HistoryQuery)}. */
    public <K, V> KeyHistory<V> history(StateMap<K, V> table, K key) {
        return history(HistoryQuery.of(table, key));
    }

    /**
     * Reads a page of a key's history, as a node does. It includes the calls with which the harness prepares its state.
     *
     * @throws IllegalArgumentException for an unknown contract or table, or a malformed key or cursor
     */
    public <V> KeyHistory<V> history(HistoryQuery<V> query) {
        return query.decode(chain.history().page(keyOf(query), query.after(), query.limit()));
    }

    /** Reads the value that a key had at a height or a time, like {@link #valueAsOf(HistoryQuery, AsOf)}. */
    public <K, V> Optional<V> valueAsOf(StateMap<K, V> table, K key, AsOf asOf) {
        return valueAsOf(HistoryQuery.of(table, key), asOf);
    }

    /**
     * Reads the value that a key had at a height or a time, as a node does; empty if it had none.
     *
     * @throws org.tallystick.api.HistoryUnavailableException if the harness has not reached that height or time
     * @throws IllegalArgumentException for an unknown contract or table, or a malformed key
     */
    public <V> Optional<V> valueAsOf(HistoryQuery<V> key, AsOf asOf) {
        return chain.valueAsOf(keyOf(key), asOf).map(value -> key.decode(value, asOf));
    }

    private StateKey keyOf(HistoryQuery<?> query) {
        ContractSchema schema = contracts
                .running()
                .find(query.contract())
                .flatMap(Contract::asRecords)
                .orElseThrow(() -> new IllegalArgumentException(
                        "the test harness has no contract " + query.contract() + " with tables"))
                .codec()
                .schema();
        Bytes key = query.resolve(Map.of(query.contract().name(), new SchemaDecoder(schema)));
        return StateKey.of(query.contract(), key);
    }

    /** Returns the state root, as in a block header. */
    public Hash stateRoot() {
        return chain.stateRoot();
    }

    /** A copy of the first contract's state. */
    public SortedMap<Bytes, Bytes> state() {
        return state(contracts.first());
    }

    /** Returns a copy of a contract's state; empty if the harness lacks the contract. */
    public SortedMap<Bytes, Bytes> state(ContractId contract) {
        return Collections.unmodifiableSortedMap(chain.stateOf(contract));
    }

    /** Replaces the first contract's state without a call. */
    public void replaceState(Map<Bytes, Bytes> replacement) {
        chain.replaceStateOf(contracts.first(), replacement);
    }
}
