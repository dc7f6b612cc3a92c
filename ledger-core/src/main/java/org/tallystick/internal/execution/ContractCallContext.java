package org.tallystick.internal.execution;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.BridgeContext;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.Event;
import org.tallystick.contract.Membership;
import org.tallystick.contract.Proven;
import org.tallystick.contract.Query;
import org.tallystick.contract.Signed;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.Statement;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceState;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.RegistryState;
import org.tallystick.internal.contract.Decision;
import org.tallystick.internal.contract.IdempotencyKeys;
import org.tallystick.internal.contract.LibraryReverts;
import org.tallystick.internal.contract.ProtocolRule;
import org.tallystick.internal.contract.SystemContext;
import org.tallystick.internal.execution.SystemContract.Privilege;
import org.tallystick.internal.governance.GatekeeperRevocations;
import org.tallystick.internal.governance.StakingConstraints;
import org.tallystick.internal.limiter.CallTimer;
import org.tallystick.internal.state.HashedKey;
import org.tallystick.internal.state.SchemaHistory;
import org.tallystick.internal.state.StateKey;
import org.tallystick.internal.text.CallLimit;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NestedCall;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Receipt;
import org.tallystick.model.Transaction;

/**
 * A contract's only access to the ledger during one call. It confines reads and writes to the contract's own key space, and
 * bills each to the transaction's {@link ResourceMeter}. A nested call gets a context of its own, with the same meter.
 *
 * <p>The operations of {@link SystemContext} that reach beyond the contract's state need a {@link Privilege}, which only the
 * descriptor of a built-in contract can grant.
 *
 * <p>Single-use, and confined to the thread that runs the call.
 */
final class ContractCallContext implements SystemContext, BridgeContext {
    private static final String REENTRANT_CALL = "reentrant-call";

    private final ContractSet contracts;
    private final Hash id;
    private final Transaction transaction;
    private final ContractId contract;
    private final AccountId sender;
    private final Optional<ContractCallContext> caller;
    private final BlockState parent;
    private final long timestamp;
    private final StateOverlay state;
    private final ResourceMeter meter;
    private final StateKeys.Hasher hasher;
    private final CallLog log;
    private AccountId self; // derived on first use
    private HashedKey lastKey; // a contract usually writes the key that it just read
    private Optional<Decision> decision = Optional.empty(); // set in the context that makes the decision's calls
    private boolean isAttachmentCall;
    private Optional<AccountId> dryRunReader = Optional.empty();
    private Optional<ApprovedOrder> stepOf = Optional.empty(); // present in the context that makes a step's calls
    private Throwable localFailure; // a failure that may not occur on other nodes
    private List<ContractId> path = List.of(); // in a call from a contract: all contracts of the chain, outermost first
    private Exception nestedFailure; // the first one, which the contract cannot swallow

    ContractCallContext(
            ContractSet contracts,
            Hash id,
            Transaction transaction,
            BlockState parent,
            long timestamp,
            StateOverlay state,
            ResourceMeter meter,
            StateKeys.Hasher hasher) {
        this.hasher = hasher;
        this.id = id;
        this.transaction = transaction;
        this.contract = transaction.contract();
        this.sender = transaction.sender();
        this.caller = Optional.empty();
        this.log = new CallLog();
        this.parent = parent;
        this.contracts = contracts;
        this.timestamp = timestamp;
        this.state = state;
        this.meter = meter;
    }

    /** Creates the context of a nested governance call, which shares its caller's accounting. */
    private ContractCallContext(ContractCallContext caller, ContractId contract, StateOverlay state) {
        this(caller, contract, state, GovernanceContract.ACCOUNT, caller.log);
    }

    private ContractCallContext(
            ContractCallContext caller, ContractId contract, StateOverlay state, AccountId sender, CallLog log) {
        this.id = caller.id;
        this.contracts = caller.contracts;
        this.transaction = caller.transaction;
        this.contract = contract;
        this.sender = sender;
        this.caller = Optional.of(caller);
        this.parent = caller.parent;
        this.timestamp = caller.timestamp;
        this.state = state;
        this.meter = caller.meter;
        this.hasher = caller.hasher;
        this.dryRunReader = caller.dryRunReader;
        this.log = log;
    }

    // The contract's own state

    @Override
    public Optional<Bytes> get(Bytes key) {
        Bytes value = read(hashed(key));
        meter.read(key.size() + (value == null ? 0 : value.size()));
        return Optional.ofNullable(value);
    }

