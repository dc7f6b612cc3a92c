package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.SoftAssertions.assertSoftly;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.AccountClient;
import org.tallystick.api.BlockRef;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.RecoveryResult;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.contract.Query;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.client.StoredHead;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Receipt;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.Storage;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.support.internal.Throwables;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.store.InMemoryStorage;
import org.tallystick.testkit.store.StorageFaults;

/** What an application does about a node that has met a fault cannot keep the next one away, nor hang for ever. */
@Timeout(60)
class GivenUpNodeTest {
    private final InMemoryStorage disk = new InMemoryStorage();
    private final MockSigner alice = MockSigner.numbered(1);
    private Ledger ledger;
    private int issued;

    @AfterEach
    void close() {
        ledger.close();
    }

    private AccountClient open(SoloLedger solo) {
        ledger = solo.openWithAutoRecovery();
        return ledger.account(alice);
    }

    private CompletableFuture<SubmitResult> issue(AccountClient account) {
        return account.callForOutcome(TokenContract.ID, TokenCalls.issue("T" + issued++, account.id(), 1));
    }

    private static StorageFaults commitsThrow(StorageException.Kind kind) {
        return commitsThrow(kind, CompletableFuture.completedFuture(null));
    }

    private static StorageFaults commitsThrow(StorageException.Kind kind, CompletableFuture<Void> notBefore) {
        return new StorageFaults() {
            @Override
            public Commit onCommit(WriteBatch batch) {
                notBefore.join();
                throw new StorageException(kind, "made for the test");
            }

            @Override
            public boolean onProbe() {
                return true;
            }
        };
    }

    private void awaitStall() {
        await().until(() -> ledger.health().state() == Health.State.STALLED);
    }

    private void awaitRunning() {
        await().until(() -> ledger.health().isRunning());
    }

    @Test
    void anApplicationMayWaitForTheDiskWhereItHearsOfTheFault() throws Exception {
        AccountClient account = open(new SoloLedger().storage(disk));
        issue(account).get();
        // A callback that is added to a completed future would run on this thread, and wait for itself.
        CompletableFuture<Void> callbacksAdded = new CompletableFuture<>();
        disk.faults(commitsThrow(StorageException.Kind.IO, callbacksAdded));
        List<CompletableFuture<Void>> calls = List.of(
                issue(account).thenAccept(result -> awaitRunning()),
                issue(account).thenAccept(result -> awaitRunning()));
        callbacksAdded.complete(null);
        awaitStall();
        disk.faults(StorageFaults.NONE);
        for (CompletableFuture<Void> call : calls) {
            call.get();
        }
        assertThat(issue(account).get()).isInstanceOf(SubmitResult.Final.class);
    }

    /** Nothing shows when the call has its first refusal. If the ledger closes during an attempt instead, the test repeats. */
    @Test
    void aCallThatWaitsForTheDiskEndsWithTheLedger() throws Exception {
        Object result = closeWhileACallWaitsForTheDisk();
        for (int repeat = 0; repeat < 20 && isClosedDuringAnAttempt(result); repeat++) {
            result = closeWhileACallWaitsForTheDisk();
        }
        assertThat(result)
                .isInstanceOfSatisfying(
                        SubmitResult.Rejected.class,
                        rejected -> assertThat(rejected.rejection().reason()).isEqualTo(Rejection.Reason.NOT_RUNNING));
    }

    private static boolean isClosedDuringAnAttempt(Object result) {
        return result instanceof SubmitResult.Indeterminate || result instanceof LedgerClosedException;
    }

    /** Returns the call's result or exception. */
    private Object closeWhileACallWaitsForTheDisk() throws Exception {
        InMemoryStorage failing = new InMemoryStorage();
        AccountClient account = open(new SoloLedger().storage(failing));
        failing.faults(commitsThrow(StorageException.Kind.IO));
        issue(account).get();
        awaitStall();
        CompletableFuture<SubmitResult> waiting = issue(account);
        ledger.state().nextSequence(account.id(), 1).get(); // queued after the call's own request
        ledger.close();
        return waiting.handle((result, failure) -> failure == null ? result : Throwables.unwrap(failure))
                .get();
    }

    @Test
    void aRecoveryThatTheNodeDoesNotComeToEndsWithIt() {
        ledger = new SoloLedger().storage(disk).open();
        RecoveryStatement statement = new RecoveryStatement(0, Hash.ZERO, 1, ledger.config());
        RecoveryCertificate certificate = RecoveryCertificate.of(
                statement, List.of(RecoveryCertificate.sign(statement, ledger.chainId(), alice)));
        AtomicReference<CompletableFuture<RecoveryResult>> recovery = new AtomicReference<>();
        disk.faults(new StorageFaults() {
            @Override
            public Commit onCommit(WriteBatch batch) {
                recovery.set(ledger.governance().recover(certificate)); // has its turn after this, which is never
                return Commit.FAILS_LOST;
            }
        });
        issue(ledger.account(alice)).join();
        assertThatThrownBy(() -> recovery.get().get(10, TimeUnit.SECONDS))
                .isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(LedgerException.class);
    }

