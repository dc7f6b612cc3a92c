package org.tallystick.testkit.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.spi.storage.ColumnFamily.BODIES;
import static org.tallystick.spi.storage.ColumnFamily.META;
import static org.tallystick.spi.storage.ColumnFamily.STATE;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.Storage;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreCompactor;
import org.tallystick.spi.storage.StoreReader;
import org.tallystick.spi.storage.WriteBatch;

/**
 * The conformance tests for {@link Storage}; a plug-in extends this class. For the journal, see
 * {@link AbstractVoteJournalContractTest}.
 */
public abstract class AbstractStorageContractTest {
    private static final Hash CHAIN = Hash.fromHex("c1".repeat(32));
    private static final Hash OTHER_CHAIN = Hash.fromHex("c2".repeat(32));
    private static final int SCHEMA = 7;

    private Storage storage;
    private LedgerStore store;

    /** Returns a storage at an empty location. Called once per test; the test closes the stores that it opens. */
    protected abstract Storage newStorage() throws Exception;

    @BeforeEach
    void openStore() throws Exception {
        storage = newStorage();
        store = storage.open(CHAIN, SCHEMA);
    }

    @AfterEach
    void closeStore() {
        store.close();
    }

    private void reopen() {
        store.close();
        store = storage.open(CHAIN, SCHEMA);
    }

    @Test
    void a_new_store_is_empty_in_every_column() {
        for (ColumnFamily column : ColumnFamily.values()) {
            assertThat(keys(store, column, "", null)).isEmpty();
        }
        assertThat(store.journal().replay()).isEmpty();
    }

    @Test
    void a_committed_value_is_found_in_its_column_only() {
        store.commit(new WriteBatch().put(STATE, key("a"), key("1")));
        assertThat(store.get(STATE, key("a"))).isEqualTo(key("1"));
        assertThat(store.get(META, key("a"))).isNull();
        assertThat(store.get(STATE, key("b"))).isNull();
    }

    @Test
    void compaction_changes_neither_the_store_nor_a_snapshot() {
        putAll("a", "b", "c");
        try (LedgerStore.Snapshot snapshot = store.snapshot()) {
            store.commit(new WriteBatch().delete(STATE, key("a")));
            compact();
            assertThat(keys(snapshot, STATE, "", null)).containsExactly("a", "b", "c");
        }
        compact();
        reopen();
        assertThat(keys(store, STATE, "", null)).containsExactly("b", "c");
    }

    @Test
    void a_store_opened_for_pruning_has_the_same_data_and_its_deletions_last() {
        putAll("a", "b", "c");
        assertKind(StorageException.Kind.LOCKED, () -> storage.openForPruning(CHAIN, SCHEMA));
        store.close();
        store = storage.openForPruning(CHAIN, SCHEMA);
        store.commit(new WriteBatch().delete(STATE, key("a")));
        compact();
        reopen();
        assertThat(keys(store, STATE, "", null)).containsExactly("b", "c");
    }

    /** Runs a pass, if the store has a compactor, until it ends or has to wait. */
    private void compact() {
        store.compactor().ifPresent(compactor -> {
            StoreCompactor.Pass pass = compactor.start(
                    StoreCompactor.Effort.FULL, Map.of(STATE, new StoreReader.Range(key("a"), key("b"))));
            while (pass.step() == StoreCompactor.Progress.MORE) {
                // the next step follows
            }
        });
    }

    @Test
    void an_empty_value_is_not_the_same_as_none() {
        store.commit(new WriteBatch().put(STATE, key("a"), new byte[0]));
        assertThat(store.get(STATE, key("a"))).isNotNull().isEmpty();
        assertThat(keys(store, STATE, "", null)).containsExactly("a");
    }

    @Test
    void a_later_commit_overwrites_and_deletes() {
        store.commit(new WriteBatch().put(STATE, key("a"), key("1")).put(STATE, key("b"), key("1")));
        store.commit(new WriteBatch().put(STATE, key("a"), key("2")).delete(STATE, key("b")));
        assertThat(store.get(STATE, key("a"))).isEqualTo(key("2"));
        assertThat(keys(store, STATE, "", null)).containsExactly("a");
    }

