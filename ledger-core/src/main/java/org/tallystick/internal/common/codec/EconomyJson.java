package org.tallystick.internal.common.codec;

import static org.tallystick.codec.JsonText.object;
import static org.tallystick.internal.common.codec.GenesisJson.names;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Amount;
import org.tallystick.model.Economy;
import org.tallystick.model.Economy.FeeTerms;
import org.tallystick.model.Economy.FirstBalance;
import org.tallystick.model.StakingTerms;

/** Maps the {@code economy} member of the genesis JSON. */
final class EconomyJson {
    private static final Set<String> ECONOMY = names("symbol", "balances", "fees");
    private static final Set<String> WITH_STAKING = names("symbol", "balances", "fees", "staking");
    private static final Set<String> BALANCE = names("account", "amount");
    private static final Set<String> FEES =
            names("min_price", "max_price", "units_per_byte", "target_units_per_second", "doubling_ms");
    private static final Set<String> STAKING = names(
            "max_validators",
            "min_stake",
            "unbonding_ms",
            "election_interval_ms",
            "round_ms",
            "max_missed_rounds",
            "slash_percent",
            "initial_stakes");
    private static final Set<String> INITIAL_STAKE = names("operator", "stake", "commission_percent");

    private EconomyJson() {}

    static Economy read(JsonNode object) throws MalformedException {
        Map<String, JsonNode> in = object.object(object.members().containsKey("staking") ? WITH_STAKING : ECONOMY);
        List<FirstBalance> balances = new ArrayList<>();
        for (JsonNode item : in.get("balances").list(Economy.MAX_BALANCES)) {
            Map<String, JsonNode> fields = item.object(BALANCE);
            balances.add(new FirstBalance(
                    GenesisJson.account(fields.get("account")), Amount.of(positive(fields.get("amount")))));
        }
        FeeTerms fees = fees(in.get("fees"));
        Optional<Economy.Staking> staking =
                in.containsKey("staking") ? Optional.of(staking(in.get("staking"))) : Optional.empty();
        return object.create(() -> new Economy(in.get("symbol").text(), balances, fees, staking));
    }

    private static FeeTerms fees(JsonNode object) throws MalformedException {
        Map<String, JsonNode> in = object.object(FEES);
        return object.create(() -> new FeeTerms(
                positive(in.get("min_price")),
                positive(in.get("max_price")),
                in.get("units_per_byte").natural(),
                positive(in.get("target_units_per_second")),
                positive(in.get("doubling_ms"))));
    }

    private static Economy.Staking staking(JsonNode object) throws MalformedException {
        Map<String, JsonNode> in = object.object(STAKING);
        List<Economy.InitialStake> initialStakes = new ArrayList<>();
        for (JsonNode item : in.get("initial_stakes").list(StakingTerms.MAX_VALIDATORS)) {
            Map<String, JsonNode> fields = item.object(INITIAL_STAKE);
            initialStakes.add(item.create(() -> new Economy.InitialStake(
                    GenesisJson.account(fields.get("operator")),
                    Amount.of(positive(fields.get("stake"))),
                    fields.get("commission_percent").natural())));
        }
        StakingTerms terms = object.create(() -> new StakingTerms(
                in.get("max_validators").natural(),
                Amount.of(positive(in.get("min_stake"))),
                Duration.ofMillis(positive(in.get("unbonding_ms"))),
                Duration.ofMillis(positive(in.get("election_interval_ms"))),
                Duration.ofMillis(positive(in.get("round_ms"))),
                in.get("max_missed_rounds").natural(),
                in.get("slash_percent").natural()));
        return object.create(() -> new Economy.Staking(terms, initialStakes));
    }

    private static long positive(JsonNode number) throws MalformedException {
        return number.number(1, Long.MAX_VALUE);
    }

    static Map<String, Object> print(Economy economy) {
        FeeTerms fees = economy.fees();
        List<Map<String, Object>> balances = economy.balances().stream()
                .map(balance -> object(
                        "account", balance.account(), "amount", balance.amount().units()))
                .toList();
        Map<String, Object> terms = object(
                "min_price", fees.minPrice(),
                "max_price", fees.maxPrice(),
                "units_per_byte", fees.unitsPerByte(),
                "target_units_per_second", fees.targetUnitsPerSecond(),
                "doubling_ms", fees.doublingMs());
        Map<String, Object> all = object("symbol", economy.symbol(), "balances", balances, "fees", terms);
        economy.staking().ifPresent(staking -> all.put("staking", printStaking(staking)));
        return all;
    }

    private static Map<String, Object> printStaking(Economy.Staking staking) {
        StakingTerms terms = staking.terms();
        List<Map<String, Object>> initialStakes = staking.initialStakes().stream()
                .map(initialStake -> object(
                        "operator", initialStake.operator(),
                        "stake", initialStake.stake().units(),
                        "commission_percent", initialStake.commissionPercent()))
                .toList();
        return object(
                "max_validators", terms.maxValidators(),
                "min_stake", terms.minStake().units(),
                "unbonding_ms", terms.unbonding().toMillis(),
                "election_interval_ms", terms.electionInterval().toMillis(),
                "round_ms", terms.round().toMillis(),
                "max_missed_rounds", terms.maxMissedRounds(),
                "slash_percent", terms.slashPercent(),
                "initial_stakes", initialStakes);
    }
}
