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
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.tallystick.api.AccountClient;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerChain;
import org.tallystick.api.LedgerState;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitResult;
import org.tallystick.api.TransactionStatus;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.node.NodeSigningBackend;
import org.tallystick.internal.node.lifecycle.LedgerClock;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Outcome;
import org.tallystick.model.Parameters;
import org.tallystick.model.Receipt;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.sim.SimClock;
import org.tallystick.testkit.sim.SimRuntime;
import org.tallystick.testkit.sim.SimScheduler;
import org.tallystick.testkit.sim.SimTrace;

/** When a call is re-signed, tested against a ledger with scripted responses. */
class SigningAccountClientTest {
    private final SimScheduler scheduler = new SimScheduler();
    private final SimRuntime runtime =
            new SimRuntime(0, scheduler, new SimClock(), 1, new SimTrace(), (node, thrown) -> {
                throw new AssertionError(thrown);
            });
    private final RetryDelays pauses = new RetryDelays(runtime, new CallbackDispatcher(runtime.serial("test")));
    private final MockSigner alice = MockSigner.numbered(1);
    private final Genesis genesis = new SoloLedger().genesis();
    private final List<Transaction> submitted = new ArrayList<>();
    private final Deque<Function<Transaction, SubmitResult>> responses = new ArrayDeque<>();
    private Parameters active = Parameters.DEFAULT;
    private TransactionStatus status = new TransactionStatus.Unknown();
    private long next;

    private final Ledger ledger = (Ledger) Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Ledger.class, LedgerChain.class, LedgerState.class},
            (proxy, method, args) -> switch (method.getName()) {
                case "chain", "state" -> proxy;
                case "health" -> Health.of(Health.State.STARTING);
                case "chainId" -> Hash.ZERO;
                case "head" -> new BlockRef(1, Hash.ZERO, Hash.ZERO, Instant.ofEpochMilli(1));
                case "config" -> new LedgerConfig(genesis.validators(), active);
                case "nextSequence" -> CompletableFuture.completedFuture(next);
                case "status" -> CompletableFuture.completedFuture(status);
                case "submitForOutcome" -> submit(((SignedTransaction) args[0]).body());
                default -> throw new AssertionError(method);
            });

    private final SigningBackend backend =
            new NodeSigningBackend(ledger, () -> new LedgerClock(runtime, () -> 0), SenderAdmission.NONE);
    private final AccountLanes lanes = new AccountLanes(backend, pauses);
    private final AccountClient client =
            new SigningAccountClient(backend, lanes, pauses, AccountCodec.idOf(alice.publicKey()), List.of(alice));

    private CompletableFuture<SubmitResult> submit(Transaction body) {
        submitted.add(body);
        return lanes.watch(
                body, CompletableFuture.completedFuture(responses.remove().apply(body)));
    }

    private SubmitResult call() {
        CompletableFuture<SubmitResult> call = client.callForOutcome(TokenContract.ID, Bytes.EMPTY);
        assertThat(scheduler.runUntil(call::isDone, Duration.ofMinutes(2).toNanos()))
                .isTrue();
        return call.join();
    }

    private static SubmitResult ended(Transaction body) {
        return new SubmitResult.Final(new Receipt(
                TransactionCodec.id(body),
                1,
                0,
                new Outcome.Succeeded(Bytes.EMPTY),
                1,
                List.of(),
                Bytes.wrap(new byte[Receipt.SALT_SIZE])));
    }

    private SubmitResult dropped(Transaction body) {
        return new SubmitResult.Dropped(TransactionCodec.id(body), "for the test");
    }

    private static Function<Transaction, SubmitResult> rejected(Rejection.Reason reason) {
        return body -> new SubmitResult.Rejected(new Rejection(reason, "for the test"));
    }

    @Test
    void callWhoseNumberAnotherTransactionHasUsedIsSignedAgain() {
        responses.add(body -> {
            next = 5;
            return rejected(Rejection.Reason.SEQUENCE_USED).apply(body);
        });
        responses.add(body -> {
            next = 6;
            status = new TransactionStatus.Dropped("another took its number");
            return dropped(body);
        });
        responses.add(SigningAccountClientTest::ended);
        assertThat(call()).isInstanceOf(SubmitResult.Final.class);
        assertThat(submitted).extracting(Transaction::sequence).containsExactly(0L, 5L, 6L);
    }

    @Test
    void callWhoseNumberAnotherTransactionIsAboutToUseTakesAnotherLane() {
        responses.add(rejected(Rejection.Reason.SEQUENCE_TAKEN));
        responses.add(SigningAccountClientTest::ended);
        assertThat(call()).isInstanceOf(SubmitResult.Final.class);
        assertThat(submitted).extracting(Transaction::lane).containsExactly(0, 1);
    }

    @Test
    void callThatMayStillBecomeFinalIsNeverSignedAgain() {
        next = 3;
        responses.add(body -> {
            next = 4; // used, but perhaps by this very transaction
            return new SubmitResult.Indeterminate(TransactionCodec.id(body), "for the test");
        });
        assertThat(call()).isInstanceOf(SubmitResult.Indeterminate.class);
        responses.add(body -> {
            next = 5;
            status = new TransactionStatus.Unknown();
            return dropped(body);
        });
        assertThat(call()).isInstanceOf(SubmitResult.Dropped.class);
        status = new TransactionStatus.Dropped("the parameters no longer allow it");
        responses.add(this::dropped); // its number is unused
        assertThat(call()).isInstanceOf(SubmitResult.Dropped.class);
        assertThat(submitted).hasSize(3);
    }

    @Test
    void transactionThatANodeCannotTakeYetIsSubmittedAgainAsItIs() {
        responses.add(rejected(Rejection.Reason.BUSY));
        responses.add(rejected(Rejection.Reason.NOT_RUNNING));
        responses.add(SigningAccountClientTest::ended);
        assertThat(call()).isInstanceOf(SubmitResult.Final.class);
        assertThat(submitted).hasSize(3).containsOnly(submitted.get(0));
    }

    @Test
    void theActiveLimitsApplyEvenWhenTheyChange() {
        responses.add(body -> {
            active = Parameters.DEFAULT.toBuilder()
                    .maxTransactionLifetime(Duration.ofSeconds(10))
                    .maxResourceLimit(500)
                    .maxLanes(1)
                    .build();
            return rejected(Rejection.Reason.RESOURCE_LIMIT).apply(body);
        });
        responses.add(SigningAccountClientTest::ended);
        assertThat(call()).isInstanceOf(SubmitResult.Final.class);
        assertThat(submitted.get(0).resourceLimit()).isBetween(900_000L, 1_000_000L);
        assertThat(submitted.get(1).resourceLimit()).isBetween(450L, 500L);
        responses.add(SigningAccountClientTest::ended);
        call();
        assertThat(submitted.get(2).validUntil() - runtime.wallClockMillis()).isBetween(5_000L, 10_000L);
    }
}