    @Test
    void several_ranges_are_visited_each_with_its_index() {
        for (String name : List.of("a", "b", "ba", "c", "d")) {
            store.commit(new WriteBatch().put(STATE, key(name), key("v" + name)));
        }
        List<StoreReader.Range> ranges = List.of(
                new StoreReader.Range(key("a"), key("b")),
                new StoreReader.Range(key("b"), key("c")),
                new StoreReader.Range(key("bb"), key("bc")),
                new StoreReader.Range(key("c"), null),
                new StoreReader.Range(key("a"), key("aa")));
        try (LedgerStore.Snapshot snapshot = store.snapshot()) {
            store.commit(new WriteBatch().delete(STATE, key("ba")));
            List<String> found = new ArrayList<>();
            snapshot.scanAll(STATE, ranges, (index, key, value) -> found.add(index + text(key) + text(value)));
            assertThat(found).containsExactly("0ava", "1bvb", "1bavba", "3cvc", "3dvd", "4ava");
            found.clear();
            store.scanAll(STATE, ranges, (index, key, value) -> found.add(index + text(key) + text(value)));
            assertThat(found).containsExactly("0ava", "1bvb", "3cvc", "3dvd", "4ava");
        }
    }

    @Test
    void deleting_what_is_not_there_does_nothing() {
        store.commit(new WriteBatch().delete(STATE, key("a")));
        assertThat(store.get(STATE, key("a"))).isNull();
    }

    @Test
    void the_last_change_of_a_key_in_a_batch_wins() {
        store.commit(new WriteBatch()
                .put(STATE, key("a"), key("1"))
                .put(STATE, key("a"), key("2"))
                .put(STATE, key("b"), key("1"))
                .delete(STATE, key("b"))
                .delete(STATE, key("c"))
                .put(STATE, key("c"), key("3")));
        assertThat(store.get(STATE, key("a"))).isEqualTo(key("2"));
        assertThat(store.get(STATE, key("b"))).isNull();
        assertThat(store.get(STATE, key("c"))).isEqualTo(key("3"));
    }

    @Test
    void an_empty_batch_is_accepted() {
        store.commit(new WriteBatch());
        assertThat(keys(store, STATE, "", null)).isEmpty();
    }

    @Test
    void arrays_of_a_batch_may_be_written_to_after_the_commit() {
        byte[] key = key("a");
        byte[] value = key("1");
        store.commit(new WriteBatch().put(STATE, key, value));
        key[0] = 'x';
        value[0] = 'x';
        assertThat(store.get(STATE, key("a"))).isEqualTo(key("1"));
    }

    @Test
    void arrays_handed_out_belong_to_the_caller() {
        store.commit(new WriteBatch().put(STATE, key("a"), key("1")));
        store.get(STATE, key("a"))[0] = 'x';
        store.scan(STATE, new byte[0], null, (key, value) -> {
            key[0] = 'x';
            value[0] = 'x';
            return true;
        });
        assertThat(store.get(STATE, key("a"))).isEqualTo(key("1"));
    }

    @Test
    void a_batch_may_be_committed_again() {
        WriteBatch batch = new WriteBatch().put(STATE, key("a"), key("1"));
        store.commit(batch);
        store.commit(new WriteBatch().delete(STATE, key("a")));
        store.commit(batch.put(STATE, key("b"), key("2")));
        assertThat(keys(store, STATE, "", null)).containsExactly("a", "b");
    }

    @Test
    void a_scan_goes_from_inclusive_to_exclusive() {
        putAll("a", "b", "c", "d");
        assertThat(keys(store, STATE, "b", "d")).containsExactly("b", "c");
        assertThat(keys(store, STATE, "bb", "cc")).containsExactly("c");
        assertThat(keys(store, STATE, "b", null)).containsExactly("b", "c", "d");
        assertThat(keys(store, STATE, "", "b")).containsExactly("a");
        assertThat(keys(store, STATE, "b", "b")).isEmpty();
        assertThat(keys(store, STATE, "d", "a")).isEmpty();
        assertThat(keys(store, STATE, "e", null)).isEmpty();
    }

