package org.tallystick.internal.node.mempool;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Payer;
import org.tallystick.internal.execution.ExecutionTrace.Cost;
import org.tallystick.internal.node.mempool.ExecutionScheduler.Round;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.Transaction;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.testkit.MockSigner;

/** Four validators with a view timeout of a second. A call's lane selects its payer. */
class ExecutionSchedulerTest {
    private static final long MILLISECOND = 1_000_000;
    private static final long CREDIT_MILLIS = 250;
    private static final LedgerConfig CONFIG = new LedgerConfig(
            new ValidatorSet(
                    0,
                    IntStream.range(0, 4)
                            .mapToObj(i -> new Validator(
                                    "v" + i,
                                    MockSigner.numbered(i).publicKey(),
                                    new NodeId(MockSigner.numbered(10 + i).publicKey())))
                            .toList()),
            Parameters.DEFAULT);
    private static final Transaction LIGHT = call(0, 1, "Work");
    private static final Transaction HEAVY = call(1, 2, "Work");

    private final Queue<Runnable> timers = new ArrayDeque<>();
    private long now;
    private final ExecutionScheduler scheduler = new ExecutionScheduler(
            ExecutionSchedulerTest::payerOf, parameters -> 0, () -> now, (delay, task) -> timers.add(task), () -> {});

    private static Payer payerOf(Transaction body) {
        return Payer.of("payer" + body.lane());
    }

    private static Transaction call(int payer, int sender, String method) {
        return Transaction.builder(
                        Hash.ZERO, AccountCodec.idOf(MockSigner.numbered(sender).publicKey()))
                .laneAndSequence(payer, 0)
                .validUntil(Instant.EPOCH)
                .call(new ContractId("app"), Bytes.utf8(method + "\0" + sender))
                .build();
    }

    private void execute(Transaction body, double millis) {
        scheduler.charge(List.of(new Cost(body, (long) (millis * MILLISECOND), true)), CONFIG, true);
    }

    private void timeOut(Transaction body) {
        scheduler.charge(List.of(new Cost(body, 1_000 * MILLISECOND, false)), CONFIG, false);
    }

    private boolean isDeferred(Transaction body) {
        return scheduler.deferredCallsOf(payerOf(body)).test(body);
    }

    /** Returns for how long a call is deferred, while a light client makes a call every 10 ms. */
    private long millisDeferred(Transaction body, Transaction light) {
        long millis = 0;
        for (execute(light, 0); isDeferred(body) && millis < 1_000_000; millis += 10) {
            now += 10 * MILLISECOND;
            execute(light, 0);
        }
        return millis;
    }

    @Test
    void aPayerWaitsUntilItsDebtIsWithinItsCredit() {
        execute(HEAVY, 400);

        assertThat(millisDeferred(call(1, 3, "Other"), LIGHT)).isEqualTo(4 * 400 - CREDIT_MILLIS);
    }

    @Test
    void noCallIsTooCheapToCount() {
        execute(HEAVY, 0);
        now += 1_000 * MILLISECOND;
        execute(LIGHT, 0);
        IntStream.range(0, 20_000).forEach(i -> execute(HEAVY, 0.02));

        assertThat(millisDeferred(HEAVY, LIGHT)).isEqualTo(4 * 400 - CREDIT_MILLIS);
    }

    @Test
    void aTimeoutCountsForEveryLeader() {
        timeOut(HEAVY);

        assertThat(scheduler.isFreeOfDebt(HEAVY)).isFalse();
        assertThat(millisDeferred(HEAVY, LIGHT)).isEqualTo(8_000 - CREDIT_MILLIS);
    }

    @Test
    void aDebtIsBounded() {
        IntStream.range(0, 100).forEach(i -> timeOut(HEAVY));

        assertThat(millisDeferred(HEAVY, LIGHT)).isEqualTo(60_000 - CREDIT_MILLIS);
    }

