package org.tallystick.internal.mempool;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.state.StateReads;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;
import org.tallystick.model.Parameters;
import org.tallystick.model.Receipt;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.MockSigner;

class ExpensiveCallPacerTest {
    private static final long MILLISECOND = 1_000_000;
    private static final EncodedTransaction EXPENSIVE = callOf(1);
    private static final EncodedTransaction CHEAP = callOf(2);

    private final Mempool mempool = new Mempool(MempoolLimits.DEFAULT, new AccountValidator(Parameters.DEFAULT));
    private long now = -1_000 * MILLISECOND;
    private Runnable timer;
    private long timerDueAt;
    private int reported;
    private final ExpensiveCallPacer pacer =
            new ExpensiveCallPacer(mempool, () -> now, this::schedule, () -> reported = mempool.proposable());

    private static EncodedTransaction callOf(int account) {
        Signer sender = MockSigner.numbered(account);
        Transaction body = Transaction.builder(Hash.ZERO, AccountCodec.idOf(sender.publicKey()))
                .laneAndSequence(0, 0)
                .validUntil(Instant.ofEpochMilli(60_000))
                .call(new ContractId("interest"), Bytes.EMPTY)
                .build();
        return EncodedTransaction.of(TransactionCodec.sign(body, List.of(sender)));
    }

    private void schedule(Duration delay, Runnable task) {
        assertThat(timer).as("one timer at a time").isNull();
        timer = task;
        timerDueAt = now + delay.toNanos();
    }

    private void advance(long millis) {
        long end = now + millis * MILLISECOND;
        while (timer != null && timerDueAt <= end) {
            Runnable due = timer;
            timer = null;
            now = timerDueAt;
            due.run();
        }
        now = end;
    }

    private void submit(EncodedTransaction... calls) {
        StateReads empty = key -> null;
        List.of(calls).forEach(call -> mempool.add(call, () -> empty, 0, 0));
    }

    private void execute(EncodedTransaction call, long units, long millis, boolean isOwnProposal) {
        advance(millis);
        Outcome outcome = new Outcome.Succeeded(Bytes.EMPTY);
        Bytes salt = Bytes.wrap(new byte[Receipt.SALT_SIZE]);
        Receipt receipt = new Receipt(call.id(), 1, 0, outcome, units, List.of(), salt);
        pacer.record(List.of(call), List.of(receipt), Duration.ofMillis(millis), isOwnProposal);
    }

    private void executeExpensive(EncodedTransaction call, long millis) {
        execute(call, ExpensiveCallPacer.MIN_EXPENSIVE_UNITS, millis, false);
    }

    private void assertCandidates(EncodedTransaction... expected) {
        assertThat(mempool.candidates(10).stream().flatMap(List::stream)).containsExactly(expected);
        assertThat(mempool.proposable()).isEqualTo(expected.length);
    }

    @ParameterizedTest
    @CsvSource({"30,false,60", "30,true,90", "5000,false,500"})
    void aRepeatedExpensiveCallDefersItsSender(long millis, boolean isOwnProposal, long deferralMillis) {
        submit(EXPENSIVE, CHEAP);
        executeExpensive(EXPENSIVE, 30);
        assertCandidates(EXPENSIVE, CHEAP);

        execute(EXPENSIVE, 1_000_000, millis, isOwnProposal);

        advance(deferralMillis - 1);
        assertCandidates(CHEAP);
        assertThat(reported).isEqualTo(1);
        advance(1);
        assertCandidates(EXPENSIVE, CHEAP);
        assertThat(reported).isEqualTo(2);
        assertThat(timer).isNull();
    }

    @Test
    void withoutOtherActiveSendersNothingIsDeferred() {
        submit(EXPENSIVE);

        executeExpensive(EXPENSIVE, 30);
        executeExpensive(EXPENSIVE, 30);

        assertCandidates(EXPENSIVE);
        assertThat(timer).isNull();
    }

    @Test
    void theNextCheapCallIsAnticipatedBriefly() {
        submit(EXPENSIVE, CHEAP);
        executeExpensive(EXPENSIVE, 200);
        executeExpensive(EXPENSIVE, 200);
        advance(99);

        mempool.onFinalized(List.of(CHEAP), 0);

        advance(20);
        assertCandidates();
        advance(10);
        assertCandidates(EXPENSIVE);
    }

    @Test
    void allExpensiveSendersShareADeferral() {
        EncodedTransaction second = callOf(3);
        submit(second, EXPENSIVE, CHEAP);

        executeExpensive(second, 30);
        executeExpensive(EXPENSIVE, 30);
        executeExpensive(EXPENSIVE, 30);

        assertCandidates(CHEAP);
    }

    @Test
    void slowBlocksOfCheapCallsDeferNothing() {
        submit(EXPENSIVE, CHEAP);

        execute(EXPENSIVE, ExpensiveCallPacer.MIN_EXPENSIVE_UNITS - 1, 300, false);
        execute(EXPENSIVE, ExpensiveCallPacer.MIN_EXPENSIVE_UNITS - 1, 300, false);

        assertCandidates(EXPENSIVE, CHEAP);
    }

    @Test
    void aByzantineLeaderCannotRenewTheDeferralOfAnotherSenderForEver() {
        EncodedTransaction byzantine = callOf(3);
        submit(EXPENSIVE, CHEAP);
        executeExpensive(EXPENSIVE, 30);

        for (long millis = 0; millis <= ExpensiveCallPacer.RETENTION.toMillis(); millis += 100) {
            executeExpensive(byzantine, 100);
        }

        assertCandidates(EXPENSIVE, CHEAP);
    }
}
