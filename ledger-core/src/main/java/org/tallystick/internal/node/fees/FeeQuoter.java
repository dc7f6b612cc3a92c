package org.tallystick.internal.node.fees;

import java.util.Optional;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.CallSimulator;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.execution.PayerResolver;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.node.fees.FeeRules.Assessment;
import org.tallystick.internal.node.fees.FeeRules.Prices;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Fee;
import org.tallystick.model.Transaction;

/**
 * Estimates a call's fee with a dry run. Not thread-safe.
 *
 * @param state the post-state of {@code head}
 * @param time the current time in milliseconds
 */
public record FeeQuoter(ContractSet contracts, BlockState head, StateReads state, long time) {
    /** Added to twice the units of the dry run, since the state may change before the call runs. */
    private static final long MARGIN = 1_000;

    /** Minimum resource limit for a call whose dry run fails. It may succeed once the sender's earlier calls are final. */
    private static final long FALLBACK_LIMIT = 100_000;

    /** Upper bound on the size of a transaction with one signature and a sponsor id, excluding its call. */
    private static final int ENVELOPE_BYTES = 320;

    private static final int SIGNATURE_BYTES = 100;
    private static final int UNITS_TO_VERIFY = 500;

    /** Quotes a fee; empty if the ledger has no economy or an allowance covers the call. */
    public Optional<Fee.Quote> quote(AccountId reader, AccountId sender, ContractId contract, Bytes call) {
        if (!contracts.has(FeesContract.ID)) {
            return Optional.empty();
        }
        CallSimulator simulator = new CallSimulator(contracts, head, state, time);
        Transaction body = simulator.transaction(sender, contract, call);
        Prices prices = Prices.of(state, time);
        PayerResolver payers =
                new PayerResolver(contracts, head.epochInfo().config().parameters());
        if (new FeeRules(payers).assess(body, 0, prices, state) instanceof Assessment.Free) {
            return Optional.empty();
        }
        CallSimulator.Estimate estimate = simulator.estimate(body, reader);
        long minimum = estimate.succeeds() ? MARGIN : FALLBACK_LIMIT;
        long limit = Fee.units(estimate.units(), Fee.units(estimate.units(), minimum));
        return Optional.of(new Fee.Quote(
                prices.basePrice(),
                Math.min(body.resourceLimit(), limit),
                prices.units(0, ENVELOPE_BYTES + call.size()),
                prices.units(UNITS_TO_VERIFY, SIGNATURE_BYTES)));
    }
}
