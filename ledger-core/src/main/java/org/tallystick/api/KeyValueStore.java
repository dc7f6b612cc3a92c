package org.tallystick.api;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.tallystick.contract.Call;
import org.tallystick.contract.store.Content;
import org.tallystick.contract.store.KeyValue;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.KeyValueContract.KeyChanged;
import org.tallystick.contract.store.KeyValueContract.VersionMismatch;
import org.tallystick.contract.store.StoreRecords;
import org.tallystick.contract.store.WriteAccess;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.KeyValueProof;
import org.tallystick.support.internal.StoreListener;

/**
 * A named key-value store on a ledger; see {@link LedgerClient#keyValueStore}. The first account that writes to a name owns the
 * store, and decides who else may write. A key belongs to the writer that created it. Immutable and thread-safe; no method
 * blocks.
 *
 * <p>A key has 1 to {@link KeyValueContract#MAX_KEY} bytes of UTF-8, and a value at most {@link Content#MAX_BYTES}. Text must not
 * contain U+0000. An argument beyond its limit throws {@link IllegalArgumentException}.
 *
 * <p>A write completes when it is final. Its future fails with {@link RevertedException} if the ledger refuses it, and with
 * {@link SubmitException} if it is not known to be final.
 *
 * <p>The writes of one account to one store take effect in the order of their calls, through whichever handles of one client they
 * are made. A lone write leaves at once; those that arrive meanwhile share transactions, each with its own result. A failed
 * write does not stop later ones, unless its outcome stays unknown: the writes that are waiting behind it then fail. About 50,000
 * small writes, or 32 MiB, can wait. Further ones are rejected with {@code SENDER_LIMIT} until none is waiting.
 */
public final class KeyValueStore {
    /** The version to expect of a key that must not exist. */
    public static final long ABSENT = KeyValueContract.ABSENT;

    private static final KeyValueContract CONTRACT = new KeyValueContract();

    private final LedgerClient ledger;
    private final String name;
    private final Optional<AccountClient> writer;
    private final Optional<String> idempotencyKey;
    private final ExpectedOwner expectedOwner;

    KeyValueStore(LedgerClient ledger, String name) {
        this(ledger, name, Optional.empty(), Optional.empty(), ExpectedOwner.ANY);
    }

    private KeyValueStore(
            LedgerClient ledger,
            String name,
            Optional<AccountClient> writer,
            Optional<String> idempotencyKey,
            ExpectedOwner expectedOwner) {
        this.ledger = ledger;
        this.name = StoreRecords.requireName(name);
        this.writer = writer.map(
                account -> idempotencyKey.map(account::withIdempotencyKey).orElse(account));
        this.idempotencyKey = idempotencyKey;
        this.expectedOwner = expectedOwner;
    }

    /** The name of the store. */
    public String name() {
        return name;
    }

    /** Returns the same store, with the account that signs its writes. An idempotency key is kept. */
    public KeyValueStore as(AccountClient account) {
        return new KeyValueStore(ledger, name, Optional.of(account), idempotencyKey, expectedOwner);
    }

    /**
     * Returns the same store, whose reads, proofs and subscriptions fail with {@link LedgerException} if an account other than
     * this one owns it. Use it to read another member's store, since any member can take a free name. Each read costs a second query.
     */
    public KeyValueStore ownedBy(AccountId owner) {
        return new KeyValueStore(ledger, name, writer, idempotencyKey, new ExpectedOwner(Optional.of(owner)));
    }

    /**
     * Returns the same store, for one write that takes effect at most once however often it is sent. Writes with keys are ordered and
     * batched like any others. See {@link AccountClient#withIdempotencyKey}.
     *
     * @throws IllegalStateException if this handle has no account
     */
    public KeyValueStore withIdempotencyKey(String key) {
        return new KeyValueStore(ledger, name, Optional.of(writer()), Optional.of(key), expectedOwner);
    }

    /** Sets a key to a text, such as JSON, and returns its new {@linkplain KeyValue#version() version}. */
    public CompletableFuture<Long> put(String key, String text) {
        return send(new KeyValueContract.Put(name, key, text));
    }

    /** Sets a key to bytes, and returns its new version. */
    public CompletableFuture<Long> put(String key, Bytes bytes) {
        return send(new KeyValueContract.Put(name, key, Content.of(bytes), Optional.empty()));
    }

