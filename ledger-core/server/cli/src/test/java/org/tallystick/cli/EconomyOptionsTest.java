package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.GenesisFile;
import org.tallystick.model.Amount;
import org.tallystick.model.Economy;
import org.tallystick.model.Genesis;
import org.tallystick.model.StakingTerms;

@Tag("slow")
class EconomyOptionsTest extends Terminal {
    private static final String CREATE = "create towns a/card.json ";

    @Test
    void theOptionsOfFoundMakeAnOpenNetworkOrSayWhatIsMissing() throws Exception {
        ok("a", "init a");
        assertThat(type("a", CREATE + "--stake 5000").err()).contains("need --token");
        assertThat(type("a", CREATE + "--token T --round 5s").err()).contains("need --stake");
        assertThat(type("a", CREATE + "--token T --stake 5000").err()).contains("an initial stake must be from");

        ok("a", CREATE + "--token T --balance 7 --out fees.json");
        ok("a", CREATE + "--token T --stake 5000 --min-stake 1000 --max-validators 4 --commission 0 --slash 50");

        Genesis withFees = GenesisFile.load(directory.resolve("fees.json"));
        assertThat(withFees.economy().orElseThrow().balances().get(0).amount()).isEqualTo(Amount.of(7));
        assertThat(withFees.staking()).isEmpty();
        Economy.Staking staking =
                GenesisFile.load(directory.resolve("genesis.json")).staking().orElseThrow();
        assertThat(staking.initialStakes().get(0).commissionPercent()).isZero();
        assertThat(staking.terms())
                .isEqualTo(new StakingTerms(
                        4, Amount.of(1_000), Duration.ofDays(14), Duration.ofHours(1), Duration.ofMinutes(1), 60, 50));
    }
}
