package org.tallystick.contract.staking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.contract.staking.StakedChain.STAKE;
import static org.tallystick.contract.staking.StakedChain.TERMS;
import static org.tallystick.contract.staking.StakedChain.id;

import org.junit.jupiter.api.Test;
import org.tallystick.contract.staking.StakingRecords.Bond;
import org.tallystick.contract.staking.StakingRecords.Register;
import org.tallystick.contract.staking.StakingRecords.Resume;
import org.tallystick.contract.staking.StakingRecords.Standing;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Validator;
import org.tallystick.testkit.SchemaWording;

class CandidateRegistryTest {
    private final StakedChain chain = new StakedChain();

    private Register signed(Hash chainId, int operator, Signer votingKey, Signer nodeKey) {
        return Register.sign(chainId, id(operator), "new", votingKey, nodeKey, 5, Amount.of(STAKE));
    }

    @Test
    void aRegistrationBondsTheOperatorsStake() {
        assertThat(chain.payout(4, chain.registration(4, "Delft", STAKE))).isEqualTo(-STAKE);

        assertThat(chain.profile(4).ownStake()).isEqualTo(Amount.of(STAKE));
        assertThat(chain.profile(4).power()).isZero();
        assertThat(chain.offer(4, signed(chain.chainId, 4, StakedChain.votingKey(5), StakedChain.nodeKey(5))))
                .isEqualTo("AlreadyRegistered");
        assertThat(chain.offer(
                        5, chain.registration(5, "Breda", TERMS.minStake().units() - 1)))
                .isEqualTo("StakeTooLow");
    }

    @Test
    void bothKeysMustHaveSignedForThisOperatorAndThisLedger() {
        Register own = chain.registration(4, "Delft", STAKE);
        Validator withForeignNode = new Validator(
                "Delft", own.validator().key(), StakedChain.validator(5).node());
        byte[] message = Register.message(chain.chainId, id(4), withForeignNode).toArray();
        Bytes byVotingKey = StakedChain.votingKey(4).sign(message);

        assertThat(chain.offer(5, own)).as("copied from the mempool").isEqualTo("KeyNotProven");
        assertThat(chain.offer(4, signed(Hash.ZERO, 4, StakedChain.votingKey(4), StakedChain.nodeKey(4))))
                .isEqualTo("KeyNotProven");
        assertThat(chain.offer(4, new Register(withForeignNode, 5, own.stake(), byVotingKey, byVotingKey)))
                .isEqualTo("KeyNotProven");
        assertThat(chain.offer(
                        4, new Register(own.validator(), 5, own.stake(), own.nodeSignature(), own.nodeSignature())))
                .isEqualTo("KeyNotProven");
    }

    @Test
    void aKeyServesOneCandidateInOneRole() {
        assertThat(chain.offer(4, signed(chain.chainId, 4, StakedChain.votingKey(0), StakedChain.nodeKey(4))))
                .isEqualTo("KeyTaken");
        assertThat(chain.offer(4, signed(chain.chainId, 4, StakedChain.nodeKey(0), StakedChain.nodeKey(4))))
                .isEqualTo("KeyTaken");
        assertThat(chain.offer(4, signed(chain.chainId, 4, StakedChain.votingKey(4), StakedChain.votingKey(0))))
                .isEqualTo("KeyTaken");
    }

    @Test
    void aNameIsHeldOnlyByStake() {
        chain.call(4, chain.registration(4, "Delft", STAKE));
        assertThat(chain.offer(5, chain.registration(5, "DeIft", STAKE))).isEqualTo("NameTaken");

        chain.unbond(4, 4, STAKE);
        chain.call(5, chain.registration(5, "Delft", STAKE));

        assertThat(chain.standing(4)).isEqualTo(Standing.RETIRED);
        assertThat(chain.offer(4, new Bond(id(4), Amount.of(STAKE)))).isEqualTo("WrongStanding");
    }

    @Test
    void aValidatorKeepsItsNameUntilItHasLostItsSeat() {
        chain.unbond(0, 0, STAKE);
        assertThat(chain.offer(4, chain.registration(4, "v0", STAKE))).isEqualTo("NameTaken");

        chain.settle();

        assertThat(chain.offer(4, chain.registration(4, "v0", STAKE))).isEqualTo("done");
    }

    @Test
    void onlyASuspensionCanBeEnded() {
        chain.report(chain.evidence(1, 0));

        assertThat(chain.offer(0, new Resume())).isEqualTo("WrongStanding");
        assertThat(chain.offer(1, new Resume())).isEqualTo("WrongStanding");
        assertThat(chain.offer(4, new Resume())).isEqualTo("UnknownCandidate");
    }

    @Test
    void peopleCanReadTheWholeContractInEnglishAndDutch() {
        assertThatThrownBy(() -> SchemaWording.check(new StakingContract(), "en", "nl"))
                .as("only units are missing, since each ledger has another token")
                .satisfies(faults -> assertThat(faults.getMessage().lines().skip(1))
                        .allMatch(line -> line.matches(".* (needs a @Unit|has an amount without a unit.*)")));
    }
}
