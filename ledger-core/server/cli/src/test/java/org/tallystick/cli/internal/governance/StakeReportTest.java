package org.tallystick.cli.internal.governance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.staking.StakingRecords.Candidate;
import org.tallystick.contract.staking.StakingRecords.Profile;
import org.tallystick.contract.staking.StakingRecords.Stakes;
import org.tallystick.contract.staking.StakingRecords.Standing;
import org.tallystick.contract.staking.StakingRecords.Summary;
import org.tallystick.contract.staking.StakingRecords.TokenFigures;
import org.tallystick.contract.staking.StakingRecords.UnbondingStake;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.StakingTerms;
import org.tallystick.model.Validator;
import org.tallystick.testkit.MockSigner;

class StakeReportTest {
    private static Profile profile(int number, Standing standing, long power) {
        PublicKey key = MockSigner.numbered(number).publicKey();
        Validator validator = new Validator(
                "v" + number, key, new NodeId(MockSigner.numbered(-number).publicKey()));
        Amount stake = Amount.of(4_000_000_000L);
        return new Profile(
                AccountCodec.idOf(key),
                new Candidate(validator, 5, standing, 0),
                stake,
                stake,
                power,
                Amount.of(12),
                Amount.of(number == 2 ? 5 : 0),
                Amount.of(number));
    }

    @Test
    void itShowsEachCandidateAndTheOwnStakeWithinEightyColumns() {
        List<Profile> all =
                List.of(profile(2, Standing.GOOD, 3), profile(3, Standing.CONVICTED, 1), profile(4, Standing.GOOD, 0));
        TokenFigures token = new TokenFigures("TALLY", Amount.of(90), Amount.ZERO, Amount.of(10));
        Stakes own = new Stakes(
                List.of(), List.of(new UnbondingStake(all.get(0).operator(), Amount.of(7), Optional.empty())));

        String text = new StakeReport(
                        new Summary(StakingTerms.DEFAULT, token, 1, true, all),
                        all.get(1).operator(),
                        own)
                .reply(Hash.ZERO)
                .text();

        assertThat(text)
                .containsPattern("v2 +elected +75.0% +4000000000 +12 +5%")
                .containsPattern("v3 +convicted +25.0%")
                .containsPattern("v4 +candidate +- ")
                .contains("v2 earns another 5 with its next block.")
                .doesNotContain("v3 earns")
                .contains("As the operator of v3 you can also claim a commission of 3.")
                .contains("You are unbonding 7 from v2; it still carries power.");
        assertThat(text.lines()).allMatch(line -> line.length() <= 80);
    }
}