    @Test
    void a_scan_ends_when_the_visitor_has_seen_enough() {
        putAll("a", "b", "c", "d");
        List<String> seen = new ArrayList<>();
        store.scan(STATE, new byte[0], null, (key, value) -> {
            seen.add(text(key));
            return seen.size() < 2;
        });
        assertThat(seen).containsExactly("a", "b");
    }

    @Test
    void a_scan_orders_keys_as_unsigned_bytes_with_prefixes_first() {
        List<String> expected = List.of("00", "0000", "01", "7f", "7fff", "80", "8000", "ff", "ffff");
        WriteBatch batch = new WriteBatch();
        for (int i = expected.size() - 1; i >= 0; i--) {
            batch.put(STATE, HexFormat.of().parseHex(expected.get(i)), key("1"));
        }
        store.commit(batch);
        List<String> seen = new ArrayList<>();
        store.scan(
                STATE,
                new byte[0],
                null,
                (key, value) -> seen.add(HexFormat.of().formatHex(key)));
        assertThat(seen).isEqualTo(expected);
    }

    @Test
    void a_scan_shows_one_view_even_when_its_visitor_commits() {
        putAll("a", "b", "c");
        List<String> seen = new ArrayList<>();
        store.scan(STATE, new byte[0], null, (key, value) -> {
            store.commit(new WriteBatch()
                    .put(STATE, key("bb"), key("new"))
                    .put(STATE, key("d"), key("new"))
                    .delete(STATE, key("c")));
            return seen.add(text(key));
        });
        assertThat(seen).containsExactly("a", "b", "c");
        assertThat(keys(store, STATE, "", null)).containsExactly("a", "b", "bb", "d");
    }

    @Test
    void what_a_visitor_throws_reaches_the_caller_and_harms_nothing() {
        putAll("a");
        IllegalStateException thrown = new IllegalStateException("enough");
        assertThatThrownBy(() -> store.scan(STATE, new byte[0], null, (key, value) -> {
                    throw thrown;
                }))
                .isSameAs(thrown);
        assertThat(keys(store, STATE, "", null)).containsExactly("a");
    }

    @Test
    void a_snapshot_does_not_see_later_commits() {
        putAll("a", "b");
        try (LedgerStore.Snapshot snapshot = store.snapshot()) {
            store.commit(new WriteBatch()
                    .put(STATE, key("a"), key("new"))
                    .delete(STATE, key("b"))
                    .put(STATE, key("c"), key("new")));
            assertThat(snapshot.get(STATE, key("a"))).isEqualTo(key("a"));
            assertThat(snapshot.get(STATE, key("b"))).isEqualTo(key("b"));
            assertThat(snapshot.get(STATE, key("c"))).isNull();
            assertThat(keys(snapshot, STATE, "", null)).containsExactly("a", "b");
            assertThat(keys(store, STATE, "", null)).containsExactly("a", "c");
        }
        assertThat(store.get(STATE, key("a"))).isEqualTo(key("new"));
    }

