package org.tallystick.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.store.Content;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.KeyValueContract.Delete;
import org.tallystick.contract.store.KeyValueContract.KeyReused;
import org.tallystick.contract.store.KeyValueContract.OtherVersion;
import org.tallystick.contract.store.KeyValueContract.Put;
import org.tallystick.contract.store.KeyValueContract.RepeatedDelete;
import org.tallystick.contract.store.KeyValueContract.RepeatedPut;
import org.tallystick.contract.store.KeyValueContract.Write;
import org.tallystick.contract.store.KeyValueContract.WriteAll;
import org.tallystick.contract.store.KeyValueContract.Written;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.store.LogContract.Append;
import org.tallystick.contract.store.LogContract.AppendAll;
import org.tallystick.contract.store.LogContract.Indexes;
import org.tallystick.contract.store.LogContract.NewEntry;
import org.tallystick.contract.store.LogContract.RepeatedEntry;
import org.tallystick.contract.store.StoreRecords;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;
import org.tallystick.model.Parameters;
import org.tallystick.model.Receipt;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.node.SoloLedger;

/** Idempotency keys in execution: in transactions, and for the single writes of a batch. */
class IdempotencyKeysTest {
    private static final ContractCodec LOG = new LogContract().codec();
    private static final ContractCodec KV = new KeyValueContract().codec();
    private static final Bytes NONCE = Bytes.wrap(new byte[StoreRecords.NONCE_SIZE]);
    private static final Duration LIFETIME = Duration.ofDays(7);

    private ContractTestHarness harness = new ContractTestHarness();
    private Hash chain = ContractTestHarness.CHAIN;
    private final AccountId alice = harness.account("alice");
    private final Map<AccountId, Long> sequences = new HashMap<>();

    private Receipt send(AccountId sender, String key, Call<?> call) {
        ContractCodec codec = LOG.types().contains(call.getClass()) ? LOG : KV;
        Transaction body = Transaction.builder(chain, sender)
                .laneAndSequence(1, sequences.merge(sender, 1L, Long::sum) - 1)
                .validUntil(harness.now().plusSeconds(60))
                .call(codec.id(), codec.encode(call))
                .idempotencyKey(key)
                .build();
        return harness.executeForOutcome(TransactionCodec.sign(body, List.of(harness.signer(sender))));
    }

    /** Keys expire only below protocol 3. */
    private void useProtocol2() {
        Genesis genesis = new SoloLedger()
                .contract(new LogContract())
                .parameters(Parameters.DEFAULT.toBuilder().protocol(2).build())
                .genesis();
        chain = GenesisCodec.chainId(genesis);
        harness = new ContractTestHarness(genesis);
        harness.account("alice");
    }

    private long append(String key, String text) throws Exception {
        Append call = new Append("l", text);
        return LOG.decodeResult(
                call, send(alice, key, call).outcome().returnValue().orElseThrow());
    }

    private static NewEntry entry(String key, String text) {
        return new NewEntry(Content.of(text), Optional.empty(), Optional.of(key));
    }

    private Indexes appendAll(List<NewEntry> entries) throws Exception {
        return harness.call(alice, new AppendAll("l", entries, NONCE, Optional.empty()));
    }

    private static Write write(String idempotencyKey, String text, Long expectedVersion) {
        return new Write(
                "k",
                Optional.ofNullable(text).map(Content::of),
                Optional.ofNullable(expectedVersion),
                Optional.of(idempotencyKey));
    }

    private long size() throws Exception {
        return harness.query(new LogContract.SizeOf("l"));
    }

    @Test
    void aRepeatReturnsTheFirstResultAndRunsAndEmitsNothing() throws Exception {
        append("other", "x");
        Receipt first = send(alice, "key", new Append("l", "x"));

        Receipt repeat = send(alice, "key", new Append("l", "x"));

        assertThat(repeat.outcome())
                .isEqualTo(new Outcome.Repeated(first.outcome().returnValue().orElseThrow(), first.transactionId()));
        assertThat(repeat.succeeded())
                .as("a proof of it shows no second effect")
                .isFalse();
        assertThat(repeat.events()).isEmpty();
        assertThat(size()).isEqualTo(2);
    }

    @Test
    void anotherCallWithAUsedKeyReverts() throws Exception {
        append("key", "x");

        for (Call<?> other : List.of(new Append("l", "y"), new Append("m", "x"), new Put("l", "x", "x"))) {
            assertThat(send(alice, "key", other).outcome()).isInstanceOfSatisfying(Outcome.Reverted.class, reverted -> {
                assertThat(reverted.code()).isEqualTo(Outcome.IDEMPOTENCY_KEY_REUSED);
                assertThat(reverted.message().orElseThrow()).contains("give each write its own key");
            });
        }
        assertThat(append("key", "x")).isZero();
    }

    @Test
    void aKeyBelongsToOneAccount() {
        send(alice, "key", new Append("l", "x"));

        assertThat(send(harness.account("bob"), "key", new Append("m", "x")).succeeded())
                .isTrue();
    }

    @Test
    void aRevertedCallLeavesItsKeyFree() throws Exception {
        Append second = new Append("l", Content.of("x"), Optional.of(1L));
        assertThat(send(alice, "key", second).outcome()).isInstanceOf(Outcome.Reverted.class);
        append("other", "x");

        assertThat(send(alice, "key", second).succeeded()).isTrue();
        assertThat(send(alice, "key", second).outcome()).isInstanceOf(Outcome.Repeated.class);
    }

