package org.tallystick.storage.rocksdb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.SubmitResult;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StorageException.Kind;
import org.tallystick.spi.storage.VoteJournal;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.node.SoloLedger;

/** One store at a time has a directory, whatever the processes around it read, and however its owner ends. */
class DirectoryLockIT {
    private static final byte[] KEY = {1};

    @TempDir
    Path directory;

    private final List<Process> others = new ArrayList<>();

    @AfterEach
    void killOthers() throws InterruptedException {
        for (Process other : others) {
            ChildProcess.kill(other);
        }
    }

    private static LedgerStore open(Path place) {
        return RocksDbStorage.at(place).open(Hash.ZERO, 1);
    }

    /** Starts another process, which opens the store on command. */
    private BufferedReader startOther(Path place) throws IOException {
        Process other = ChildProcess.start(StoreOwner.class, place);
        others.add(other);
        BufferedReader answers = other.inputReader(UTF_8);
        assertThat(answers.readLine()).isEqualTo("READY");
        return answers;
    }

    private void tellToOpen(int other) throws IOException {
        others.get(other).getOutputStream().write(1);
        others.get(other).getOutputStream().flush();
    }

    /** Returns the result of opening the store from another process now. */
    private String openElsewhere(Path place) throws IOException {
        BufferedReader answers = startOther(place);
        tellToOpen(others.size() - 1);
        return answers.readLine();
    }

    private static void assertKind(Kind kind, ThrowingCallable action) {
        assertThatThrownBy(action)
                .isInstanceOfSatisfying(
                        StorageException.class,
                        thrown -> assertThat(thrown.kind()).isEqualTo(kind));
    }

    @Test
    void a_second_process_is_rejected_after_the_owner_has_read_every_file() throws IOException {
        try (LedgerStore store = open(directory)) {
            StoreOwner.readAll(directory);
            assertThat(openElsewhere(directory)).isEqualTo("LOCKED");
            store.commit(new WriteBatch().put(ColumnFamily.STATE, KEY, KEY));
            store.journal().append(List.of(new VoteJournal.Entry(1, KEY)));
        }
        assertThat(openElsewhere(directory)).isEqualTo(StoreOwner.OPEN);
    }

    @Test
    void a_second_process_is_rejected_after_the_owner_was_asked_to_quarantine_its_store() throws IOException {
        try (LedgerStore store = open(directory)) {
            assertKind(Kind.LOCKED, () -> RocksDbStorage.at(directory).quarantine(Hash.ZERO));
            assertKind(Kind.LOCKED, () -> open(directory));
            assertThat(openElsewhere(directory)).isEqualTo("LOCKED");
            store.commit(new WriteBatch().put(ColumnFamily.STATE, KEY, KEY));
        }
        assertThat(RocksDbStorage.at(directory).quarantine(Hash.ZERO)).isPresent();
    }

    @Test
    void a_killed_owner_leaves_a_directory_that_opens() throws Exception {
        for (int i = 0; i < 2; i++) {
            assertThat(openElsewhere(directory)).isEqualTo(StoreOwner.OPEN);
            assertKind(Kind.LOCKED, () -> open(directory));
            assertKind(Kind.LOCKED, () -> RocksDbStorage.at(directory).quarantine(Hash.ZERO));
            ChildProcess.kill(others.get(i));
        }
        open(directory).close();
    }

