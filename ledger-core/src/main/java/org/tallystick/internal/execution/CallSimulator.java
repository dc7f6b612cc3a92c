package org.tallystick.internal.execution;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.tallystick.codec.StateKeys;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.governance.ThresholdCalls;
import org.tallystick.internal.common.contract.Decision;
import org.tallystick.internal.execution.governance.PreviewDecisions;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.Transaction;

/**
 * Runs calls as if they were in the next block, and discards their effects. Not thread-safe.
 *
 * @param state the post-state of {@code head}, which must not change meanwhile
 * @param time the next block's timestamp, in milliseconds
 */
public record CallSimulator(ContractSet contracts, BlockState head, StateReads state, long time) {
    /** Whether a call would succeed, and the resource units that it would use either way. */
    public record Estimate(boolean succeeds, long units) {}

    /** Builds an unsigned transaction with the maximum resource limit. */
    public Transaction transaction(AccountId sender, ContractId contract, Bytes call) {
        return transactionBuilder(sender, contract, call)
                .resourceLimit(maxResourceLimit())
                .build();
    }

    private Transaction.Builder transactionBuilder(AccountId sender, ContractId contract, Bytes call) {
        return Transaction.builder(head.header().chainId(), sender)
                .laneAndSequence(0, 0)
                .validUntil(Instant.ofEpochMilli(time))
                .call(contract, call);
    }

    private long maxResourceLimit() {
        return head.epochInfo().config().parameters().maxResourceLimit();
    }

    /** Runs a transaction's call. No signature proves its sender, so queries are made on behalf of {@code reader}. */
    public Estimate estimate(Transaction body, AccountId reader) {
        ResourceMeter meter = new ResourceMeter(body.resourceLimit());
        ContractCallContext context =
                ContractCallContext.of(scopeOf(TransactionCodec.id(body), body, meter), new StateOverlay(state));
        context.setDryRunReader(reader);
        try {
            Contract<?> contract = contracts.find(body.contract()).orElseThrow();
            meter.call(body.call().size());
            meter.run(context.config().parameters(), () -> ContractSet.run(contract, body.call(), context));
            return new Estimate(true, meter.used());
        } catch (ContractRevert | RuntimeException | Error e) { // thrown by the contract, as in block execution
            context.rethrowLocalException(); // throws if the store has failed
            return new Estimate(false, meter.used());
        }
    }

    /** Returns the state changes of a proposal's calls. Propagates exceptions from the contracts and the execution limiter. */
    public Map<HashedKey, Optional<Bytes>> changesOf(Proposal proposal) throws ContractRevert {
        Transaction body = transactionBuilder(GovernanceContract.ACCOUNT, GovernanceContract.ID, Bytes.EMPTY)
                .build();
        StateOverlay callState = new StateOverlay(state);
        ResourceMeter meter = new ResourceMeter(maxResourceLimit());
        SystemCallContext context = new SystemCallContext(scopeOf(Hash.ZERO, body, meter), callState);
        Decision decision = PreviewDecisions.of(
                proposal,
                Instant.ofEpochMilli(time),
                new ContractStateReader(contracts, GovernanceContract.ID, callState::get));
        return meter.run(context.config().parameters(), () -> {
            context.callAll(ThresholdCalls.inExecutionOrder(head.epochInfo().config(), proposal), decision);
            return callState.changes();
        });
    }

    private TransactionScope scopeOf(Hash id, Transaction body, ResourceMeter meter) {
        return new TransactionScope(contracts, id, body, head, time, meter, new StateKeys.Hasher());
    }
}