    /**
     * Sets a key only if it still has a version.
     *
     * @param expectedVersion that of the value that was read, or {@link #ABSENT} to create the key
     * @return false if it has another version, in which case nothing changes
     */
    public CompletableFuture<Boolean> compareAndSet(String key, long expectedVersion, String text) {
        return sendIfCurrent(new KeyValueContract.Put(name, key, Content.of(text), Optional.of(expectedVersion)));
    }

    /** Like {@link #compareAndSet(String, long, String)}, for bytes. */
    public CompletableFuture<Boolean> compareAndSet(String key, long expectedVersion, Bytes bytes) {
        return sendIfCurrent(new KeyValueContract.Put(name, key, Content.of(bytes), Optional.of(expectedVersion)));
    }

    /** Deletes a key, and returns whether it existed. Its earlier values remain in the ledger's blocks. */
    public CompletableFuture<Boolean> delete(String key) {
        return send(new KeyValueContract.Delete(name, key, Optional.empty()));
    }

    /** Deletes a key only if it still has a version; returns false if it has another, or no longer exists. */
    public CompletableFuture<Boolean> compareAndDelete(String key, long expectedVersion) {
        return sendIfCurrent(new KeyValueContract.Delete(name, key, Optional.of(expectedVersion)));
    }

    /** Gives a key to another account, and returns its new version. For the owner of the key or of the store. */
    public CompletableFuture<Long> transferKey(String key, AccountId owner) {
        return send(new KeyValueContract.SetKeyOwner(name, key, owner));
    }

    /** Returns a key with its value and version; empty if it does not exist. */
    public CompletableFuture<Optional<KeyValue>> get(String key) {
        return checked(ledger.query(new KeyValueContract.Get(name, key)));
    }

    /**
     * Returns a key as it was at a height or a time; empty if it did not exist. It reads the key's history, and fails as
     * {@link LedgerClient#valueAsOf(HistoryQuery, AsOf)} does.
     */
    public CompletableFuture<Optional<KeyValue>> get(String key, AsOf asOf) {
        return checked(ledger.valueAsOf(historyQuery(key), asOf)
                .thenApply(found -> found.map(entry -> new KeyValue(
                        key, entry.content(), entry.version(), entry.owner(), entry.sender(), entry.time()))));
    }

    /**
     * Returns the first page of the keys with a prefix and their values, in the order of their UTF-8 bytes.
     *
     * @param prefix empty for all keys
     * @param limit from 1 to {@link StoreRecords#MAX_PAGE_SIZE}; a page of large values is shorter
     */
    public CompletableFuture<KeyValueContract.Page> list(String prefix, int limit) {
        return list(KeyRange.startingWith(prefix), limit);
    }

    /**
     * Returns a later page of {@link #list(String, int)}. Each page shows the latest state.
     *
     * @param after the {@code next} of the previous page
     */
    public CompletableFuture<KeyValueContract.Page> list(String prefix, String after, int limit) {
        return list(KeyRange.startingWith(prefix), after, limit);
    }

    /**
     * Like {@link #list(String, int)}, with bounds or in descending order.
     *
     * @return fails with {@link LedgerException} if the range needs protocol 3, and the ledger has an earlier one
     */
    public CompletableFuture<KeyValueContract.Page> list(KeyRange range, int limit) {
        return checked(ledger.query(range.query(name, Optional.empty(), limit)));
    }

    /**
     * Returns a later page of {@link #list(KeyRange, int)}. Each page shows the latest state.
     *
     * @param after the {@code next} of the previous page, whose key need not exist any more
     */
    public CompletableFuture<KeyValueContract.Page> list(KeyRange range, String after, int limit) {
        return checked(ledger.query(range.query(name, Optional.of(after), limit)));
    }

    /** Returns the newest changes of a key, including deletions; see {@link LedgerClient#history(HistoryQuery)}. */
    public CompletableFuture<KeyHistory<KeyValueContract.Entry>> history(String key) {
        return checked(ledger.history(historyQuery(key)));
    }

    /**
     * Returns an older page of {@link #history(String)}.
     *
     * @param after the {@code next} of the previous page
     */
    public CompletableFuture<KeyHistory<KeyValueContract.Entry>> history(String key, String after) {
        return checked(ledger.history(historyQuery(key).after(after)));
    }

