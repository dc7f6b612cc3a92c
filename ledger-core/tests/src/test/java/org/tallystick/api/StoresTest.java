package org.tallystick.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.contract.store.Content;
import org.tallystick.contract.store.KeyValue;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.KeyValueContract.ChangeKind;
import org.tallystick.contract.store.KeyValueContract.KeyChanged;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.store.LogContract.AppendAll;
import org.tallystick.contract.store.LogContract.EntryPath;
import org.tallystick.contract.store.LogContract.NewEntry;
import org.tallystick.contract.store.LogEntry;
import org.tallystick.contract.store.WriteAccess;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.Claim;
import org.tallystick.proof.KeyValueProof;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.LogEntryProof;
import org.tallystick.proof.Proof;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.node.SoloLedger;

/** The Java API of the log and the key-value store, on a node. */
@Timeout(120)
class StoresTest {
    private static final Duration WAIT = Duration.ofSeconds(60);

    private final Ledger ledger = withStores().open();
    private final AccountClient alice = ledger.account(MockSigner.numbered(1));
    private final AccountClient bob = ledger.account(MockSigner.numbered(2));
    private final AppendOnlyLog log = ledger.log("audit").as(alice);
    private final KeyValueStore store = ledger.keyValueStore("config").as(alice);

    private static SoloLedger withStores() {
        return new SoloLedger().contract(new LogContract()).contract(new KeyValueContract());
    }

    private static LightClient verifierOf(Ledger ledger) {
        return ledger.lightClient().with(new MockVerifier());
    }

