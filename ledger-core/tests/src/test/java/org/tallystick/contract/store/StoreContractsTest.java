package org.tallystick.contract.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.api.CallBatch;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.contract.access.AccessContract.Halt;
import org.tallystick.contract.access.AccessContract.Stop;
import org.tallystick.contract.access.AccessContract.Stopped;
import org.tallystick.contract.access.AccessContract.Veto;
import org.tallystick.contract.store.KeyValueContract.Delete;
import org.tallystick.contract.store.KeyValueContract.ListKeys;
import org.tallystick.contract.store.KeyValueContract.NotTheKeyOwner;
import org.tallystick.contract.store.KeyValueContract.OtherOwner;
import org.tallystick.contract.store.KeyValueContract.OtherVersion;
import org.tallystick.contract.store.KeyValueContract.Put;
import org.tallystick.contract.store.KeyValueContract.SetKeyOwner;
import org.tallystick.contract.store.KeyValueContract.VersionMismatch;
import org.tallystick.contract.store.KeyValueContract.Write;
import org.tallystick.contract.store.KeyValueContract.WriteAll;
import org.tallystick.contract.store.KeyValueContract.Written;
import org.tallystick.contract.store.LogContract.Append;
import org.tallystick.contract.store.LogContract.AppendAll;
import org.tallystick.contract.store.LogContract.Indexes;
import org.tallystick.contract.store.LogContract.NewEntry;
import org.tallystick.contract.store.LogContract.Read;
import org.tallystick.contract.store.LogContract.SetOpen;
import org.tallystick.contract.store.LogContract.SetOwner;
import org.tallystick.contract.store.LogContract.SetWriter;
import org.tallystick.contract.store.StoreRecords.NameReserved;
import org.tallystick.contract.store.StoreRecords.NotAWriter;
import org.tallystick.contract.store.StoreRecords.NotTheOwner;
import org.tallystick.contract.store.StoreRecords.OutOfOrder;
import org.tallystick.contract.store.StoreRecords.TooManyWriters;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.testkit.ContractTestHarness;

class StoreContractsTest {
    private final ContractTestHarness harness = new ContractTestHarness();
    private final AccountId alice = harness.account("alice");
    private final AccountId bob = harness.account("bob");

    private void assertReverts(AccountId sender, Call<?> call, Reason reason) {
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(() -> harness.call(sender, call))
                .satisfies(revert -> assertThat(revert.reason()).contains(reason));
    }

    private static Put compareAndSet(String key, long version) {
        return new Put("s", key, Content.of("v"), Optional.of(version));
    }

    private static Bytes nonce(int number) {
        return ContractTestHarness.hashOf(number).toBytes().slice(0, StoreRecords.NONCE_SIZE);
    }

    private static NewEntry entry(String text, Long expectedIndex) {
        return new NewEntry(Content.of(text), Optional.ofNullable(expectedIndex));
    }

    private static AppendAll appendAll(List<NewEntry> entries) {
        return new AppendAll("l", entries, nonce(0), Optional.empty());
    }

    private static WriteAll writeAll(Write... writes) {
        return new WriteAll("s", List.of(writes), nonce(0), Optional.empty());
    }

    private static Write write(String key, String text, Long expectedVersion) {
        return new Write(key, Optional.ofNullable(text).map(Content::of), Optional.ofNullable(expectedVersion));
    }

    @Test
    void aFailedConditionSkipsOnlyItsEntry() throws ContractRevert {
        harness.call(alice, new Append("l", "a"));

        Indexes indexes = harness.call(
                alice, appendAll(List.of(entry("x", 0L), entry("b", 1L), entry("y", 1L), entry("c", null))));

        assertThat(indexes).isEqualTo(new Indexes(1, List.of(0, 2), List.of(), List.of()));
        assertThat(harness.events()).containsExactly(new LogContract.Appended("l", 1, 2, alice));
        assertThat(harness.query(new Read("l", 0, 9)).entries())
                .extracting(LogEntry::text)
                .containsExactly("a", "b", "c");
        assertReverts(bob, appendAll(List.of(entry("z", null))), new NotAWriter("l", bob, alice));
    }