    @Test
    void one_of_several_processes_that_start_together_opens_the_store() throws Exception {
        assertThat(openElsewhere(directory)).isEqualTo(StoreOwner.OPEN);
        ChildProcess.kill(others.get(0)); // so that all find what a dead owner left
        List<BufferedReader> starters = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            starters.add(startOther(directory));
        }
        for (int i = 0; i < starters.size(); i++) {
            tellToOpen(1 + i);
        }
        List<String> answers = new ArrayList<>();
        for (BufferedReader starter : starters) {
            answers.add(starter.readLine());
        }
        assertThat(answers).containsExactlyInAnyOrder(StoreOwner.OPEN, "LOCKED", "LOCKED", "LOCKED");
    }

    @Test
    void a_directory_with_a_long_path_is_guarded_as_well() throws IOException {
        Path deep = directory.resolve("d".repeat(120)).resolve("ledger");
        try (LedgerStore store = open(deep)) {
            StoreOwner.readAll(deep);
            assertThat(openElsewhere(deep)).isEqualTo("LOCKED");
            store.commit(new WriteBatch().put(ColumnFamily.STATE, KEY, KEY));
        }
    }

    @Test
    void a_store_whose_directory_was_replaced_writes_nothing_more() throws IOException {
        Path place = directory.resolve("ledger");
        Path moved = directory.resolve("moved");
        try (LedgerStore store = open(place)) {
            store.journal().append(List.of(new VoteJournal.Entry(1, KEY)));
            Files.move(place, moved);
            assertThat(openElsewhere(place)).isEqualTo(StoreOwner.OPEN);
            assertWritesNothing(store);
        }
        assertKind(Kind.LOCKED, () -> open(place)); // closing the first store has not freed the other's directory
        try (LedgerStore store = open(moved)) {
            assertThat(store.journal().replay()).hasSize(1);
        }
    }

    @Test
    void a_store_whose_lock_was_removed_writes_nothing_until_it_is_opened_again() throws IOException {
        try (LedgerStore store = open(directory)) {
            Files.delete(directory.resolve("lock.socket"));
            assertWritesNothing(store);
        }
        try (LedgerStore store = open(directory)) {
            store.journal().append(List.of(new VoteJournal.Entry(3, KEY)));
        }
    }

    private static void assertWritesNothing(LedgerStore store) {
        assertKind(Kind.IO, () -> store.journal().append(List.of(new VoteJournal.Entry(2, KEY))));
        assertKind(Kind.IO, () -> store.commit(new WriteBatch().put(ColumnFamily.STATE, KEY, KEY)));
    }

    @Test
    void a_node_whose_lock_was_removed_stops_and_continues_with_a_new_one() throws Exception {
        Path socket = directory.resolve("lock.socket");
        try (Ledger ledger =
                new SoloLedger().storage(RocksDbStorage.at(directory)).openWithAutoRecovery()) {
            AccountClient account = ledger.account(MockSigner.numbered(1));
            assertThat(issue(account, "A")).isInstanceOf(SubmitResult.Final.class);
            Files.delete(socket);
            assertThat(issue(account, "B")).isNotInstanceOf(SubmitResult.Final.class);
            await().until(() -> Files.exists(socket) && ledger.health().isRunning());
            assertThat(issue(account, "C")).isInstanceOf(SubmitResult.Final.class);
        }
    }

    private static SubmitResult issue(AccountClient account, String asset) throws Exception {
        return account.callForOutcome(TokenContract.ID, TokenCalls.issue(asset, account.id(), 1))
                .get(30, TimeUnit.SECONDS);
    }

    @Test
    void a_vote_is_not_durable_when_the_directory_is_lost_while_it_is_written() {
        AtomicInteger checks = new AtomicInteger();
        Runnable lostAtTheSecondCheck = () -> {
            if (checks.incrementAndGet() == 2) {
                throw new StorageException(Kind.IO, "lost");
            }
        };
        try (SegmentedJournal journal =
                SegmentedJournal.open(directory, Hash.ZERO, SegmentedJournal.Sizes.DEFAULT, lostAtTheSecondCheck)) {
            for (int i = 0; i < 2; i++) { // and the journal stays rejected
                assertKind(Kind.IO, () -> journal.append(List.of(new VoteJournal.Entry(1, KEY))));
            }
        }
    }

    @Test
    void a_dead_owner_on_a_file_system_without_sockets_leaves_a_directory_that_opens() throws IOException {
        Files.createFile(directory.resolve("lock"));
        Files.createFile(directory.resolve("lock.socket"));
        open(directory).close();
        assertThat(directory.resolve("lock.socket")).doesNotExist();
    }

    @Test
    void a_thread_that_was_interrupted_opens_a_store_and_stays_interrupted() {
        Thread.currentThread().interrupt();
        try (LedgerStore store = open(directory.resolve("new"))) {
            store.commit(new WriteBatch().put(ColumnFamily.STATE, KEY, KEY));
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }
}