    /** Returns the query of {@link #history(String)}, for another page size or a {@linkplain HistoryQuery#allowPartial partial} history. */
    public HistoryQuery<KeyValueContract.Entry> historyQuery(String key) {
        KeyValueContract.Get checked = new KeyValueContract.Get(name, key);
        return HistoryQuery.of(CONTRACT.entries(), new KeyValueContract.Key(checked.store(), checked.key()));
    }

    /**
     * Delivers each change of a key with a prefix, once and in order; otherwise as {@link LedgerClient#subscribe}. An event
     * contains the value only up to {@link Content#MAX_BYTES_IN_EVENT} bytes; {@link #get} a larger one.
     *
     * @param prefix empty for all keys
     * @param from {@link ChainCursor#START}, the {@code at().next()} of the last change that was handled, or a subscription's
     *     {@linkplain EventSubscription#position() position}
     */
    public EventSubscription subscribe(String prefix, ChainCursor from, Consumer<FinalEvent<KeyChanged>> listener) {
        Objects.requireNonNull(prefix, "prefix");
        Objects.requireNonNull(listener, "listener");
        AtomicBoolean isOwnerChecked = new AtomicBoolean();
        SubscriptionReads reads = new SubscriptionReads(ledger);
        EventSubscription changes =
                ledger.subscribe(KeyChanged.class, from, new StoreListener<>(name, prefix, change -> {
                    if (change.event().store().equals(name)
                            && change.event().key().startsWith(prefix)) {
                        if (expectedOwner.account().isPresent() && !isOwnerChecked.getAndSet(true)) {
                            reads.untilServed(() -> checked(CompletableFuture.completedFuture(change)))
                                    .join();
                        }
                        listener.accept(change);
                    }
                }));
        reads.cancelAfter(changes.ended());
        return changes;
    }

    /**
     * Creates a proof of a key's current value or of its absence, which anyone can {@linkplain KeyValueProof#verify verify}
     * offline. A remote client has verified it already, as it does other reads.
     *
     * @return fails with {@link LedgerException} if no proof is available
     */
    public CompletableFuture<KeyValueProof> prove(String key) {
        return checked(ledger.prove(ProofRequest.value(KeyValueContract.ID, KeyValueProof.stateKey(name, key)))
                .thenApply(result -> KeyValueProof.of(name, key, result.resultOrThrow())));
    }

    /** Returns the owner and the writers; empty if no account has written to this name. */
    public CompletableFuture<Optional<WriteAccess>> access() {
        return ledger.query(new KeyValueContract.AccessTo(name));
    }

    /** Allows an account to create keys and change its own. For the owner; at most {@link WriteAccess#MAX_WRITERS} accounts. */
    public CompletableFuture<Void> allow(AccountId account) {
        return send(new KeyValueContract.SetWriter(name, account, true));
    }

    /**
     * Accepts the owner of this store, which an account must do once before it writes to that of another organisation. It lasts
     * while that account, or another of its organisation, is the owner. Reverts if the account is not the owner. Needs protocol 3.
     */
    public CompletableFuture<Void> acceptOwner(AccountId owner) {
        return send(new KeyValueContract.AcceptOwner(name, owner));
    }

    /** Undoes {@link #allow}. The account's keys stay, and it can no longer change them. */
    public CompletableFuture<Void> revoke(AccountId account) {
        return send(new KeyValueContract.SetWriter(name, account, false));
    }

    /** Allows every account of the ledger to write, or only the owner and those that it has allowed. For the owner. */
    public CompletableFuture<Void> setOpen(boolean open) {
        return send(new KeyValueContract.SetOpen(name, open));
    }

    /**
     * Makes another account the owner of the store; one of another organisation must have {@linkplain #acceptOwner accepted}
     * this one. The keys keep their owners.
     */
    public CompletableFuture<Void> transferTo(AccountId owner) {
        return send(new KeyValueContract.SetOwner(name, owner));
    }

    private <T> CompletableFuture<T> checked(CompletableFuture<T> read) {
        return expectedOwner.check(read, this, this::access);
    }

    private <R> CompletableFuture<R> send(Call<R> call) {
        return writer().enqueue(name, call).copy();
    }

    private CompletableFuture<Boolean> sendIfCurrent(Call<?> call) {
        return RevertedException.unlessReverted(send(call), VersionMismatch.class);
    }

    private AccountClient writer() {
        return writer.orElseThrow(() -> new IllegalStateException("writing to the store " + name
                + " needs an account; use ledger.keyValueStore(name).as(ledger.account(key))"));
    }

    @Override
    public String toString() {
        return "key-value store " + name;
    }
}