    @Override
    public void put(Bytes key, Bytes value) {
        Objects.requireNonNull(value, "value");
        if (value.size() > MAX_VALUE) {
            throw CallLimit.VALUE_TOO_LARGE.exceeded("a state value has at most 65536 bytes, not " + value.size());
        }
        meter.write(key.size() + value.size());
        state.put(hashed(key), value.compact()); // a view would keep the whole call data in memory
    }

    @Override
    public void delete(Bytes key) {
        meter.write(key.size());
        state.delete(hashed(key));
    }

    private Bytes read(HashedKey key) {
        try {
            return state.get(key);
        } catch (RuntimeException | Error e) {
            recordLocalFailure(e);
            throw e;
        }
    }

    private HashedKey hashed(Bytes key) {
        if (key.size() == 0 || key.size() > MAX_KEY) {
            throw CallLimit.INVALID_KEY_SIZE.exceeded("a state key has 1 to 256 bytes, not " + key.size());
        }
        if (lastKey == null || !lastKey.key().key().equals(key)) {
            lastKey = HashedKey.of(StateKey.of(contract, key), hasher);
        }
        return lastKey;
    }

    // The transaction and the block

    @Override
    public AccountId sender() {
        return sender;
    }

    @Override
    public AccountId self() {
        if (self == null) {
            self = contract.account();
        }
        return self;
    }

    @Override
    public Hash transactionId() {
        return id;
    }

    @Override
    public List<Hash> attachments() {
        return transaction.attachments();
    }

    @Override
    public long height() {
        return parent.height() + 1;
    }

    @Override
    public Instant timestamp() {
        return Instant.ofEpochMilli(timestamp);
    }

    @Override
    public Hash chainId() {
        return parent.header().chainId();
    }

    @Override
    public Hash historyRoot() {
        meter.read(Long.SIZE * Hash.SIZE); // at most one hash for each bit of the height
        return parent.history().root();
    }

    @Override
    public Optional<Hash> blockHash(long height) {
        meter.read(Hash.SIZE);
        boolean within = height >= 0 && height >= height() - MAX_LOOK_BACK && height < height();
        try {
            return within ? Optional.of(parent.hashAt(height)) : Optional.empty();
        } catch (RuntimeException | Error e) {
            recordLocalFailure(e);
            throw e;
        }
    }

    @Override
    public LedgerConfig config() {
        return parent.epochInfo().config();
    }

    @Override
    public LedgerConfig decidedConfig() {
        StateReader unmetered = new ContractStateReader(contracts, GovernanceContract.ID, this::read);
        return GovernanceState.decided(readOnlyStateOf(GovernanceContract.ID), unmetered)
                .orElse(config());
    }

    // Events

    @Override
    public void emit(Event event) {
        ContractEvent encoded = contracts.codecOf(contract).encode(event);
        emit(encoded.name(), encoded.data());
    }

    @Override
    public void emit(String name, Bytes data) {
        log.requireCapacity();
        meter.event(data.size());
        log.add(new ContractEvent(contract, name, data));
    }

    CallLog log() {
        return log;
    }

    @Override
    public int eventCount() {
        return log.events().size();
    }

    // Signatures and metered computation

    @Override
    public boolean verify(PublicKey key, Bytes message, Bytes signature) {
        Objects.requireNonNull(key, "key"); // the contract's own errors are deterministic
        Objects.requireNonNull(signature, "signature");
        long before = meter.used();
        meter.verification(message.size());
        CallTimer.extendFor(meter.used() - before);
        try {
            return contracts.verifier().verify(key, message.toArray(), signature);
        } catch (RuntimeException | Error e) {
            recordLocalFailure(e);
            throw e;
        }
    }

    @Override
    public Group group() {
        return Group.metered(units -> {
            meter.group(units);
            CallTimer.extendFor(units);
        });
    }

    @Override
    public void charge(long units) {
        meter.use(units);
    }

    @Override
    public <T extends Statement> T accept(Signed<T> signed) throws ContractRevert {
        return contracts.codecOf(contract).accept(signed, this);
    }

    // Reading other contracts

    @Override
    public <R> R query(Query<R> query) throws ContractRevert {
        return readOnlyStateOf(contract).withReader(reader()).query(query);
    }

    @Override
    public <R> R queryWithoutReader(Query<R> query) throws ContractRevert {
        return readOnlyStateOf(contract).query(query);
    }

    @Override
    public ContractStateReader readOnlyStateOf(ContractId of) {
        return new ContractStateReader(contracts, of, this::read, meter, 0, Optional.empty(), this::requireNoReentry);
    }

