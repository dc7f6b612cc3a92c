package org.tallystick.contract.fees;

import java.time.Instant;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Label;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateValue;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.common.contract.ActionTracker;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractId;
import org.tallystick.model.Economy;
import org.tallystick.model.Economy.FeeTerms;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.support.Experimental;

/**
 * The built-in fee contract of a ledger with an {@link Economy}. It stores the fee parameters and the load that sets the base
 * price. The ledger itself charges the fees, and credits them to {@link #ACCOUNT} at the end of each block.
 */
@Experimental
public final class FeesContract extends RecordContract {
    /** The contract's id in the genesis. */
    public static final ContractId ID = Genesis.FEES_CONTRACT;

    /** The contract version. */
    public static final int VERSION = 1;

    /** The issuer of the ledger's token, which also collects the fees. It has no keys. */
    public static final AccountId ACCOUNT = ID.account();

    /** Replaces the fee parameters from the next block on. Requires a governance proposal. */
    @Label(in = "en", value = "Change the terms of fees.")
    @Label(in = "nl", value = "Wijzig de voorwaarden van de vergoedingen.")
    public record SetFeeTerms(FeeTerms terms) implements Call<Void> {}

    /** Returns the token, the fee parameters and the load after the last block with any usage. */
    public record CurrentTariff() implements Query<Tariff> {}

    /** The base price per unit in a block with the given timestamp, assuming it is the next block. */
    public record BasePrice(Instant at) implements Query<Long> {}

    /** Governance has changed the fee parameters. */
    @Label(in = "en", value = "The terms of fees were changed.")
    @Label(in = "nl", value = "De voorwaarden van de vergoedingen zijn gewijzigd.")
    public record FeeTermsSet(FeeTerms terms) implements Event {}

    /** Only a governance proposal can change the fee parameters. */
    @Label(in = "en", value = "Changing the fee terms requires a governance proposal.")
    @Label(in = "nl", value = "De bestuurders moeten samen over de vergoedingen beslissen.")
    public record GovernorsOnly() implements Reason {}

    /**
     * The inputs to the base price.
     *
     * @param asset the token in which fees are paid
     * @param since the block time at which the backlog was measured
     * @param backlogMicros how long the target rate needed then to work off the load
     */
    public record Tariff(Hash asset, FeeTerms terms, Instant since, long backlogMicros) {
        /** The base price of one unit at a block time. */
        public long priceAt(Instant time) {
            return PriceCurve.price(terms, backlogAt(time));
        }

        /** Returns the tariff after a block that used the given number of units. */
        public Tariff after(Instant time, long units) {
            return new Tariff(asset, terms, time, PriceCurve.add(terms, backlogAt(time), units));
        }

        private long backlogAt(Instant time) {
            return PriceCurve.drain(backlogMicros, time.toEpochMilli() - since.toEpochMilli());
        }
    }

    /**
     * A party's usage of its allowance for fee-exempt calls. Governors, validators and each organisation's emergency stop
     * accounts have an allowance, so that they cannot be priced out. The last call may overdraw it.
     *
     * @param units resource units, and one for each byte
     * @param since the block time of the last use
     */
    public record AllowanceUse(long units, Instant since) {
        /** The size of the allowance, and its daily refill. */
        public static final long UNITS_PER_DAY = 17_280_000;

        private static final long MS_PER_UNIT = 86_400_000 / UNITS_PER_DAY;

        /** Returns the usage that has not been refilled by a later block time. */
        public long unitsAt(Instant time) {
            return Math.max(0, units - Math.max(0, time.toEpochMilli() - since.toEpochMilli()) / MS_PER_UNIT);
        }
    }

    private final StateValue<Tariff> tariff = value("tariff", Tariff.class);
    private final StateMap<Hash, AllowanceUse> allowances =
            unorderedTable("allowances", Hash.class, AllowanceUse.class);

    /** Creates a stateless instance. */
    public FeesContract() {
        super(ID.name(), VERSION);
        labels("en", FeesLabels.ENGLISH);
        labels("nl", FeesLabels.DUTCH);
        voidCall(SetFeeTerms.class, this::setTerms);
        query(CurrentTariff.class, (query, state) -> tariff.get(state).orElseThrow());
        query(BasePrice.class, (query, state) -> tariff.get(state).orElseThrow().priceAt(query.at()));
    }

    /** Returns the asset id of an economy's token in the {@code token} contract. */
    public static Hash asset(Economy economy) {
        return TokenContract.assetId(ACCOUNT, economy.symbol());
    }

    /** The tariff; for proofs. */
    public StateValue<Tariff> tariff() {
        return tariff;
    }

    /** Allowance usage, keyed by account or by the hash of an organisation's name; for proofs. */
    public StateMap<Hash, AllowanceUse> allowances() {
        return allowances;
    }

    /** Resets the backlog: with a shorter doubling time, the old backlog would make the price jump. */
    private void setTerms(SetFeeTerms call, CallContext context) throws ContractRevert {
        require(context.sender().equals(GovernanceContract.ACCOUNT), new GovernorsOnly());
        ActionTracker.replace(context, "terms", tariff.stateKey());
        Hash asset = tariff.get(context).orElseThrow().asset();
        tariff.set(context, new Tariff(asset, call.terms(), context.timestamp(), 0));
        context.emit(new FeeTermsSet(call.terms()));
    }
}
