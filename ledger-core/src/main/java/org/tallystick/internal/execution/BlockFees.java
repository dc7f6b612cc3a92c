package org.tallystick.internal.execution;

import java.util.Optional;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.fees.FeesContract.AllowanceUse;
import org.tallystick.contract.fees.FeesContract.Tariff;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.execution.FeeRules.Charge;
import org.tallystick.internal.execution.FeeRules.Prices;
import org.tallystick.model.Amount;
import org.tallystick.model.Fee;
import org.tallystick.model.Transaction;

/**
 * Charges the fees of one block at a single base price. A call's maximum cost is debited from its payer before execution, so
 * the call cannot spend it; the unused part is refunded afterwards. Not thread-safe.
 */
final class BlockFees {
    private final FeeRules rules;
    private final Prices prices;
    private final StateOverlay block;
    private Amount collected = Amount.ZERO;
    private long load;

    BlockFees(FeeRules rules, StateOverlay block, long timestamp) {
        this.rules = rules;
        this.block = block;
        this.prices = Prices.of(block, timestamp);
    }

    Charge assess(EncodedTransaction transaction) {
        return rules.assess(transaction.transaction().body(), transaction.size(), prices, block);
    }

    /** Debits the maximum cost in the call's own overlay, so that a call without an outcome leaves no trace. */
    void hold(Charge charge, StateOverlay ofCall) {
        if (charge instanceof Charge.Covered covered) {
            TokenBalances.debit(ofCall, covered.key(), covered.ceiling());
        }
    }

    /** Charges for a call after its changes have been applied to the block (on success) or discarded. */
    Optional<Fee.Paid> settle(Charge charge, EncodedTransaction transaction, boolean succeeded, ResourceMeter meter) {
        Transaction body = transaction.transaction().body();
        if (charge instanceof Charge.Covered covered) {
            long price = prices.basePrice() + body.fee().orElseThrow().tip();
            Amount fee = Fee.cost(price, prices.units(meter.used(), transaction.size()));
            if (succeeded) {
                TokenBalances.credit(block, covered.key(), covered.ceiling().minus(fee));
            } else {
                TokenBalances.debit(block, covered.key(), fee);
            }
            collected = collected.plus(fee);
            load = Fee.units(load, prices.units(meter.usedOfBlock(), transaction.size()));
            return Optional.of(new Fee.Paid(body.feePayer(), fee));
        }
        if (charge instanceof Charge.Free free && !(succeeded && PayerResolver.isStakingMaintenance(body))) {
            long used = Fee.units(meter.used(), free.unitsUsed() + transaction.size());
            block.put(
                    free.allowance(),
                    BuiltInContracts.fees().allowances().encode(new AllowanceUse(used, prices.time())));
        }
        return Optional.empty();
    }

    /** Credits the fees to the collecting account, and adds the load. Free calls add no load, or they could raise the price. */
    void finish() {
        if (!collected.isZero()) {
            TokenBalances.credit(block, prices.balanceKey(FeesContract.ACCOUNT), collected);
            Tariff after = FeeRules.tariff(block).after(prices.time(), load);
            block.put(FeeRules.TARIFF, BuiltInContracts.fees().tariff().encode(after));
        }
    }
}
