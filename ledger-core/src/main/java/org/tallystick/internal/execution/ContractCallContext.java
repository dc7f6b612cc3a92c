package org.tallystick.internal.execution;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.contract.BridgeContext;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Membership;
import org.tallystick.contract.Proven;
import org.tallystick.contract.Query;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.group.Group;
import org.tallystick.internal.common.contract.Decision;
import org.tallystick.internal.common.contract.DecisionContext;
import org.tallystick.internal.common.contract.IdempotencyKeys;
import org.tallystick.internal.common.contract.LibraryReverts;
import org.tallystick.internal.common.schema.ProtocolAware;
import org.tallystick.internal.common.text.CallLimit;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.limiter.CallTimer;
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

/**
 * A contract's only access to the ledger during one call. It confines reads and writes to the contract's own key space, and
 * bills each to the transaction's {@link ResourceMeter}. A nested call gets a context of its own, with the same meter.
 *
 * <p>This is all that an application contract can do. A built-in contract gets a {@link SystemCallContext}.
 *
 * <p>Single-use, and confined to the thread that runs the call.
 */
sealed class ContractCallContext implements DecisionContext, BridgeContext, ProtocolAware permits SystemCallContext {
    private static final String REENTRANT_CALL = "reentrant-call";

    final TransactionScope scope;
    final ContractId contract;
    final StateOverlay state;
    private final ContractSet contracts;
    private final ResourceMeter meter;
    private final AccountId sender;
    private final Optional<ContractCallContext> caller;
    private final CallLog log;
    private AccountId self; // derived on first use
    private HashedKey lastKey; // a contract usually writes the key that it just read
    private Optional<AccountId> dryRunReader = Optional.empty();
    private Throwable localFailure; // a failure that may not occur on other nodes
    private List<ContractId> path = List.of();
    private Exception nestedFailure; // the first one, which the contract cannot swallow

    /** Creates the context of a transaction's own call. */
    ContractCallContext(TransactionScope scope, StateOverlay state) {
        this.scope = scope;
        this.contracts = scope.contracts();
        this.meter = scope.meter();
        this.contract = scope.transaction().contract();
        this.state = state;
        this.sender = scope.transaction().sender();
        this.caller = Optional.empty();
        this.log = new CallLog();
    }

    /** Creates the context of a nested call, which shares its caller's accounting. */
    ContractCallContext(
            ContractCallContext caller, ContractId contract, StateOverlay state, AccountId sender, CallLog log) {
        this.scope = caller.scope;
        this.contracts = caller.contracts;
        this.meter = caller.meter;
        this.contract = contract;
        this.state = state;
        this.sender = sender;
        this.caller = Optional.of(caller);
        this.log = log;
        this.dryRunReader = caller.dryRunReader;
    }

    /** Returns the kind of context that the transaction's contract is entitled to. */
    static ContractCallContext of(TransactionScope scope, StateOverlay state) {
        return BuiltInContracts.isBuiltIn(scope.transaction().contract())
                ? new SystemCallContext(scope, state)
                : new ContractCallContext(scope, state);
    }

    /** Like {@link #of}, for a call nested in this one. */
    ContractCallContext nested(ContractId called, StateOverlay calledState, AccountId from, CallLog calledLog) {
        return BuiltInContracts.isBuiltIn(called)
                ? new SystemCallContext(this, called, calledState, from, calledLog)
                : new ContractCallContext(this, called, calledState, from, calledLog);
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

    Bytes read(HashedKey key) {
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
            lastKey = HashedKey.of(StateKey.of(contract, key), scope.hasher());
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
        return scope.id();
    }

    @Override
    public List<Hash> attachments() {
        return scope.transaction().attachments();
    }

    @Override
    public long height() {
        return scope.parent().height() + 1;
    }

    @Override
    public Instant timestamp() {
        return Instant.ofEpochMilli(scope.timestamp());
    }

    @Override
    public Hash chainId() {
        return scope.parent().header().chainId();
    }

    @Override
    public Hash historyRoot() {
        meter.read(Long.SIZE * Hash.SIZE); // at most one hash for each bit of the height
        return scope.parent().history().root();
    }

    @Override
    public Optional<Hash> blockHash(long height) {
        meter.read(Hash.SIZE);
        boolean within = height >= 0 && height >= height() - MAX_LOOK_BACK && height < height();
        try {
            return within ? Optional.of(scope.parent().hashAt(height)) : Optional.empty();
        } catch (RuntimeException | Error e) {
            recordLocalFailure(e);
            throw e;
        }
    }

    /** Returns the validators and parameters of this block. */
    public LedgerConfig config() {
        return scope.parent().epochInfo().config();
    }

    @Override
    public int protocol() {
        return contracts.protocol();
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
        return new ContractStateReader(
                contracts, of, this::read, meter, 0, Optional.empty(), this::requireNoReentry, false, false);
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
        Bytes value = read(HashedKey.of(StateKey.account(account), scope.hasher()));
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
    public void requireRunning(Object call) throws ContractRevert {
        contracts.requireRunning(contract, call, timestamp(), this::read);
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

    /** Returns whether this is the transaction's top-level call. */
    public boolean isOutermost() {
        return caller.isEmpty();
    }

    /** In a call from a contract, returns all contracts of the chain, outermost first; otherwise none. */
    List<ContractId> path() {
        return path;
    }

    private ContractCallContext calleeContext(ContractId callee) {
        ContractCallContext inner = nested(callee, state, self(), log);
        inner.path = new ArrayList<>(path.isEmpty() ? List.of(contract) : path);
        inner.path.add(callee);
        // A reader that has named itself as the sender gets the estimate of the real call.
        inner.dryRunReader =
                dryRunReader.filter(reader -> !reader.equals(scope.transaction().sender()));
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
            int emitted = log.events().size() - began.events();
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

    /** Runs a call of this context's contract. */
    Bytes run(Bytes call) throws ContractRevert {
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

    // The proposal or order that a call belongs to

    /** A callee knows when the decision was prepared, so that it cannot undo a later action, but gets none of its authority. */
    @Override
    public Optional<Decision> decision() {
        return caller.flatMap(outer -> outer.executedDecision().or(outer::decision))
                .map(made -> path.isEmpty() ? made : new Decision(made.id(), made.preparedAt(), List.of()));
    }

    /** Returns the decision whose calls this context makes. */
    Optional<Decision> executedDecision() {
        return Optional.empty();
    }

    /** Returns the order of which this context runs a step. */
    Optional<ApprovedOrder> executedOrder() {
        return Optional.empty();
    }

    /** Returns the order whose step made this call directly. */
    @Override
    public Optional<ApprovedOrder> order() {
        return caller.flatMap(ContractCallContext::executedOrder);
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
        nested(BridgeContract.ID, state, self(), log).run(ProvenEvents.acceptance(proven, ledger, emitter, chainId()));
        return proven.event();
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