    @Test
    void eachWriteOfABatchHasItsOwnResult() throws ContractRevert {
        harness.call(alice, new KeyValueContract.SetOpen("s", true));
        harness.call(bob, new KeyValueContract.AcceptOwner("s", alice));
        harness.call(bob, new Put("s", "bobs", "v"));

        WriteAll batch = writeAll(
                write("k", "1", 0L),
                write("k", "2", 0L),
                write("bobs", "3", null),
                write("none", null, null),
                write("k", null, 2L),
                write("k", "4", null));

        assertThat(harness.call(alice, batch).results())
                .containsExactly(
                        new Written(2),
                        new OtherVersion(2),
                        new OtherOwner(bob),
                        new Written(0),
                        new Written(3),
                        new Written(4));
        assertThat(harness.events()).hasSize(3);
        assertThat(harness.call(alice, new Put("s", "k", "5"))).isEqualTo(5);
    }

    @Test
    void aBatchThatChangesNothingClaimsNoName() throws ContractRevert {
        harness.call(bob, appendAll(List.of(entry("x", 7L))));
        harness.call(bob, writeAll(write("k", null, null), write("k", "v", 7L)));
        assertThat(harness.query(new LogContract.AccessTo("l"))).isEmpty();
        assertThat(harness.query(new KeyValueContract.AccessTo("s"))).isEmpty();

        harness.call(alice, appendAll(List.of(entry("x", null))));
        harness.call(alice, writeAll(write("k", "v", null)));
        assertReverts(bob, new Append("l", "y"), new NotAWriter("l", bob, alice));
        assertReverts(bob, writeAll(write("j", "v", null)), new NotAWriter("s", bob, alice));
    }

    @Test
    void aBatchSucceedsOnlyDirectlyAfterTheOneThatItNames() throws ContractRevert {
        List<NewEntry> entries = List.of(entry("x", null));
        AppendAll second = new AppendAll("l", entries, nonce(2), Optional.of(Sha256.hash(nonce(1))));
        assertReverts(alice, second, new OutOfOrder("l"));

        harness.call(alice, new AppendAll("l", entries, nonce(1), Optional.empty()));
        harness.call(alice, new SetOpen("l", true));
        harness.call(bob, new LogContract.AcceptOwner("l", alice));
        harness.call(bob, appendAll(entries));
        harness.call(alice, second);

        assertReverts(alice, second, new OutOfOrder("l"));
        assertReverts(
                alice,
                new WriteAll("s", List.of(write("k", "v", null)), nonce(3), Optional.of(Sha256.hash(nonce(2)))),
                new OutOfOrder("s"));
    }

    @Test
    void pausingAWriteAlsoPausesTheBatchesThatContainOne() throws ContractRevert {
        Instant until = harness.now().plusSeconds(3_600);
        harness.decide(
                new Stop(new Veto("log", ""), new Halt("Append", "leak", until)),
                new Stop(new Veto("kv", ""), new Halt("Delete", "leak", until)));

        assertReverts(alice, appendAll(List.of(entry("x", null))), new Stopped("leak", until));
        assertReverts(alice, writeAll(write("k", "v", null), write("k", null, null)), new Stopped("leak", until));
        harness.call(alice, writeAll(write("k", "v", null)));
    }