    @Test
    void aKeyExpiresByBlockTimeAndItsSecondUseGetsAWholeLifetime() throws Exception {
        useProtocol2();
        append("key", "x");
        harness.advance(LIFETIME.minusMinutes(1));
        assertThat(append("key", "x")).isZero();

        harness.advance(Duration.ofMinutes(2));
        assertThat(append("key", "x")).isOne(); // this block also removes the first use from the queue
        harness.advance(LIFETIME.minusMinutes(1));
        assertThat(append("key", "x")).isOne();
    }

    @Test
    void aWithheldAttemptCannotOutliveTheKey() throws Exception {
        Duration validity = LIFETIME.multipliedBy(2);
        Genesis genesis = new SoloLedger()
                .contract(new LogContract())
                .parameters(Parameters.DEFAULT.toBuilder()
                        .maxTransactionLifetime(validity)
                        .build())
                .genesis();
        ContractTestHarness ledger = new ContractTestHarness(genesis);
        AccountId sender = ledger.account("alice");
        Append call = new Append("l", "x");
        Transaction withheld = Transaction.builder(GenesisCodec.chainId(genesis), sender)
                .laneAndSequence(1, 0)
                .validUntil(ledger.now().plus(validity))
                .call(LOG.id(), LOG.encode(call))
                .idempotencyKey("key")
                .build();
        ledger.call(sender, call, "key");

        ledger.advanceTo(Instant.ofEpochMilli(withheld.validUntil()));
        Receipt late = ledger.executeForOutcome(TransactionCodec.sign(withheld, List.of(ledger.signer(sender))));

        assertThat(late.outcome()).isInstanceOf(Outcome.Repeated.class);
    }

    @Test
    void eachEntryOfABatchHasItsOwnKey() throws Exception {
        append("a", "alone");
        NewEntry unmet = new NewEntry(Content.of("unmet"), Optional.of(9L), Optional.of("c"));

        Indexes indexes = appendAll(List.of(
                entry("a", "alone"),
                entry("b", "new"),
                entry("b", "new"),
                entry("b", "other"),
                unmet,
                entry("c", "last")));

        assertThat(indexes)
                .isEqualTo(new Indexes(
                        1, List.of(4), List.of(new RepeatedEntry(0, 0), new RepeatedEntry(2, 1)), List.of(3)));
        assertThat(append("c", "last")).isEqualTo(2);
        assertThat(size()).isEqualTo(3);
    }

    @Test
    void theResultOfAFullBatchOfRepeatsFitsAReceipt() throws Exception {
        List<NewEntry> entries = IntStream.range(0, LogContract.MAX_BATCH_SIZE)
                .mapToObj(i -> entry(i + "k".repeat(125), "x"))
                .toList();
        appendAll(entries);

        assertThat(appendAll(entries).repeated()).hasSize(LogContract.MAX_BATCH_SIZE);
        assertThat(harness.receipt().events()).isEmpty();
    }

    @Test
    void eachWriteOfAStoreBatchHasItsOwnKey() throws Exception {
        send(alice, "a", new Put("s", "k", "1"));
        List<Write> writes = List.of(
                write("b", "2", null),
                write("a", "1", null),
                write("a", null, null),
                write("c", "3", 1L),
                write("c", null, null),
                write("c", null, null));

        assertThat(harness.call(alice, new WriteAll("s", writes, NONCE, Optional.empty()))
                        .results())
                .containsExactly(
                        new Written(2),
                        new RepeatedPut(1),
                        new KeyReused(),
                        new OtherVersion(2),
                        new Written(3),
                        new RepeatedDelete(true));
        assertThat(harness.events()).hasSize(2);
        assertThat(harness.call(alice, new Put("s", "k", "4"))).isEqualTo(4);
        assertThat(send(alice, "c", new Delete("s", "k", Optional.empty())).outcome())
                .isInstanceOf(Outcome.Repeated.class);
        assertThat(harness.query(new KeyValueContract.Get("s", "k"))).isPresent();
    }

    @Test
    void loneAndBatchedWritesAgreeWithAModelWhileKeysExpire() throws Exception {
        useProtocol2();
        record Use(long index, long expiry) {}
        long seed = 88;
        SplittableRandom random = new SplittableRandom(seed);
        Map<String, Use> model = new HashMap<>();
        long size = 0;
        for (int step = 0; step < 150; step++) {
            harness.advance(Duration.ofHours(random.nextInt(40)));
            long now = harness.now().toEpochMilli();
            List<String> keys = random.ints(1 + random.nextInt(4), 0, 12)
                    .mapToObj(i -> "k" + i)
                    .toList();
            List<Long> expected = new ArrayList<>();
            for (String key : keys) {
                if (!model.containsKey(key) || model.get(key).expiry() <= now) {
                    model.put(key, new Use(size++, now + LIFETIME.toMillis()));
                }
                expected.add(model.get(key).index());
            }

            assertThat(keys.size() == 1 ? List.of(append(keys.get(0), "x")) : indexesOfBatch(keys))
                    .as("seed %d, step %d", seed, step)
                    .isEqualTo(expected);
        }
        assertThat(size()).isEqualTo(size);
    }

    private List<Long> indexesOfBatch(List<String> keys) throws Exception {
        Indexes result = appendAll(keys.stream().map(key -> entry(key, "x")).toList());
        List<Long> indexes = new ArrayList<>();
        for (int i = 0; i < keys.size() - result.repeated().size(); i++) {
            indexes.add(result.first() + i);
        }
        result.repeated().forEach(repeat -> indexes.add(repeat.position(), repeat.index()));
        return indexes;
    }
}