    @Override
    public Optional<AccountId> reader() {
        return dryRunReader.or(() -> Optional.of(sender));
    }

    /** Sets the account that requested a dry run, in which no signature proves the sender. */
    void setDryRunReader(AccountId account) {
        dryRunReader = Optional.of(account);
    }

    @Override
    public Optional<AccountRecord> account(AccountId account) {
        Bytes value = read(HashedKey.of(StateKey.account(account), hasher));
        meter.read(Hash.SIZE + (value == null ? 0 : value.size()));
        return Optional.ofNullable(value).map(AccountValidator::decode);
    }

    @Override
    public Membership membership(AccountId account) {
        return readOnlyStateOf(contract).membership(account);
    }

    @Override
    public void requireRole(String role, String scope, Amount amount) throws ContractRevert {
        AccessContract.RequireRole question = new AccessContract.RequireRole(sender, role, scope, amount, timestamp());
        BuiltInContracts.access().answer(question, readOnlyStateOf(AccessContract.ID));
    }

    /** Reverts a call that is paused by an emergency stop. Not metered. */
    @Override
    public void requireRunning(Object call) throws ContractRevert {
        contracts.requireRunning(contract, call, timestamp(), this::read);
    }

    @Override
    public IdempotencyKeys idempotencyKeys() {
        require(BuiltInContracts.isBuiltIn(contract), "only built-in contracts may use idempotency keys");
        return idempotencyKeysForLedger();
    }

    IdempotencyKeys idempotencyKeysForLedger() {
        return new MeteredIdempotencyKeys(this, contract, new IdempotencyTable(state, this::read), meter);
    }

    @Override
    public Duration stoppedFor(Instant now) {
        return readOnlyStateOf(contract).stoppedFor(now);
    }

    @Override
    public LocalDate dateOf(Instant instant) {
        return readOnlyStateOf(contract).dateOf(instant);
    }

    @Override
    public Instant startOf(LocalDate date) {
        return readOnlyStateOf(contract).startOf(date);
    }

    @Override
    public boolean hasCall(String name, String call) {
        return contracts.hasCall(name, call);
    }

    @Override
    public boolean isContractAccount(AccountId account) {
        return contracts.byId().keySet().stream().anyMatch(id -> id.account().equals(account));
    }

    @Override
    public boolean isCallerOlderThan(ProtocolRule rule) {
        return path.size() > 1
                && ProtocolHeights.isOlder(path.get(path.size() - 2), rule, parent.versions(), this::read);
    }

    @Override
    public List<Bytes> dueCalls(ContractId of) throws ContractRevert {
        return readOnlyStateOf(of).dueCalls(timestamp());
    }

    @Override
    public List<Bytes> schemaHistory(ContractId of) {
        return SchemaHistory.texts(
                key -> {
                    Bytes value = read(key);
                    meter.read(value == null ? 0 : value.size());
                    return value;
                },
                of);
    }

    @Override
    public Amount tokenBalance(AccountId account) {
        meter.read(2 * Hash.SIZE);
        return TokenBalances.of(this::read).get(this::read, account);
    }

    // Calls between contracts

    @Override
    public <R> R call(Call<R> call) throws ContractRevert {
        rethrowNestedFailure();
        try {
            ContractCodec callee = contracts.of(call.getClass()).codec();
            return callee.invoke(
                    call, (name, encoded) -> calleeContext(callee.id()).runAsCallee(name, encoded));
        } catch (Exception e) { // includes checked exceptions, which not every compiler enforces
            nestedFailure = e;
            throw e;
        }
    }

    private ContractCallContext calleeContext(ContractId callee) {
        ContractCallContext inner = new ContractCallContext(this, callee, state, self(), log);
        inner.path = new ArrayList<>(path.isEmpty() ? List.of(contract) : path);
        inner.path.add(callee);
        // A reader that has named itself as the sender gets the estimate of the real call.
        inner.dryRunReader = dryRunReader.filter(reader -> !reader.equals(transaction.sender()));
        return inner;
    }

