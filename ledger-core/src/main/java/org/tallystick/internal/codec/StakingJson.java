package org.tallystick.internal.codec;

import static org.tallystick.codec.JsonText.object;
import static org.tallystick.internal.codec.GenesisJson.names;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Amount;
import org.tallystick.model.Economy;
import org.tallystick.model.StakingTerms;

/** Maps the economy's {@code staking} member in the genesis JSON. */
final class StakingJson {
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

    private StakingJson() {}

    static Economy.Staking read(JsonNode object) throws MalformedException {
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

    static Map<String, Object> print(Economy.Staking staking) {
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
