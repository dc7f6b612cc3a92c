package org.tallystick.contract.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.staking.StakingContract;
import org.tallystick.contract.token.TokenContract.Approve;
import org.tallystick.contract.token.TokenContract.BalanceOf;
import org.tallystick.contract.token.TokenContract.CannotReceive;
import org.tallystick.contract.token.TokenContract.Issue;
import org.tallystick.contract.token.TokenContract.Transfer;
import org.tallystick.contract.token.TokenContract.TransferFrom;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.ContractId;
import org.tallystick.model.Economy;
import org.tallystick.model.Economy.InitialStake;
import org.tallystick.model.Hash;
import org.tallystick.model.StakingTerms;
import org.tallystick.testkit.ContractTestHarness;

/** From protocol 3, no call sends tokens to a built-in contract that could never spend them. */
class StrandedTokensTest {
    private static final Amount ONE = Amount.of(1);

    private ContractTestHarness harness = ProtocolHarness.of(3);
    private final AccountId alice = harness.account("alice");
    private final Hash euro = TokenContract.assetId(alice, "EUR");

    static Stream<String> builtIns() {
        return BuiltInContracts.names().stream().filter(name -> !name.equals("governance"));
    }

    @ParameterizedTest
    @MethodSource("builtIns")
    void aBuiltInContractReceivesNothingEvenBeforeItIsAdded(String name) throws ContractRevert {
        AccountId contract = new ContractId(name).account();

        for (Call<?> payment : paymentsTo(contract)) {
            assertRefused(contract, payment);
        }
    }

    @Test
    void theGovernorsAndApplicationContractsReceiveTokens() throws ContractRevert {
        assertReceives(GovernanceContract.ACCOUNT);
        assertReceives(new ContractId("escrow").account());
    }

    @Test
    void protocol2KeepsItsRule() throws ContractRevert {
        harness = ProtocolHarness.of(2);

        assertReceives(TokenContract.ID.account());
    }

    @Test
    void theFeeAccountTakesOnlyWhatStakingPaysOut() throws ContractRevert {
        Economy economy = Economy.of("STAKE", Map.of(alice, Amount.of(1_000_000_000_000L)));
        Transfer donation = new Transfer(FeesContract.asset(economy), FeesContract.ACCOUNT, ONE);
        harness = new ContractTestHarness(
                ProtocolHarness.genesis(3).economy(economy).build());
        assertRefused(FeesContract.ACCOUNT, donation);

        Amount stake = Amount.of(1_000);
        StakingTerms terms =
                new StakingTerms(5, stake, Duration.ofHours(1), Duration.ofMinutes(1), Duration.ofSeconds(10), 3, 10);
        Economy staked = economy.withStaking(terms, List.of(new InitialStake(alice, stake, 10)));
        harness = new ContractTestHarness(
                ProtocolHarness.genesis(3).economy(staked).build());

        harness.call(harness.account("alice"), donation);
        assertRefused(StakingContract.ACCOUNT, new Transfer(donation.asset(), StakingContract.ACCOUNT, ONE));
        for (Call<?> payment : paymentsTo(FeesContract.ACCOUNT)) {
            assertRefused(FeesContract.ACCOUNT, payment);
        }
    }

    private List<Call<?>> paymentsTo(AccountId to) throws ContractRevert {
        harness.call(harness.account("alice"), new Issue("EUR", alice, Amount.of(10)));
        harness.call(alice, new Approve(euro, alice, ONE, harness.now().plusSeconds(60), Optional.of(Amount.ZERO)));
        return List.of(new Issue("EUR", to, ONE), new Transfer(euro, to, ONE), new TransferFrom(euro, alice, to, ONE));
    }

    private void assertReceives(AccountId to) throws ContractRevert {
        for (Call<?> payment : paymentsTo(to)) {
            harness.call(alice, payment);
        }
        assertThat(harness.query(new BalanceOf(euro, to))).isEqualTo(Amount.of(3));
    }

    private void assertRefused(AccountId to, Call<?> payment) {
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(() -> harness.call(harness.account("alice"), payment))
                .returns(Optional.of(new CannotReceive(to)), ContractRevert::reason);
    }
}