    private Bytes runAsCallee(String name, Bytes call) throws ContractRevert {
        try {
            if (!BuiltInContracts.isCallable(contract)) {
                throw LibraryReverts.of("not-callable");
            } else if (path.indexOf(contract) < path.size() - 1) {
                throw LibraryReverts.of(REENTRANT_CALL);
            } else if (path.size() > MAX_CALL_DEPTH) {
                throw LibraryReverts.of("call-too-deep");
            } else if (meter.countNestedCall() > Receipt.MAX_CALLS) {
                throw LibraryReverts.of("too-many-calls");
            }
            CallLog.Mark began = log.mark();
            Bytes result = run(call);
            meter.read(call.size() + result.size()); // unlike a transaction's, both are encoded and decoded here
            int depth = path.size() - 1;
            int emitted = eventCount() - began.events();
            log.add(began, new NestedCall(path.get(depth - 1), contract, name, depth, began.events(), emitted));
            return result;
        } catch (ContractRevert e) {
            throw e.from(contract).through(path);
        }
    }

    /** A built-in contract may be queried: those that dispatch calls expect it, and the others call no application code. */
    private void requireNoReentry(ContractId querier, ContractId target) throws ContractRevert {
        boolean isInProgress = target.equals(contract) || path.contains(target);
        if (isInProgress && !target.equals(querier) && !BuiltInContracts.isBuiltIn(target)) {
            rethrowNestedFailure();
            ContractRevert revert = LibraryReverts.of(REENTRANT_CALL).from(target);
            nestedFailure = revert; // or a contract that catches it would mistake it for the query's response
            throw revert;
        }
    }

    /** Throws the first failure of a call that the contract has made, whatever the contract has done since. */
    void rethrowNestedFailure() throws ContractRevert {
        if (nestedFailure instanceof ContractRevert revert) {
            throw revert;
        } else if (nestedFailure != null) {
            throw nestedFailure instanceof RuntimeException unchecked
                    ? unchecked
                    : new IllegalStateException(nestedFailure);
        }
    }

    // Nested calls and privileges

    /** Runs a call of this context's contract. */
    private Bytes run(Bytes call) throws ContractRevert {
        meter.call(call.size());
        try {
            return ContractSet.run(
                    contracts
                            .find(contract)
                            .orElseThrow(() -> ContractRevert.withLocalMessage(
                                    "unknown-contract", "the ledger has no contract " + contract)),
                    call,
                    this);
        } catch (ContractRevert e) {
            throw e.from(contract);
        }
    }

    @Override
    public boolean isOutermost() {
        return caller.isEmpty();
    }

    private boolean has(Privilege privilege) {
        return BuiltInContracts.hasPrivilege(contract, privilege);
    }