    @Test
    void snapshots_of_several_versions_coexist() {
        List<LedgerStore.Snapshot> snapshots = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            WriteBatch batch = new WriteBatch().put(STATE, key("a"), key("v" + i));
            store.commit(i == 3 ? new WriteBatch().delete(STATE, key("a")) : batch);
            snapshots.add(store.snapshot());
        }
        snapshots.remove(1).close();
        store.commit(new WriteBatch().put(STATE, key("a"), key("last")));
        List<String> seen = new ArrayList<>();
        snapshots.forEach(snapshot -> seen.add(text(snapshot.get(STATE, key("a")))));
        assertThat(seen).containsExactly("v0", "v2", null, "v4");
        snapshots.forEach(LedgerStore.Snapshot::close);
        assertThat(text(store.get(STATE, key("a")))).isEqualTo("last");
    }

    @Test
    void what_was_committed_is_there_after_opening_again() {
        putAll("a", "b");
        store.commit(new WriteBatch().delete(STATE, key("b")).put(META, key("head"), key("1")));
        reopen();
        assertThat(keys(store, STATE, "", null)).containsExactly("a");
        assertThat(store.get(META, key("head"))).isEqualTo(key("1"));
    }

    @Test
    void another_chain_is_rejected_with_both_ids() {
        putAll("a");
        store.close();
        assertThatThrownBy(() -> storage.open(OTHER_CHAIN, SCHEMA))
                .isInstanceOfSatisfying(
                        StorageException.class,
                        thrown -> assertThat(thrown.kind()).isEqualTo(StorageException.Kind.WRONG_CHAIN))
                .hasMessageContaining(CHAIN.toHex())
                .hasMessageContaining(OTHER_CHAIN.toHex());
        reopen();
        assertThat(keys(store, STATE, "", null)).containsExactly("a");
    }

    @Test
    void another_schema_is_rejected_with_both_versions() {
        putAll("a");
        store.close();
        for (int other : new int[] {SCHEMA - 1, SCHEMA + 1000}) {
            assertThatThrownBy(() -> storage.open(CHAIN, other))
                    .isInstanceOfSatisfying(
                            StorageException.class,
                            thrown -> assertThat(thrown.kind()).isEqualTo(StorageException.Kind.WRONG_SCHEMA))
                    .hasMessageContaining(" " + SCHEMA)
                    .hasMessageContaining(" " + other);
        }
        reopen();
        assertThat(keys(store, STATE, "", null)).containsExactly("a");
    }

    @Test
    void an_open_location_is_locked_and_its_store_stays_usable() {
        assertKind(StorageException.Kind.LOCKED, () -> storage.open(CHAIN, SCHEMA));
        assertKind(StorageException.Kind.LOCKED, () -> storage.open(CHAIN, SCHEMA));
        putAll("a");
        reopen();
        assertThat(keys(store, STATE, "", null)).containsExactly("a");
    }

    @Test
    void close_is_idempotent_and_later_operations_are_rejected() {
        LedgerStore.Snapshot snapshot = store.snapshot();
        store.close();
        store.close();
        assertClosed(() -> store.get(STATE, key("a")));
        assertClosed(() -> store.scan(STATE, new byte[0], null, (key, value) -> true));
        assertClosed(() -> store.commit(new WriteBatch().put(STATE, key("a"), key("1"))));
        assertClosed(() -> store.snapshot());
        assertClosed(() -> store.journal());
        assertClosed(() -> store.sizeInBytes());
        assertClosed(() -> snapshot.get(STATE, key("a")));
        assertClosed(() -> snapshot.scan(STATE, new byte[0], null, (key, value) -> true));
        snapshot.close();
    }

    @Test
    void a_snapshot_closes_independently() {
        LedgerStore.Snapshot snapshot = store.snapshot();
        snapshot.close();
        snapshot.close();
        assertClosed(() -> snapshot.get(STATE, key("a")));
        assertClosed(() -> snapshot.scan(STATE, new byte[0], null, (key, value) -> true));
        putAll("a");
        assertThat(keys(store, STATE, "", null)).containsExactly("a");
    }

    @Test
    void the_size_grows_with_what_is_kept() {
        long before = store.sizeInBytes();
        byte[] value = new byte[1 << 20];
        new Random(1).nextBytes(value);
        store.commit(new WriteBatch().put(BODIES, key("a"), value));
        assertThat(store.sizeInBytes()).isBetween(before + value.length, before + 64L * value.length);
    }

    @Test
    void a_value_of_many_megabytes_is_kept() {
        byte[] value = new byte[24 << 20];
        new Random(2).nextBytes(value);
        store.commit(new WriteBatch().put(BODIES, key("big"), value));
        reopen();
        assertThat(store.get(BODIES, key("big"))).isEqualTo(value);
    }

    @Test
    void random_changes_give_what_a_sorted_map_gives() {
        Random random = new Random(3);
        java.util.TreeMap<String, String> model = new java.util.TreeMap<>();
        for (int commit = 0; commit < 60; commit++) {
            WriteBatch batch = new WriteBatch();
            for (int i = random.nextInt(20); i > 0; i--) {
                String key = "k" + random.nextInt(50);
                if (random.nextInt(3) == 0) {
                    batch.delete(STATE, key(key));
                    model.remove(key);
                } else {
                    String value = "v" + random.nextInt();
                    batch.put(STATE, key(key), key(value));
                    model.put(key, value);
                }
            }
            store.commit(batch);
            if (commit % 20 == 19) {
                reopen();
            }
            assertThat(keys(store, STATE, "", null)).isEqualTo(List.copyOf(model.keySet()));
        }
        model.forEach(
                (key, value) -> assertThat(text(store.get(STATE, key(key)))).isEqualTo(value));
    }

    @Test
    void batches_are_atomic_for_concurrent_readers() throws Exception {
        AtomicBoolean done = new AtomicBoolean();
        ExecutorService threads = Executors.newFixedThreadPool(3);
        try {
            Callable<Integer> reader = () -> {
                int rounds = 0;
                while (!done.get() || rounds == 0) {
                    try (LedgerStore.Snapshot snapshot = store.snapshot()) {
                        byte[] a = snapshot.get(STATE, key("a"));
                        assertThat(snapshot.get(META, key("z"))).isEqualTo(a);
                    }
                    List<String> values = new ArrayList<>();
                    store.scan(STATE, key("a"), key("c"), (key, value) -> values.add(text(value)));
                    assertThat(values).hasSizeLessThanOrEqualTo(2);
                    assertThat(values.stream().distinct().count()).isLessThanOrEqualTo(1);
                    rounds++;
                }
                return rounds;
            };
            List<Future<Integer>> readers = List.of(threads.submit(reader), threads.submit(reader));
            Future<?> writer = threads.submit(() -> {
                for (int i = 0; i < 300; i++) {
                    byte[] value = key("v" + i);
                    store.commit(new WriteBatch()
                            .put(STATE, key("a"), value)
                            .put(STATE, key("b"), value)
                            .put(META, key("z"), value));
                }
            });
            writer.get();
            done.set(true);
            for (Future<Integer> running : readers) {
                assertThat(running.get()).isPositive();
            }
        } finally {
            done.set(true);
            threads.shutdownNow();
        }
    }

    @Test
    void a_concurrent_close_fails_readers_and_writers_cleanly() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(3);
        try {
            for (int round = 0; round < 5; round++) {
                putAll("a", "b", "c");
                LedgerStore current = store;
                List<Future<StorageException.Kind>> running = List.of(
                        threads.submit(() -> untilRejected(() -> current.get(STATE, key("a")))),
                        threads.submit(() -> untilRejected(() -> {
                            current.scan(STATE, new byte[0], null, (key, value) -> true);
                            current.snapshot().close();
                        })),
                        threads.submit(() ->
                                untilRejected(() -> current.commit(new WriteBatch().put(STATE, key("a"), key("b"))))));
                reopen();
                for (Future<StorageException.Kind> kind : running) {
                    assertThat(kind.get()).isEqualTo(StorageException.Kind.CLOSED);
                }
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static StorageException.Kind untilRejected(Runnable action) {
        while (true) {
            try {
                action.run();
            } catch (StorageException rejected) {
                return rejected.kind();
            }
        }
    }

    private void putAll(String... names) {
        WriteBatch batch = new WriteBatch();
        for (String name : names) {
            batch.put(STATE, key(name), key(name));
        }
        store.commit(batch);
    }

    private static List<String> keys(StoreReader reader, ColumnFamily column, String from, String to) {
        List<String> seen = new ArrayList<>();
        reader.scan(column, key(from), to == null ? null : key(to), (key, value) -> seen.add(text(key)));
        return seen;
    }

    private static void assertClosed(ThrowingCallable action) {
        assertKind(StorageException.Kind.CLOSED, action);
    }

    private static void assertKind(StorageException.Kind kind, ThrowingCallable action) {
        assertThatThrownBy(action)
                .isInstanceOfSatisfying(
                        StorageException.class,
                        thrown -> assertThat(thrown.kind()).isEqualTo(kind));
    }

    private static byte[] key(String text) {
        return text.getBytes(UTF_8);
    }

    private static String text(byte[] bytes) {
        return bytes == null ? null : new String(bytes, UTF_8);
    }
}
