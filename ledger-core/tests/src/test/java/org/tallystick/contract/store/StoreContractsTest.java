package org.tallystick.contract.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.api.CallBatch;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.contract.store.KeyValueContract.Delete;
import org.tallystick.contract.store.KeyValueContract.ListKeys;
import org.tallystick.contract.store.KeyValueContract.NotTheKeyOwner;
import org.tallystick.contract.store.KeyValueContract.Put;
import org.tallystick.contract.store.KeyValueContract.SetKeyOwner;
import org.tallystick.contract.store.KeyValueContract.VersionMismatch;
import org.tallystick.contract.store.LogContract.Append;
import org.tallystick.contract.store.LogContract.Read;
import org.tallystick.contract.store.LogContract.SetOpen;
import org.tallystick.contract.store.LogContract.SetOwner;
import org.tallystick.contract.store.LogContract.SetWriter;
import org.tallystick.contract.store.StoreRecords.NameReserved;
import org.tallystick.contract.store.StoreRecords.NotAWriter;
import org.tallystick.contract.store.StoreRecords.NotTheOwner;
import org.tallystick.contract.store.StoreRecords.TooManyWriters;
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

    @Test
    void onlyTheOwnerChangesWhoMayAppend() throws ContractRevert {
        harness.call(alice, new Append("l", "mine"));
        assertReverts(bob, new Append("l", "yours"), new NotAWriter("l", bob, alice));

        harness.call(alice, new SetWriter("l", bob, true));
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
