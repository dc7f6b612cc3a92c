package org.tallystick.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.sim.SimClock;
import org.tallystick.testkit.sim.SimRuntime;
import org.tallystick.testkit.sim.SimScheduler;
import org.tallystick.testkit.sim.SimTrace;

/** Waiting for capacity, tested against a node that holds a fixed number of transactions. */
class SubmissionQueuesTest {
    private static final SubmitResult BUSY = new SubmitResult.Rejected(new Rejection(Rejection.Reason.BUSY, "full"));
    private static final SubmitResult OUTCOME = new SubmitResult.Dropped(Hash.ZERO, "any outcome frees capacity");
    private static final ContractId NOTES = new ContractId("notes");
    private static final Duration VALIDITY = Duration.ofMinutes(1);

    private final SimScheduler scheduler = new SimScheduler();
    private final SimRuntime runtime =
            new SimRuntime(0, scheduler, new SimClock(), 1, new SimTrace(), (node, thrown) -> {
                throw new AssertionError(thrown);
            });
    private final CallbackDispatcher dispatcher = new CallbackDispatcher(runtime.serial("test"));
    private final Deque<CompletableFuture<SubmitResult>> pending = new ArrayDeque<>();
    private final List<Integer> acceptedLanes = new ArrayList<>();
    private Predicate<Transaction> isAdmissible = body -> true;
    private int capacity;
    private int attempts;
    private boolean isClosed;

    private final SigningBackend backend = (SigningBackend) Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {SigningBackend.class},
            (proxy, method, arguments) -> switch (method.getName()) {
                case "now" -> runtime.wallClockMillis();
                case "submit" -> admit(((SignedTransaction) arguments[0]).body());
                default -> throw new AssertionError(method);
            });
    private final SubmissionQueues queues = new SubmissionQueues(backend, new RetryDelays(runtime, dispatcher));

    private CompletableFuture<SubmitResult> admit(Transaction body) {
        attempts++;
        if (isClosed) {
            return CompletableFuture.failedFuture(new LedgerClosedException());
        } else if (pending.size() >= capacity || !isAdmissible.test(body)) {
            return CompletableFuture.completedFuture(BUSY);
        }
        acceptedLanes.add(body.lane());
        pending.add(new CompletableFuture<>());
        return pending.getLast();
    }

    private CompletableFuture<SubmitResult> submit(int account, ContractId contract, int lane) {
        MockSigner signer = MockSigner.numbered(account);
        Transaction body = Transaction.builder(Hash.ZERO, AccountCodec.idOf(signer.publicKey()))
                .laneAndSequence(lane, 0)
                .validUntil(Instant.ofEpochMilli(runtime.wallClockMillis()).plus(VALIDITY))
                .call(contract, Bytes.EMPTY)
                .resourceLimit(1)
                .build();
        return queues.submit(TransactionCodec.sign(body, List.of(signer)));
    }

    private List<CompletableFuture<SubmitResult>> submitLanes(int count) {
        return IntStream.range(0, count)
                .mapToObj(lane -> submit(1, NOTES, lane))
                .toList();
    }

    private void finishAll() {
        while (!pending.isEmpty()) {
            pending.remove().complete(OUTCOME);
        }
    }

    private static List<Integer> upTo(int count) {
        return IntStream.range(0, count).boxed().toList();
    }

    @Test
    void outcomesAloneResumeAnAccountsTransactionsInOrder() {
        capacity = 10;
        List<CompletableFuture<SubmitResult>> calls = submitLanes(1_000);
        assertThat(attempts).isEqualTo(capacity + 1);

        finishAll();
        assertThat(calls).allMatch(call -> OUTCOME.equals(call.getNow(null)));
        assertThat(acceptedLanes).isEqualTo(upTo(1_000));
    }

    @Test
    void accountsAreResumedInTheOrderInWhichTheyBeganToWait() {
        capacity = 1;
        upTo(20).forEach(number -> assertThat(submit(number, NOTES, number)).isNotDone());
        finishAll();
        assertThat(acceptedLanes).isEqualTo(upTo(20));
    }

    @Test
    void afterAnOutageOneProbeGoesFirstAndTheNumberInFlightDoubles() {
        submitLanes(100);
        scheduler.run(Duration.ofMillis(100).toNanos());
        assertThat(attempts).isLessThan(6);

        capacity = 100;
        assertThat(scheduler.runUntil(() -> !pending.isEmpty(), VALIDITY.toNanos()))
                .isTrue();
        pending.remove().complete(OUTCOME);
        assertThat(acceptedLanes).containsExactly(0, 1, 2);
    }

    @Test
    void aQueueDelaysNeitherOtherAccountsNorOtherContracts() {
        submitLanes(5);
        capacity = 10;
        assertThat(submit(2, NOTES, 7)).isNotDone();
        assertThat(submit(1, new ContractId("governance"), 8)).isNotDone();
        assertThat(acceptedLanes).containsExactly(7, 8);
    }

    @Test
    void aLaneThatIsNeverAdmittedStepsAsideAndExpires() {
        capacity = 10;
        isAdmissible = body -> body.lane() != 0;
        List<CompletableFuture<SubmitResult>> stuck = List.of(submit(1, NOTES, 0), submit(1, NOTES, 0));
        CompletableFuture<SubmitResult> behind = submit(1, NOTES, 1);
        scheduler.run(Duration.ofSeconds(4).toNanos());
        finishAll();
        assertThat(behind).isCompletedWithValue(OUTCOME);
        assertThat(stuck).noneMatch(CompletableFuture::isDone);

        scheduler.run(VALIDITY.toNanos());
        assertThat(stuck).allMatch(call -> BUSY.equals(call.getNow(null)));
    }

    @Test
    void closingEndsTheWait() {
        List<CompletableFuture<SubmitResult>> calls = submitLanes(3);
        dispatcher.shutDown(new LedgerClosedException());
        scheduler.run(Duration.ofMillis(5).toNanos());
        assertThat(calls).allMatch(call -> BUSY.equals(call.getNow(null)));
    }

    @Test
    void failuresDrainALongQueueWithoutRecursion() {
        List<CompletableFuture<SubmitResult>> calls = submitLanes(10_000);
        isClosed = true;
        scheduler.run(Duration.ofMillis(20).toNanos());
        assertThat(calls.get(0)).as("the call that the node has rejected").isCompletedWithValue(BUSY);
        assertThat(calls.subList(1, calls.size())).allMatch(CompletableFuture::isCompletedExceptionally);
    }
}
