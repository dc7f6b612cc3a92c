package org.tallystick.internal.execution;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Membership;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceState;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersState;
import org.tallystick.internal.common.contract.DueQuery;
import org.tallystick.internal.common.contract.QueryContext;
import org.tallystick.internal.common.schema.ProtocolAware;
import org.tallystick.internal.common.text.CallLimit;
import org.tallystick.internal.common.text.PosixTimeZone;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.schema.decoder.SchemaDecoder;

/**
 * A contract's read access to its own state and to other contracts' queries. Not thread-safe.
 *
 * @param depth the query nesting depth
 * @param reader the account that receives the result
 * @param guard vetoes a query that would re-enter a contract
 */
public record ContractStateReader(
        ContractSet contracts,
        ContractId contract,
        Function<HashedKey, Bytes> state,
        ResourceMeter meter,
        int depth,
        Optional<AccountId> reader,
        ReentryGuard guard,
        boolean isResultOnly,
        boolean isPastState)
        implements StateReader, QueryContext, ProtocolAware {
    /** Knows the contracts whose calls are in progress. */
    public interface ReentryGuard {
        /** For a query outside any call. */
        ReentryGuard NONE = (querier, target) -> {};

        /** Reverts if the target's state may be inconsistent, because it is waiting for the querier. */
        void check(ContractId querier, ContractId target) throws ContractRevert;
    }

    /** The resource limit per query: about 150,000 reads of small values. */
    public static final long QUERY_LIMIT = 2_000_000;

    /** Maximum nesting depth of cross-contract queries. */
    private static final int MAX_DEPTH = 8;

    /** Creates a reader for an application's query. */
    public ContractStateReader(ContractSet contracts, ContractId contract, Function<HashedKey, Bytes> state) {
        this(contracts, contract, state, new ResourceMeter(QUERY_LIMIT), 0);
    }

    ContractStateReader(
            ContractSet contracts,
            ContractId contract,
            Function<HashedKey, Bytes> state,
            ResourceMeter meter,
            int depth) {
        this(contracts, contract, state, meter, depth, Optional.empty(), ReentryGuard.NONE, false, false);
    }

    /** Returns a copy that queries on behalf of the given gateway reader, if any. */
    public ContractStateReader withReader(Optional<AccountId> account) {
        return new ContractStateReader(
                contracts, contract, state, meter, depth, account, guard, isResultOnly, isPastState);
    }

    /** Returns a reader for a query that is neither paid for nor proven. */
    public ContractStateReader forResultOnly() {
        return new ContractStateReader(contracts, contract, state, meter, depth, reader, guard, true, isPastState);
    }

    /** Returns a reader for a query of the state after an earlier block. */
    public ContractStateReader forPastState() {
        return new ContractStateReader(contracts, contract, state, meter, depth, reader, guard, isResultOnly, true);
    }

    @Override
    public int protocol() {
        return contracts.protocol();
    }

    @Override
    public Optional<Bytes> get(Bytes key) {
        Bytes value = state.apply(HashedKey.of(StateKey.of(contract, key)));
        meter.read(key.size() + (value == null ? 0 : value.size()));
        return Optional.ofNullable(value);
    }

    @Override
    public Optional<AccountRecord> account(AccountId account) {
        Bytes value = state.apply(HashedKey.of(StateKey.account(account)));
        meter.read(Hash.SIZE + (value == null ? 0 : value.size()));
        return Optional.ofNullable(value).map(AccountValidator::decode);
    }

    @Override
    public <R> R query(Query<R> query) throws ContractRevert {
        RecordContract other = contracts.of(query.getClass());
        if (depth == MAX_DEPTH) {
            throw CallLimit.QUERY_TOO_DEEP.reached("more than " + MAX_DEPTH + " nested cross-contract queries");
        }
        meter.call(0);
        guard.check(contract, other.id());
        return ContractSet.timed(
                other,
                () -> other.answer(
                        query,
                        new ContractStateReader(
                                contracts, other.id(), state, meter, depth + 1, reader, guard, false, isPastState)));
    }

    @Override
    public <R> R queryWithoutReader(Query<R> query) throws ContractRevert {
        return withReader(Optional.empty()).query(query);
    }

    @Override
    public LocalDate dateOf(Instant instant) {
        return timeZone().dateOf(instant);
    }

    @Override
    public Instant startOf(LocalDate date) {
        return timeZone().startOf(date);
    }

    private PosixTimeZone timeZone() {
        return PosixTimeZone.parse(GovernanceState.timeZone(
                new ContractStateReader(contracts, GovernanceContract.ID, state, meter, depth)));
    }

    @Override
    public Membership membership(AccountId account) {
        return MembersState.membership(
                new ContractStateReader(contracts, MembersContract.ID, state, meter, depth), account);
    }

    @Override
    public Duration stoppedFor(Instant now) {
        return BuiltInContracts.access()
                .stoppedFor(new ContractStateReader(contracts, AccessContract.ID, state, meter, depth), contract, now);
    }

    /** Returns the encoded calls that the contract's {@link DueQuery} reports at the given time; empty if it has no such query. */
    List<Bytes> dueCalls(Instant time) throws ContractRevert {
        Optional<Contract<?>> target = contracts.find(contract);
        Optional<DueQuery> query = target.flatMap(Contract::asRecords)
                .flatMap(
                        records -> DueQuery.of(new SchemaDecoder(records.codec().schema())));
        if (query.isEmpty()) {
            return List.of();
        }
        meter.call(0);
        Bytes result = ContractSet.timed(
                target.orElseThrow(),
                () -> target.orElseThrow().query(query.get().request(time), this));
        meter.read(result.size());
        try {
            return query.get().calls(result);
        } catch (MalformedException e) {
            throw new IllegalStateException("the query result of " + contract + " does not fit its schema", e);
        }
    }
}
