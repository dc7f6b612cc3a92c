package org.tallystick.internal.execution;

import java.time.Instant;
import java.util.Optional;
import org.tallystick.codec.StateKeys;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.internal.execution.FeeRules.Charge;
import org.tallystick.internal.execution.FeeRules.Prices;
import org.tallystick.internal.state.StateReads;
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
        long maxLimit = head.epochInfo().config().parameters().maxResourceLimit();
        Transaction body = Transaction.builder(head.header().chainId(), sender)
                .laneAndSequence(0, 0)
                .validUntil(Instant.ofEpochMilli(time))
                .call(contract, call)
                .resourceLimit(maxLimit)
                .build();
        Prices prices = Prices.of(state, time);
        FeeRules rules = new PayerResolver(() -> contracts, false, true).fees().orElseThrow();
        if (rules.assess(body, 0, prices, state) instanceof Charge.Free) {
            return Optional.empty();
        }
        ResourceMeter meter = new ResourceMeter(maxLimit);
        long minimum = succeeds(body, meter, reader) ? MARGIN : FALLBACK_LIMIT;
        long limit = Fee.units(meter.used(), Fee.units(meter.used(), minimum));
        return Optional.of(new Fee.Quote(
                prices.basePrice(),
                Math.min(maxLimit, limit),
                prices.units(0, ENVELOPE_BYTES + call.size()),
                prices.units(UNITS_TO_VERIFY, SIGNATURE_BYTES)));
    }

    private boolean succeeds(Transaction body, ResourceMeter meter, AccountId reader) {
        ContractCallContext context = new ContractCallContext(
                contracts,
                TransactionCodec.id(body),
                body,
                head,
                time,
                new StateOverlay(state),
                meter,
                new StateKeys.Hasher());
        context.setDryRunReader(reader);
        try {
            Contract<?> contract = contracts.find(body.contract()).orElseThrow();
            meter.call(body.call().size());
            meter.run(() -> ContractSet.run(contract, body.call(), context));
            return true;
        } catch (ContractRevert | RuntimeException | Error e) { // thrown by the contract, as in block execution
            context.error(); // throws if the store has failed
            return false;
        }
    }
}
