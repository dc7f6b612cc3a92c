package org.tallystick.codec;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Economy;
import org.tallystick.model.Economy.FeeTerms;
import org.tallystick.model.Economy.FirstBalance;
import org.tallystick.model.StakingTerms;

/** Canonical encoding of the economy, the optional last section of a genesis. */
final class EconomyCodec {
    private static final int MAX_SYMBOL = 32;
    private static final int MAX_STAKING_BYTES = 8 << 10;

    private EconomyCodec() {}

    static void write(Economy economy, CanonicalWriter out) {
        out.text(economy.symbol()).u32(economy.balances().size());
        economy.balances()
                .forEach(balance ->
                        out.hash(balance.account().hash()).u64(balance.amount().units()));
        FeeTerms fees = economy.fees();
        out.u64(fees.minPrice())
                .u64(fees.maxPrice())
                .u32(fees.unitsPerByte())
                .u64(fees.targetUnitsPerSecond())
                .u64(fees.doublingMs());
        out.bytes32(economy.staking().map(EconomyCodec::encode).orElse(Bytes.EMPTY));
    }

    private static Bytes encode(Economy.Staking staking) {
        StakingTerms terms = staking.terms();
        CanonicalWriter out = new CanonicalWriter(256)
                .u32(terms.maxValidators())
                .u64(terms.minStake().units())
                .u64(terms.unbonding().toMillis())
                .u64(terms.electionInterval().toMillis())
                .u64(terms.round().toMillis())
                .u32(terms.maxMissedRounds())
                .u8(terms.slashPercent())
                .u32(staking.initialStakes().size());
        for (Economy.InitialStake initialStake : staking.initialStakes()) {
            out.hash(initialStake.operator().hash())
                    .u64(initialStake.stake().units())
                    .u8(initialStake.commissionPercent());
        }
        return out.toBytes();
    }

    private static Economy.Staking decodeStaking(Bytes encoded) throws MalformedException {
        CanonicalReader in = CanonicalReader.of(encoded);
        StakingTerms terms = new StakingTerms(
                in.u32("maximum validators", StakingTerms.MAX_VALIDATORS),
                Amount.of(in.u64("minimum stake")),
                Duration.ofMillis(in.u64("unbonding delay")),
                Duration.ofMillis(in.u64("election interval")),
                Duration.ofMillis(in.u64("time of a round")),
                in.u32("maximum missed rounds", Integer.MAX_VALUE),
                in.u8("percent slashed"));
        List<Economy.InitialStake> initialStakes = in.list(
                in.u32("number of initial stakes", StakingTerms.MAX_VALIDATORS),
                reader -> new Economy.InitialStake(
                        new AccountId(reader.hash("operator")),
                        Amount.of(reader.u64("stake")),
                        reader.u8("commission")));
        in.end("terms of staking");
        return new Economy.Staking(terms, initialStakes);
    }

    static Economy read(CanonicalReader in) throws MalformedException {
        String symbol = in.text("symbol", MAX_SYMBOL);
        List<FirstBalance> balances = in.list(
                in.u32("number of first balances", Economy.MAX_BALANCES),
                reader -> new FirstBalance(new AccountId(reader.hash("account")), Amount.of(reader.u64("balance"))));
        FeeTerms fees = new FeeTerms(
                in.u64("minimum price"),
                in.u64("maximum price"),
                in.u32("units per byte", Integer.MAX_VALUE),
                in.u64("target"),
                in.u64("doubling time"));
        Bytes staking = in.bytes32("terms of staking", MAX_STAKING_BYTES);
        Economy economy = new Economy(
                symbol, balances, fees, staking.size() == 0 ? Optional.empty() : Optional.of(decodeStaking(staking)));
        if (!economy.balances().equals(balances)) {
            throw new MalformedException("the first balances must ascend by account");
        }
        return economy;
    }
}