    @Test
    void theLargestBatchesFitAndLargerOnesAreExplained() throws ContractRevert {
        int size = StoreRecords.MAX_BATCH_BYTES / LogContract.MAX_BATCH_SIZE;
        List<NewEntry> full = Collections.nCopies(LogContract.MAX_BATCH_SIZE, entry("x".repeat(size), null));
        harness.call(alice, appendAll(full));
        harness.call(alice, appendAll(Collections.nCopies(LogContract.MAX_BATCH_SIZE, entry("", 0L))));
        harness.call(
                alice,
                writeAll(IntStream.range(0, KeyValueContract.MAX_BATCH_SIZE)
                        .mapToObj(i -> write("k".repeat(120) + i, "x".repeat(4 * size), null))
                        .toArray(Write[]::new)));

        for (List<NewEntry> entries : List.of(
                List.<NewEntry>of(),
                Collections.nCopies(LogContract.MAX_BATCH_SIZE + 1, entry("", null)),
                Collections.nCopies(2, entry("é".repeat(StoreRecords.MAX_BATCH_BYTES / 4 + 1), null)))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> appendAll(entries))
                    .withMessageContaining("1 to 256 writes with at most 62000 bytes");
        }
    }

    @Test
    void everyEntryIsFoundAmongSegmentsOfRandomSizes() throws ContractRevert {
        long seed = 87;
        Random random = new Random(seed);
        int size = 0;
        for (int segment = 0; segment < 25; segment++) {
            int count = random.nextBoolean() ? 1 : 1 + random.nextInt(12);
            harness.call(
                    alice,
                    appendAll(IntStream.range(size, size + count)
                            .mapToObj(i -> entry("entry " + i, null))
                            .toList()));
            size += count;
        }

        for (int from = 0; from < size; from++) {
            assertThat(harness.query(new Read("l", from, 7)).entries())
                    .as("seed %d", seed)
                    .extracting(entry -> entry.index() + ": " + entry.text())
                    .isEqualTo(IntStream.range(from, Math.min(from + 7, size))
                            .mapToObj(i -> i + ": entry " + i)
                            .toList());
        }
    }

    @Test
    void onlyTheOwnerChangesWhoMayAppend() throws ContractRevert {
        harness.call(alice, new Append("l", "mine"));
        assertReverts(bob, new Append("l", "yours"), new NotAWriter("l", bob, alice));

        harness.call(alice, new SetWriter("l", bob, true));
        harness.call(bob, new LogContract.AcceptOwner("l", alice));
        assertThat(harness.call(bob, new Append("l", "yours"))).isOne();
        for (Call<?> change :
                List.of(new SetWriter("l", alice, false), new SetOpen("l", true), new SetOwner("l", bob))) {
            assertReverts(bob, change, new NotTheOwner("l", alice));
        }
    }

    @Test
    void theListOfWritersIsBounded() throws ContractRevert {
        for (int i = 0; i < WriteAccess.MAX_WRITERS; i += 16) {
            harness.call(
                    alice,
                    CallBatch.of(IntStream.range(i, i + 16)
                            .mapToObj(n -> new SetWriter("l", new AccountId(ContractTestHarness.hashOf(n)), true))
                            .toArray(Call<?>[]::new)));
        }
        assertReverts(alice, new SetWriter("l", bob, true), new TooManyWriters("l", WriteAccess.MAX_WRITERS));

        harness.call(alice, new SetWriter("l", new AccountId(ContractTestHarness.hashOf(0)), false));
        harness.call(alice, new SetWriter("l", bob, true));
    }

    @Test
    void theGovernorsReassignASquattedName() throws ContractRevert {
        harness.call(bob, new Append("invoices", "squatted"));

        harness.decide(new SetOwner("invoices", alice));

        assertThat(harness.call(alice, new Append("invoices", "real"))).isOne();
        assertReverts(bob, new Append("invoices", "again"), new NotAWriter("invoices", bob, alice));
    }

    @Test
    void aNameThatStartsWithAnAccountCannotBeSquattedImitatedOrReassigned() throws ContractRevert {
        String name = alice.hash().toHex() + "/invoices";
        String imitation = name.toUpperCase(Locale.ROOT);
        assertReverts(bob, new Append(name, "x"), new NameReserved(name));
        assertReverts(bob, new SetOwner(name, alice), new NameReserved(name));
        assertReverts(bob, new Put(imitation, "k", "x"), new NameReserved(imitation));

        harness.call(alice, new Append(name, "x"));

        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(() -> harness.decide(new SetOwner(name, bob)))
                .satisfies(revert -> assertThat(revert.code()).isEqualTo("NotTheOwner"));
    }

    @Test
    void aPageOfEntriesEndsAtItsLimitOrItsSize() throws ContractRevert {
        for (int i = 0; i < 7; i++) {
            harness.call(alice, new Append("l", "x".repeat(Content.MAX_BYTES)));
        }

        assertThat(harness.query(new Read("l", 1, 2)).next()).contains(3L);
        assertThat(harness.query(new Read("l", 0, 500)).next()).contains(5L);
        LogContract.Page last = harness.query(new Read("l", 5, 2));
        assertThat(last.entries()).extracting(LogEntry::index).containsExactly(5L, 6L);
        assertThat(last.next()).isEmpty();
        assertThat(harness.query(new Read("l", Long.MAX_VALUE, 500)).entries()).isEmpty();
    }

    @Test
    void aVersionIsNotReusedAfterADeletion() throws ContractRevert {
        long first = harness.call(alice, new Put("s", "k", "v"));
        harness.call(alice, new Delete("s", "k", Optional.empty()));
        assertReverts(alice, compareAndSet("k", first), new VersionMismatch("k", first, KeyValueContract.ABSENT));

        long second = harness.call(alice, new Put("s", "k", "v"));

        assertReverts(alice, compareAndSet("k", first), new VersionMismatch("k", first, second));
        assertThat(harness.call(alice, compareAndSet("k", second))).isGreaterThan(second);
    }

    @Test
    void aKeyBelongsToItsCreatorUntilItIsDeletedOrTransferred() throws ContractRevert {
        AccountId carol = harness.account("carol");
        harness.call(alice, new KeyValueContract.SetOpen("s", true));
        harness.call(bob, new KeyValueContract.AcceptOwner("s", alice));
        harness.call(carol, new KeyValueContract.AcceptOwner("s", alice));
        long version = harness.call(bob, compareAndSet("lock", KeyValueContract.ABSENT));

        assertReverts(carol, compareAndSet("lock", 0), new VersionMismatch("lock", 0, version));
        NotTheKeyOwner bobs = new NotTheKeyOwner("lock", bob);
        assertReverts(alice, new Put("s", "lock", "v"), bobs);
        assertReverts(carol, new Delete("s", "lock", Optional.of(version)), bobs);
        assertReverts(carol, new SetKeyOwner("s", "lock", carol), bobs);
        harness.call(bob, new Delete("s", "lock", Optional.empty()));
        harness.call(carol, compareAndSet("lock", KeyValueContract.ABSENT));

        harness.call(alice, new KeyValueContract.SetOpen("s", false));
        assertReverts(carol, new Delete("s", "lock", Optional.empty()), new NotAWriter("s", carol, alice));
        harness.call(alice, new SetKeyOwner("s", "lock", alice));
        KeyValue taken = harness.query(new KeyValueContract.Get("s", "lock")).orElseThrow();
        assertThat(List.of(taken.owner(), taken.sender())).containsExactly(alice, carol);
        assertReverts(alice, new SetKeyOwner("s", "none", bob), new KeyValueContract.UnknownKey("none"));
    }

    @Test
    void aDeletionDoesNotClaimAName() throws ContractRevert {
        assertThat(harness.call(bob, new Delete("s", "k", Optional.empty()))).isFalse();

        assertThat(harness.query(new KeyValueContract.AccessTo("s"))).isEmpty();
    }

    @Test
    void everyPageSizeListsExactlyTheKeysWithThePrefix() throws ContractRevert {
        List<String> keys = new ArrayList<>(List.of("a", "b"));
        IntStream.range(10, 50).forEach(i -> keys.add("b/" + i));
        keys.addAll(List.of("b0", "bé", "b😀", "c"));
        for (String key : keys) {
            harness.call(alice, CallBatch.of(new Put("s", key, "v"), new Put("s2", key, "v"), new Put("r", key, "v")));
        }

        for (String prefix : List.of("", "b", "b/", "b/2", "bé", "c", "d")) {
            for (int limit : List.of(1, 7, 8, 9, 500)) {
                assertThat(listAll(prefix, limit))
                        .as("%s by %s", prefix, limit)
                        .isEqualTo(keys.stream()
                                .filter(key -> key.startsWith(prefix))
                                .toList());
            }
        }
    }

    private List<String> listAll(String prefix, int limit) throws ContractRevert {
        List<String> keys = new ArrayList<>();
        Optional<String> after = Optional.empty();
        do {
            KeyValueContract.Page page = harness.query(new ListKeys("s", prefix, after, limit));
            assertThat(page.entries()).hasSizeBetween(after.isPresent() ? 1 : 0, limit);
            page.entries().forEach(entry -> keys.add(entry.key()));
            after = page.next();
        } while (after.isPresent());
        return keys;
    }

    @Test
    void aPageOfLargeValuesIsShorter() throws ContractRevert {
        for (int i = 0; i < 6; i++) {
            harness.call(alice, new Put("s", "k" + i, "x".repeat(Content.MAX_BYTES)));
        }

        assertThat(harness.query(new ListKeys("s", "", Optional.empty(), 500)).next())
                .contains("k4");
    }

    @Test
    void malformedRequestsAreExplained() {
        List<Runnable> malformed = List.of(
                () -> new Append("", "x"),
                () -> new Append("é", "x"),
                () -> new Put("s", "", "x"),
                () -> new Put("s", "k".repeat(129), "x"),
                () -> compareAndSet("k", -1),
                () -> new Read("l", 0, 0),
                () -> new Read("l", 0, 501),
                () -> new ListKeys("s", "b", Optional.of("a"), 1),
                () -> new Content(Optional.empty(), Optional.empty()),
                () -> new Content(Optional.of(""), Optional.of(Bytes.EMPTY)));

        malformed.forEach(request -> assertThatIllegalArgumentException().isThrownBy(request::run));
    }
}