    /** The exception is deterministic, so the call gets a receipt that says that it has failed. */
    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalStateException(message);
        }
    }

    // Governance

    /** Runs a proposal's calls atomically, as the governors' joint account. Each built-in contract may then veto the result. */
    @Override
    public void callAll(List<EncodedCall> calls, Decision on) throws ContractRevert {
        require(
                isOutermost() && has(Privilege.EXECUTE_DECISIONS),
                "only the contract governance may call other contracts");
        decision = Optional.of(on);
        StateOverlay atomicState = new StateOverlay(state);
        CallLog.Mark before = log.mark();
        try {
            for (EncodedCall call : calls) {
                new ContractCallContext(this, new ContractId(call.contract()), atomicState).run(call.call());
            }
            for (SystemContract<?> builtIn : BuiltInContracts.all()) {
                if (contracts.has(builtIn.id())) {
                    builtIn.rules().checkDecision(new ContractCallContext(this, builtIn.id(), atomicState));
                }
            }
        } catch (ContractRevert e) {
            log.truncate(before);
            throw e;
        }
        state.merge(atomicState);
    }

    /** A callee knows when the decision was prepared, so that it cannot undo a later action, but gets none of its authority. */
    @Override
    public Optional<Decision> decision() {
        return caller.flatMap(outer -> outer.decision.or(outer::decision))
                .map(made -> path.isEmpty() ? made : new Decision(made.id(), made.preparedAt(), List.of()));
    }

    @Override
    public boolean approveReleases(Hash proposal) {
        require(has(Privilege.EXECUTE_DECISIONS), "only the contract governance may record approvals");
        return RegistryState.approveLate(new ContractCallContext(this, RegistryContract.ID, state), proposal, sender);
    }

    @Override
    public void checkProposedCalls(List<EncodedCall> calls) throws ContractRevert {
        GatekeeperRevocations.requireAlone(calls);
    }

    @Override
    public void checkConfigChange(LedgerConfig before, LedgerConfig after) throws ContractRevert {
        StakingConstraints.check(before, after, this);
    }

    // Batches and approved orders

    /** Runs one call of a batch or an order step. The call has its own limit on events. */
    @Override
    public Bytes callAs(AccountId from, ContractId called, Bytes call) throws ContractRevert {
        require(
                stepOf.isPresent() || (isOutermost() && has(Privilege.CALL_FOR_SENDER)),
                "only a batch or an order step may make calls on behalf of a sender");
        ContractCallContext inner = new ContractCallContext(this, called, state, from, new CallLog());
        Bytes result = inner.run(call);
        log.addAll(inner.log);
        return result;
    }

    /** Runs one step of an approved order atomically: its changes and events are kept only if all its calls succeed. */
    @Override
    public List<Bytes> inOrder(ApprovedOrder order, Instant preparedAt, Calls calls) throws ContractRevert {
        require(isOutermost() && has(Privilege.EXECUTE_ORDERS), "only the contract approvals may execute orders");
        StateOverlay atomicState = new StateOverlay(state);
        ContractCallContext step = new ContractCallContext(this, contract, atomicState, sender, new CallLog());
        step.stepOf = Optional.of(order);
        step.decision = Optional.of(new Decision(order.id(), preparedAt, List.of()));
        List<Bytes> results = calls.execute(step);
        state.merge(atomicState);
        log.addAll(step.log);
        return results;
    }

    /** Returns the order whose step made this call directly. */
    @Override
    public Optional<ApprovedOrder> order() {
        return caller.flatMap(outer -> outer.stepOf);
    }

    @Override
    public void requireApproval() throws ContractRevert {
        if (order().isEmpty() && !sender.equals(GovernanceContract.ACCOUNT)) {
            throw new ContractRevert(new ApprovalsContract.NeedsApproval()).from(ApprovalsContract.ID);
        }
    }

    // Bridge

    @Override
    public BridgeContext bridge() {
        return this;
    }

    /** Has the bridge contract check an event of another ledger, in a nested call whose sender is this contract. */
    @Override
    public <T extends Event> T accept(Proven<T> proven, String ledger, String emitter) throws ContractRevert {
        new ContractCallContext(this, BridgeContract.ID, state, self(), log)
                .run(ProvenEvents.acceptance(proven, ledger, emitter, chainId()));
        return proven.event();
    }

    // Attachments

    /** Registers an attachment of this call. The register verifies its custody. */
    void register(Deposit deposit, Class<?> personal) throws ContractRevert {
        if (!path.isEmpty()) {
            throw LibraryReverts.of("attachment-in-nested-call");
        }
        ContractCallContext register = new ContractCallContext(this, AttachmentsContract.ID, state, sender, log);
        register.isAttachmentCall = true;
        register.run(BuiltInContracts.registration(deposit, personal));
    }

    @Override
    public boolean isAttachmentCall() {
        return isAttachmentCall;
    }

    // Writes outside the contract's own state: accounts, the native token and staking

    @Override
    public void setAccount(AccountId account, AccountRecord record) {
        require(has(Privilege.CHANGE_ACCOUNTS), "only the contract accounts may change accounts");
        require(!account.equals(GovernanceContract.ACCOUNT), "the governors' joint account cannot have keys");
        Bytes value = AccountCodec.encode(record);
        meter.write(Hash.SIZE + value.size());
        state.put(HashedKey.of(StateKey.account(account), hasher), value);
    }

    @Override
    public void moveTokens(AccountId from, AccountId to, Amount amount) {
        require(BuiltInContracts.isBuiltIn(contract), "only built-in contracts may transfer the native token");
        meter.write(4 * Hash.SIZE);
        state.merge(TokenBalances.of(this::read).move(this::read, from, to, amount));
    }

    @Override
    public CallContext stateOf(ContractId other) {
        require(
                has(Privilege.WRITE_OTHER_CONTRACTS),
                "only the contract staking may change the state of other contracts");
        return new ContractCallContext(this, other, state);
    }

    // Failures of this node

    /** Records a failure that may not occur on other nodes. The call then has no outcome, even if the contract catches it. */
    void recordLocalFailure(Throwable e) {
        localFailure = localFailure == null ? e : localFailure;
        caller.ifPresent(outer -> outer.recordLocalFailure(e));
    }

    /** Throws the recorded failure if it is an exception, as from the store or the verifier: the call's result is then unknown. */
    void rethrowLocalException() {
        if (localFailure instanceof RuntimeException own) {
            throw own;
        }
    }

    /** Returns the first recorded failure, or null. If {@link #rethrowLocalException} has returned, this is an Error. */
    Throwable localFailure() {
        return localFailure;
    }
}