    @Test
    void aPartyThatIsAloneIsNeverDeferredAndOwesOnlyItsLastBlock() {
        for (int block = 0; block < 100; block++) {
            now += 800 * MILLISECOND;
            execute(HEAVY, 400);
            assertThat(isDeferred(HEAVY)).isFalse();
        }

        assertThat(millisDeferred(HEAVY, LIGHT)).isEqualTo(4 * 400 - CREDIT_MILLIS);
    }

    @Test
    void deferralAndPollingEndWhenTheCompetitorIsNoLongerActive() {
        timeOut(HEAVY);
        execute(LIGHT, 0);
        for (int poll = 0; poll < 1_000 && !timers.isEmpty(); poll++) {
            assertThat(isDeferred(HEAVY)).isTrue();
            now += 10 * MILLISECOND;
            timers.remove().run();
        }

        assertThat(now).isEqualTo(500 * MILLISECOND);
        assertThat(isDeferred(HEAVY)).isFalse();
    }

    @Test
    void theSendersOfOnePayerHaveTheirOwnDebts() {
        Transaction colleague = call(0, 2, "Work");
        execute(LIGHT, 0);
        execute(colleague, 0);
        execute(LIGHT, 0);
        execute(colleague, 400);

        assertThat(millisDeferred(colleague, LIGHT)).isEqualTo(4 * 400 - CREDIT_MILLIS);
    }

    @Test
    void newSendersShareTheDebtOfTheirMethod() {
        execute(LIGHT, 0);
        timeOut(call(0, 2, "Slow"));

        assertThat(isDeferred(call(0, 3, "Slow"))).isTrue();
        assertThat(isDeferred(call(0, 3, "Quick"))).isFalse();
        assertThat(isDeferred(call(0, 1, "Slow"))).as("a known sender").isFalse();
    }

    @Test
    void aSenderStaysKnownWhileItIsIdle() {
        Transaction occasional = call(0, 4, "Slow");
        execute(occasional, 0);
        now += 3_600_000 * MILLISECOND;
        execute(LIGHT, 0);
        timeOut(call(0, 2, "Slow"));
        timeOut(call(0, 2, "Slow"));

        assertThat(isDeferred(occasional)).isFalse();
    }

    @Test
    void accountsThatAreEstablishedFirstShareTheDebtOfTheirTimeoutsToo() {
        IntStream.range(1, 5).forEach(sender -> execute(call(0, sender, "Work"), 0));
        timeOut(call(0, 2, "Slow"));
        timeOut(call(0, 2, "Slow"));
        assertThat(isDeferred(call(0, 3, "Slow")))
                .as("after one account's timeouts")
                .isFalse();

        timeOut(call(0, 4, "Slow"));

        assertThat(isDeferred(call(0, 3, "Slow"))).isTrue();
        assertThat(isDeferred(call(0, 3, "Work"))).isFalse();
    }

    @Test
    void sendersKeepTheirDebtsWhileTheirPayerIsDeferred() {
        Transaction colleague = call(1, 3, "Work");
        execute(HEAVY, 0);
        execute(colleague, 0);
        execute(colleague, 0);
        execute(HEAVY, 400);
        millisDeferred(colleague, LIGHT);

        assertThat(isDeferred(colleague)).isFalse();
        assertThat(isDeferred(HEAVY)).isTrue();
    }

    @Test
    void debtorsShareThePassingTime() {
        execute(call(2, 3, "Work"), 0);
        timeOut(HEAVY);
        timeOut(call(2, 3, "Work"));

        assertThat(millisDeferred(HEAVY, LIGHT)).isEqualTo(2 * (8_000 - CREDIT_MILLIS));
    }

    private int callsInOneBlock(Transaction body) {
        Round round = scheduler.newRound(CONFIG);
        int calls = 0;
        for (; calls < 100 && round.request(body) == Round.Turn.GRANTED; calls++) {
            round.include(50 * MILLISECOND);
        }
        return calls;
    }

    @Test
    void withinABlockOnlyACompetitorLimitsAParty() {
        assertThat(callsInOneBlock(HEAVY)).isEqualTo(100);

        execute(LIGHT, 0);

        assertThat(callsInOneBlock(HEAVY)).isEqualTo(2);
    }
}
