package org.tallystick.benchmarks.cluster.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.benchmarks.cluster.workload.Smallbank.Amalgamate;
import org.tallystick.benchmarks.cluster.workload.Smallbank.Balance;
import org.tallystick.benchmarks.cluster.workload.Smallbank.DepositChecking;
import org.tallystick.benchmarks.cluster.workload.Smallbank.Funds;
import org.tallystick.benchmarks.cluster.workload.Smallbank.FundsOf;
import org.tallystick.benchmarks.cluster.workload.Smallbank.InsufficientFunds;
import org.tallystick.benchmarks.cluster.workload.Smallbank.NegativeAmount;
import org.tallystick.benchmarks.cluster.workload.Smallbank.Open;
import org.tallystick.benchmarks.cluster.workload.Smallbank.SendPayment;
import org.tallystick.benchmarks.cluster.workload.Smallbank.TransactSavings;
import org.tallystick.benchmarks.cluster.workload.Smallbank.UnknownCustomer;
import org.tallystick.benchmarks.cluster.workload.Smallbank.WriteCheck;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.model.AccountId;
import org.tallystick.testkit.ContractTestHarness;

/** Tests against the published definition, with hand-calculated expected values. */
class SmallbankTest {
    private final ContractTestHarness harness = new ContractTestHarness(new Smallbank());
    private final AccountId teller = harness.account("teller");

    @BeforeEach
    void open() throws ContractRevert {
        harness.call(teller, new Open(0, List.of(new Funds(1_000, 200), new Funds(30, 4))));
    }

    @Test
    void theProceduresMoveWhatTheDefinitionSays() throws ContractRevert {
        harness.call(teller, new DepositChecking(0, 50));
        harness.call(teller, new TransactSavings(0, -100));
        harness.call(teller, new SendPayment(0, 1, 250));
        assertThat(harness.query(new FundsOf(0))).contains(new Funds(900, 0));
        assertThat(harness.query(new Balance(1))).contains(284L);

        harness.call(teller, new Amalgamate(1, 0));
        harness.call(teller, new Open(1, List.of(new Funds(5, 5))));
        assertThat(harness.query(new FundsOf(0))).contains(new Funds(900, 284));
        assertThat(harness.query(new FundsOf(1))).contains(new Funds(0, 0));
    }

    @Test
    void onlyACheckBeyondBothBalancesCostsThePenalty() throws ContractRevert {
        harness.call(teller, new WriteCheck(0, 1_200));
        harness.call(teller, new WriteCheck(1, 35));

        assertThat(harness.query(new FundsOf(0))).contains(new Funds(1_000, -1_000));
        assertThat(harness.query(new FundsOf(1))).contains(new Funds(30, -131));
    }

    @Test
    void whatTheDefinitionRollsBackReverts() throws ContractRevert {
        assertReverts(new SendPayment(0, 1, 201), new InsufficientFunds(200));
        assertReverts(new TransactSavings(1, -31), new InsufficientFunds(30));
        assertReverts(new DepositChecking(0, -1), new NegativeAmount(-1));
        assertReverts(new Amalgamate(0, 2), new UnknownCustomer(2));
        assertThat(harness.query(new Balance(2))).isEmpty();
    }

    @Test
    void theWritesHaveTheWeightsOfHStore() {
        Workload workload = new SmallbankWorkload(100, 0);
        Random random = new Random(1);
        Map<Class<?>, Long> drawn = Stream.<Call<?>>generate(() -> workload.write(0, random))
                .limit(85_000)
                .collect(Collectors.groupingBy(Object::getClass, Collectors.counting()));

        assertThat(drawn)
                .hasSize(5)
                .allSatisfy((type, count) ->
                        assertThat(count).isCloseTo(type == SendPayment.class ? 25_000L : 15_000L, within(500L)));
    }

    private void assertReverts(Call<?> call, Reason reason) {
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(() -> harness.call(teller, call))
                .satisfies(revert -> assertThat(revert.reason()).contains(reason));
    }
}