    @Test
    void readsDoNotGoBackWhenACorruptStoreIsReplaced() throws Exception {
        AccountClient account = open(new SoloLedger().storage(disk).absentValidator());
        issue(account).get();
        long seen = issue(account).get().receiptOrThrow().height();
        corruptStore(account, seen);

        Query<?> query = new TokenContract.BalanceOf(Hash.ZERO, account.id());
        for (CompletableFuture<?> read : List.of(
                ledger.query(query),
                ledger.state().asReader(account.id()).query(query),
                ledger.state().keys(account.id()),
                ledger.positionToken(),
                ledger.prove(ProofRequest.value(TokenContract.ID, Bytes.utf8("any"))))) {
            assertThatThrownBy(read::join).hasCauseInstanceOf(LedgerBusyException.class);
        }
        assertThatThrownBy(() -> ledger.state().queryBlocking(query)).isInstanceOf(LedgerBusyException.class);

        await().ignoreExceptions()
                .until(() -> issue(account).get().receiptOrThrow().height() >= seen);
        assertThat(ledger.query(query)).succeedsWithin(20, TimeUnit.SECONDS);
    }

    @Test
    void aFinalTransactionIsNotReportedAsUnknownWhileACorruptStoreIsReplaced() throws Exception {
        AccountClient account = open(new SoloLedger().storage(disk).absentValidator());
        issue(account).get();
        Receipt seen = issue(account).get().receiptOrThrow();
        corruptStore(account, seen.height());

        assertSoftly(softly -> {
            Map.of(
                            "status", ledger.chain().status(seen.transactionId()),
                            "transaction", ledger.chain().transaction(seen.transactionId()),
                            "governance", ledger.governance().status(),
                            "versions", ledger.state().versions(TokenContract.ID))
                    .forEach((name, read) -> softly.assertThat(read.handle((value, failure) -> failure == null
                                            ? (Object) value
                                            : Throwables.unwrap(failure).getClass())
                                    .join())
                            .as(name)
                            .isEqualTo(LedgerBusyException.class));
            softly.assertThatThrownBy(() -> ledger.state().scan().close())
                    .as("scan")
                    .isInstanceOf(LedgerBusyException.class);
        });
    }

    @Test
    void theHeadAndItsSiblingsDoNotGoBackWhileACorruptStoreIsReplaced() throws Exception {
        AccountClient account = open(new SoloLedger().storage(disk).absentValidator());
        issue(account).get();
        issue(account).get();
        BlockRef seen = ledger.head();
        corruptStore(account, seen.height());

        assertThatThrownBy(ledger::head).isInstanceOf(LedgerBusyException.class);
        for (CompletableFuture<?> read : List.of(
                ledger.chain().block(seen.height()),
                ledger.chain().block(seen.hash()),
                ChainCursor.after(seen).check(ledger),
                ledger.chain().blockHash(seen.height()),
                ledger.chain().historyPath(0, seen.height() + 1),
                ledger.chain().seekSender(account.id(), seen.height()))) {
            assertThatThrownBy(read::join).hasCauseInstanceOf(LedgerBusyException.class);
        }
        assertThat(ledger.governance().checkpoint().height()).isGreaterThanOrEqualTo(seen.height());
        assertThat(StoredHead.of(ledger).height()).isLessThan(seen.height());
        assertThat(ledger.chain().block(0).join()).isPresent();
    }

    private void corruptStore(AccountClient account, long seenHeight) throws Exception {
        disk.faults(new StorageFaults() {
            @Override
            public Commit onCommit(WriteBatch batch) {
                disk.faults(StorageFaults.NONE);
                throw new StorageException(StorageException.Kind.CORRUPT, "made for the test");
            }
        });
        issue(account).get();
        await().until(() -> ledger.operations().metrics().head().height() < seenHeight);
    }

    @Test
    void aPassingFaultWhileACorruptStoreIsReplacedIsNotTheEnd() throws Exception {
        AtomicBoolean full = new AtomicBoolean();
        Storage storage = new Storage() {
            @Override
            public LedgerStore open(Hash chainId, int schemaVersion) {
                if (full.get()) {
                    throw new StorageException(StorageException.Kind.IO, "no room to open it");
                }
                return disk.open(chainId, schemaVersion);
            }

            @Override
            public Optional<String> quarantine(Hash chainId) {
                return disk.quarantine(chainId);
            }
        };
        AccountClient account = open(new SoloLedger().storage(storage).absentValidator());
        issue(account).get();
        full.set(true);
        disk.faults(commitsThrow(StorageException.Kind.CORRUPT));
        issue(account).get();
        awaitStall();
        await().until(() -> ledger.health().state() == Health.State.STALLED
                && ledger.health().describe().contains("no room to open it"));
        disk.faults(StorageFaults.NONE);
        full.set(false);
        await().ignoreExceptions() // while no node is open
                .until(() -> issue(account).get() instanceof SubmitResult.Final);
    }
}