    private static void assertReverts(CompletableFuture<?> write, String code) {
        assertThatThrownBy(write::join)
                .cause()
                .isInstanceOfSatisfying(
                        RevertedException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    @AfterEach
    void close() {
        ledger.close();
    }

    @Test
    void anEntryHasItsIndexSenderAndTime() {
        assertThat(log.append("{\"é\": 1}").join()).isZero();
        assertThat(log.append(Bytes.fromHex("00ff")).join()).isOne();

        LogEntry last = log.get(1).join().orElseThrow();
        assertThat(last.bytes()).isEqualTo(Bytes.fromHex("00ff"));
        assertThat(last.sender()).isEqualTo(alice.id());
        assertThat(last.time()).isEqualTo(ledger.head().timestamp());
        assertThat(ledger.status(last.transaction()).join()).isInstanceOf(TransactionStatus.Final.class);
        assertThatIllegalStateException().isThrownBy(last::text);
        assertThat(log.get(0).join().orElseThrow().text()).isEqualTo("{\"é\": 1}");
        assertThat(log.get(2).join()).isEmpty();
        assertThat(log.size().join()).isEqualTo(2);
    }

    @Test
    void everyEntryOfMixedSegmentsIsReadAsItWasAppended() {
        List<Content> contents = IntStream.range(0, 700)
                .mapToObj(i -> i % 3 == 0
                        ? Content.of(Bytes.wrap(new byte[i % 40]))
                        : Content.of("é".repeat(i % 100 == 1 ? 9_000 : i % 23)))
                .toList();
        contents.stream()
                .map(content -> content.text().map(log::append).orElseGet(() -> log.append(content.asBytes())))
                .toList()
                .forEach(CompletableFuture::join);

        List<CompletableFuture<LogContract.Page>> pages =
                IntStream.range(0, 700).mapToObj(i -> log.read(i, 3)).toList();

        for (int i = 0; i < 700; i++) {
            assertThat(log.get(i).join().orElseThrow().content()).isEqualTo(contents.get(i));
            assertThat(pages.get(i).join().entries())
                    .extracting(LogEntry::content)
                    .isEqualTo(contents.subList(i, Math.min(i + 3, 700)));
        }
    }

    @Test
    void theLargestContentFitsAndALargerOneIsExplained() {
        String largest = "x".repeat(Content.MAX_BYTES);

        assertThat(log.get(log.append(largest).join()).join().orElseThrow().text())
                .isEqualTo(largest);
        assertThat(store.put("k".repeat(KeyValueContract.MAX_KEY), largest).join())
                .isOne();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> log.append(largest + "x"))
                .withMessageContaining("at most 60000");
        assertThatIllegalArgumentException().isThrownBy(() -> ledger.log("no spaces"));
        assertThatIllegalStateException()
                .isThrownBy(() -> ledger.log("audit").append("unsigned"))
                .withMessageContaining(".as(ledger.account(key))");
    }

    @Test
    void aConditionalWriteReportsAConflictButFailsOnAnyOtherRevert() {
        assertThat(log.compareAndAppend(0, "first").join()).isTrue();
        assertThat(log.compareAndAppend(0, "again").join()).isFalse();
        assertReverts(log.as(bob).compareAndAppend(1, "denied"), "NotAWriter");

        assertThat(store.compareAndSet("k", KeyValueStore.ABSENT, "a").join()).isTrue();
        assertThat(store.compareAndSet("k", KeyValueStore.ABSENT, Bytes.EMPTY).join())
                .isFalse();
        assertReverts(store.as(bob).compareAndSet("k", 1, "b"), "NotAWriter");
        assertThat(store.compareAndDelete("k", 2).join()).isFalse();
        assertThat(store.compareAndDelete("k", 1).join()).isTrue();
        assertThat(store.delete("k").join()).isFalse();
        assertThat(store.history("k").join().changes())
                .extracting(
                        change -> change.value().map(entry -> entry.content().asText()))
                .containsExactly(Optional.empty(), Optional.of("a"));
    }

    @Test
    void theOwnerDecidesWhoWrites() {
        log.allow(bob.id()).join();
        log.as(bob).append("allowed").join();
        log.revoke(bob.id()).join();
        assertReverts(log.as(bob).append("revoked"), "NotAWriter");
        log.setOpen(true).join();
        log.transferTo(bob.id()).join();
        assertThat(log.access().join()).contains(new WriteAccess(bob.id(), true, List.of()));

        store.put("k", "a").join();
        store.allow(bob.id()).join();
        assertReverts(store.as(bob).put("k", "b"), "NotTheKeyOwner");
        store.transferKey("k", bob.id()).join();
        store.as(bob).put("k", "b").join();
        store.revoke(bob.id()).join();
        store.setOpen(true).join();
        store.transferTo(bob.id()).join();
        assertThat(store.access().join()).contains(new WriteAccess(bob.id(), true, List.of()));
    }

    @Test
    void aSubscriberGetsOldAndNewEntriesOnceAndInOrder() {
        String large = "x".repeat(Content.MAX_BYTES); // several pages
        LongStream.range(0, 12).forEach(i -> log.append(large).join());
        List<Long> seen = new CopyOnWriteArrayList<>();
        List<CompletableFuture<Long>> racing =
                LongStream.range(0, 20).mapToObj(i -> log.append("racing")).toList();

        Subscription subscription = log.subscribe(1, entry -> seen.add(entry.index()));
        racing.forEach(CompletableFuture::join);
        await().atMost(WAIT).until(() -> seen.size() == 31);
        ledger.log("other").as(bob).append("elsewhere").join();
        log.append("live").join();

        await().atMost(WAIT).until(() -> seen.size() >= 32);
        assertThat(seen).isEqualTo(LongStream.range(1, 33).boxed().toList());
        subscription.close();
        assertThat(subscription.ended()).succeedsWithin(WAIT);
    }

    @Test
    void aSubscriptionEndsWithItsListenersExceptionOrWithTheLedger() {
        log.append("old").join();
        RuntimeException failure = new BlocksPrunedException(1, 2); // not to be mistaken for the subscription's own
        CompletableFuture<LogEntry> received = new CompletableFuture<>();
        Subscription working = log.subscribe(0, received::complete);

        for (long from : List.of(0L, 1L)) {
            Subscription broken = log.subscribe(from, entry -> {
                throw failure;
            });
            log.append("new").join();
            assertThatThrownBy(broken.ended()::join).hasCause(failure);
        }
        received.join();
        ledger.close();
        assertThatThrownBy(working.ended()::join).hasCauseInstanceOf(LedgerClosedException.class);
    }

    @Test
    void aSubscriberOfAPrefixGetsItsChanges() {
        store.put("a/1", "small").join();
        store.put("b/1", "other prefix").join();
        ledger.keyValueStore("other").as(bob).put("a/1", "other store").join();
        store.put("a/1", "x".repeat(Content.MAX_BYTES_IN_EVENT + 1)).join();
        List<KeyChanged> seen = new CopyOnWriteArrayList<>();

        Subscription subscription = store.subscribe("a/", ChainCursor.START, at -> seen.add(at.event()));
        store.delete("a/1").join();

        await().atMost(WAIT).until(() -> seen.size() == 3);
        subscription.close();
        assertThat(seen)
                .extracting(KeyChanged::kind, KeyChanged::version, KeyChanged::text)
                .containsExactly(
                        tuple(ChangeKind.PUT, 1L, Optional.of("small")),
                        tuple(ChangeKind.PUT, 3L, Optional.empty()),
                        tuple(ChangeKind.DELETE, 4L, Optional.empty()));
    }

    @Test
    void writesThatArriveTogetherKeepTheirOrderAndShareTransactions() {
        // A new handle and account client for each write, as a request handler has.
        List<CompletableFuture<Long>> appends = LongStream.range(0, 3_000)
                .mapToObj(i -> ledger.log("audit")
                        .as(ledger.account(MockSigner.numbered(1)))
                        .append("entry " + i))
                .toList();
        List<CompletableFuture<Long>> puts = LongStream.range(0, 300)
                .mapToObj(i -> store.put("key", "value " + i))
                .toList();

        assertThat(appends.stream().map(CompletableFuture::join))
                .isEqualTo(LongStream.range(0, 3_000).boxed().toList());
        assertThat(puts.stream().map(CompletableFuture::join))
                .isEqualTo(LongStream.rangeClosed(1, 300).boxed().toList());
        assertThat(store.get("key").join().orElseThrow().text()).isEqualTo("value 299");
        List<LogEntry> entries = new CopyOnWriteArrayList<>();
        try (Subscription subscription = log.subscribe(0, entries::add)) {
            await().atMost(WAIT)
                    .until(() -> entries.size() == 3_000 || subscription.ended().isDone());
        }
        assertThat(entries).hasSize(3_000).allMatch(entry -> entry.text().equals("entry " + entry.index()));
        assertThat(entries.stream().map(LogEntry::transaction).distinct()).hasSizeLessThan(1_500);
    }

    @Test
    void aCallbackMayWaitForAnotherWriteOfItsLog() {
        List<CompletableFuture<Long>> appends =
                LongStream.range(0, 10).mapToObj(i -> log.append("entry")).toList();

        CompletableFuture<Long> nested = appends.get(1).thenApply(index -> {
            appends.get(9).join();
            return log.append("last").join();
        });

        assertThat(nested).succeedsWithin(WAIT).isEqualTo(10L);
    }

    @Test
    void aChangeOfAccessKeepsItsPlaceAmongTheWrites() {
        List<CompletableFuture<Long>> before =
                LongStream.range(0, 50).mapToObj(i -> log.append("mine")).toList();
        CompletableFuture<Void> transfer = log.transferTo(bob.id());
        List<CompletableFuture<Long>> after =
                LongStream.range(0, 50).mapToObj(i -> log.append("too late")).toList();

        before.forEach(CompletableFuture::join);
        transfer.join();
        after.forEach(write -> assertReverts(write, "NotAWriter"));
    }

    private void appendAsOneSegment(String... texts) {
        List<NewEntry> entries = Stream.of(texts)
                .map(text -> new NewEntry(Content.of(text), Optional.empty()))
                .toList();
        alice.call(new AppendAll("audit", entries, Bytes.utf8("sixteen bytes..."), Optional.empty()))
                .join();
    }

    @Test
    void aSubscriberThatStartsInsideASegmentGetsItsRest() {
        List<String> seen = new CopyOnWriteArrayList<>();
        try (Subscription subscription = log.subscribe(2, entry -> seen.add(entry.text()))) {
            log.append("a").join();
            appendAsOneSegment("b", "c", "d");
            await().atMost(WAIT)
                    .until(() -> seen.size() == 2 || subscription.ended().isDone());
        }
        assertThat(seen).containsExactly("c", "d");
    }

    @Test
    void theHistoryOfASegmentHasItsContent() {
        appendAsOneSegment("a", "b");

        KeyHistory<LogContract.Entries> history = ledger.history(
                        new LogContract().entries(), new LogContract.Position("audit", 0))
                .join();

        assertThat(history.changes())
                .singleElement()
                .satisfies(change -> assertThat(change.value().orElseThrow().contents())
                        .containsExactly(Content.of("a"), Content.of("b")));
    }

    @Test
    void aProofBindsTheLogTheIndexTheContentAndTheLedger() throws Exception {
        log.append("alone").join();
        appendAsOneSegment("disclosed", "secret one", "secret two");
        ledger.log("other").as(alice).append("elsewhere").join();
        LightClient verifier = verifierOf(ledger);
        for (long index = 0; index < 4; index++) {
            assertThat(log.prove(index).join().verify(verifier))
                    .isEqualTo(log.get(index).join().orElseThrow());
        }
        assertThatThrownBy(log.prove(4)::join).hasMessageContaining("there is no entry 4 in the log audit");
        Bytes file = log.prove(1).join().toBytes();
        Claim.Logged first = (Claim.Logged) log.prove(0).join().proof().claims().get(0);
        ledger.close();

        assertThat(LogEntryProof.read("audit", 1, file).verify(verifier).text()).isEqualTo("disclosed");
        assertThat(file.toHex())
                .doesNotContain(
                        Bytes.utf8("secret").toHex(), Bytes.utf8("sixteen").toHex());
        assertThatThrownBy(() -> LogEntryProof.read("audit", 2, file)).hasMessageContaining("not about entry 2");
        assertThatThrownBy(() -> LogEntryProof.read("other", 1, file)).hasMessageContaining("not about entry 1");
        Proof real = Proof.read(file);
        for (Claim.Logged forgery : forgeriesOf((Claim.Logged) real.claims().get(0), first)) {
            Proof forged =
                    new Proof(real.steps(), real.attested(), real.certificate(), real.ancestor(), List.of(forgery));
            assertThatThrownBy(() -> LogEntryProof.of(forgery.log(), forgery.index(), forged)
                            .verify(verifier))
                    .isInstanceOf(LedgerException.class)
                    .hasMessageContaining("BAD_CLAIM");
        }
        try (Ledger another = new SoloLedger().open()) {
            assertThatThrownBy(() -> LogEntryProof.read("audit", 1, file).verify(verifierOf(another)))
                    .hasMessageContaining("OTHER_LEDGER");
        }
    }

    private static List<Claim.Logged> forgeriesOf(Claim.Logged real, Claim.Logged other) {
        EntryPath path = real.path();
        Claim.Held row = real.segment();
        Function<Content, EntryPath> with = content -> new EntryPath(1, content, path.salt(), path.siblings());
        EntryPath otherPath =
                new EntryPath(1, other.path().content(), other.path().salt(), List.of());
        Claim.Held otherRow =
                new Claim.Held(row.space(), row.key(), other.segment().value(), row.proof());
        return List.of(
                new Claim.Logged("audit", 1, with.apply(Content.of("changed")), row),
                new Claim.Logged("audit", 1, with.apply(Content.of(Bytes.utf8("disclosed"))), row),
                new Claim.Logged("audit", 0, path, row),
                new Claim.Logged("audit", 2, path, row),
                new Claim.Logged("other", 1, path, row),
                new Claim.Logged("audit", 1, other.path(), other.segment()),
                new Claim.Logged("audit", 0, otherPath, otherRow));
    }

    @Test
    void aProofShowsAValueOrItsAbsence() throws Exception {
        store.put("k", "v").join();
        Bytes file = store.prove("k").join().toBytes();
        LightClient verifier = verifierOf(ledger);

        assertThat(KeyValueProof.read("config", "k", file).verify(verifier).map(KeyValue::text))
                .contains("v");
        assertThat(store.prove("absent").join().verify(verifier)).isEmpty();
        assertThatThrownBy(() -> KeyValueProof.read("config", "absent", file))
                .hasMessageContaining("not about key \"absent\"");
    }

    @Test
    void aRepeatInABatchReturnsItsResultAfterItsWriterWasRevoked() {
        log.allow(bob.id()).join();
        AppendOnlyLog ofBob = log.as(bob);
        List<String> keys = List.of("a", "b", "c");
        keys.forEach(key -> ofBob.withIdempotencyKey(key).append(key).join());
        log.revoke(bob.id()).join();

        List<CompletableFuture<Long>> repeats = keys.stream()
                .map(key -> ofBob.withIdempotencyKey(key).append(key))
                .toList();
        CompletableFuture<Long> first = ofBob.withIdempotencyKey("d").append("d");

        assertThat(repeats).extracting(CompletableFuture::join).containsExactly(0L, 1L, 2L);
        assertReverts(first, "NotAWriter");
    }
}
