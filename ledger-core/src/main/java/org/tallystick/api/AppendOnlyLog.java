package org.tallystick.api;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.tallystick.contract.Call;
import org.tallystick.contract.store.Content;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.store.LogEntry;
import org.tallystick.contract.store.StoreRecords;
import org.tallystick.contract.store.WriteAccess;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.LogEntryProof;
import org.tallystick.proof.LogExport;

/**
 * A named append-only log on a ledger; see {@link LedgerClient#log}. The first account that writes to a name owns the log, and
 * decides who else may append. Immutable and thread-safe; only {@code export} blocks.
 *
 * <p>A write completes when it is final. Its future fails with {@link RevertedException} if the ledger refuses it, and with
 * {@link SubmitException} if it is not known to be final. An argument beyond its limit throws
 * {@link IllegalArgumentException}.
 *
 * <p>The writes of one account to one log take effect in the order of their calls, through whichever handles of one client they
 * are made. A lone write leaves at once; those that arrive meanwhile share transactions, each with its own result. A failed
 * write does not stop later ones, unless its outcome stays unknown: the writes that are waiting behind it then fail. About 50,000
 * small writes, or 32 MiB, can wait. Further ones are rejected with {@code SENDER_LIMIT} until none is waiting.
 */
public final class AppendOnlyLog {
    private final LedgerClient ledger;
    private final String name;
    private final Optional<AccountClient> writer;
    private final Optional<String> idempotencyKey;
    private final ExpectedOwner expectedOwner;

    AppendOnlyLog(LedgerClient ledger, String name) {
        this(ledger, name, Optional.empty(), Optional.empty(), ExpectedOwner.ANY);
    }

    private AppendOnlyLog(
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

    /** The name of the log. */
    public String name() {
        return name;
    }

    /** Returns the same log, with the account that signs its writes. An idempotency key is kept. */
    public AppendOnlyLog as(AccountClient account) {
        return new AppendOnlyLog(ledger, name, Optional.of(account), idempotencyKey, expectedOwner);
    }

    /**
     * Returns the same log, whose reads, proofs and subscriptions fail with {@link LedgerException} if an account other than
     * this one owns it. Use it to read another member's log, since any member can take a free name. Each read costs a second query.
     */
    public AppendOnlyLog ownedBy(AccountId owner) {
        return new AppendOnlyLog(ledger, name, writer, idempotencyKey, new ExpectedOwner(Optional.of(owner)));
    }

    /**
     * Returns the same log, for one write that takes effect at most once however often it is sent. Writes with keys are ordered and
     * batched like any others. See {@link AccountClient#withIdempotencyKey}.
     *
     * @throws IllegalStateException if this handle has no account
     */
    public AppendOnlyLog withIdempotencyKey(String key) {
        return new AppendOnlyLog(ledger, name, Optional.of(writer()), Optional.of(key), expectedOwner);
    }

    /**
     * Appends text, such as JSON, and returns its index, from 0.
     *
     * @param text at most {@link Content#MAX_BYTES} bytes of UTF-8, without the character U+0000
     */
    public CompletableFuture<Long> append(String text) {
        return send(new LogContract.Append(name, text));
    }

    /** Appends at most {@link Content#MAX_BYTES} bytes, and returns their index. */
    public CompletableFuture<Long> append(Bytes bytes) {
        return send(new LogContract.Append(name, Content.of(bytes), Optional.empty()));
    }

    /**
     * Appends text only if it gets the given index, which is the current {@link #size}. Safe to repeat after an unknown outcome.
     *
     * @return false if the log has another size, in which case nothing is appended
     */
    public CompletableFuture<Boolean> compareAndAppend(long index, String text) {
        return compareAndAppend(index, Content.of(text));
    }

    /** Like {@link #compareAndAppend(long, String)}, for bytes. */
    public CompletableFuture<Boolean> compareAndAppend(long index, Bytes bytes) {
        return compareAndAppend(index, Content.of(bytes));
    }

    private CompletableFuture<Boolean> compareAndAppend(long index, Content content) {
        return RevertedException.unlessReverted(
                send(new LogContract.Append(name, content, Optional.of(index))), LogContract.IndexMismatch.class);
    }

    /** Returns the entry at an index; empty if there is none yet. */
    public CompletableFuture<Optional<LogEntry>> get(long index) {
        return checked(ledger.query(new LogContract.Get(name, index)));
    }

    /**
     * Returns a page of entries. Pass its {@code next} as {@code from} to continue.
     *
     * @param from the index of the first entry
     * @param limit from 1 to {@link StoreRecords#MAX_PAGE_SIZE}; a page of large entries is shorter
     */
    public CompletableFuture<LogContract.Page> read(long from, int limit) {
        return checked(ledger.query(new LogContract.Read(name, from, limit)));
    }

    /** Returns a page of entries that starts with the first one at or after a time. Continue with {@link #read(long, int)}. */
    public CompletableFuture<LogContract.Page> read(Instant since, int limit) {
        return indexAt(since).thenCompose(from -> read(from, limit));
    }

    /** Returns the index of the first entry at or after a time, or the {@link #size} if there is none. It takes about log₂ n reads. */
    public CompletableFuture<Long> indexAt(Instant time) {
        Objects.requireNonNull(time, "time");
        return size().thenCompose(size -> search(time, 0, size));
    }

    /** Times never decrease along a log, since those of blocks do not. */
    private CompletableFuture<Long> search(Instant time, long low, long high) {
        if (low == high) {
            return CompletableFuture.completedFuture(low);
        }
        long middle = (low + high) >>> 1;
        return ledger.query(new LogContract.Get(name, middle))
                .thenCompose(entry -> entry.orElseThrow().time().isBefore(time)
                        ? search(time, middle + 1, high)
                        : search(time, low, middle));
    }

    /**
     * Writes all entries to a new file, with a proof that an auditor {@linkplain LogExport#verify verifies} offline. Blocks until
     * the file is complete and durable; a failure or an interrupt leaves none. The log may grow meanwhile.
     *
     * @return the number of entries
     * @throws LedgerException if the log has no entries, the file exists or cannot be written, or no proof is available
     */
    public long export(Path file) {
        return export(0, Long.MAX_VALUE, file);
    }

    /**
     * Like {@link #export(Path)}, for a range. The file discloses no other entry.
     *
     * @param to the index after the last entry; the export ends earlier if the log does
     */
    public long export(long from, long to, Path file) {
        return export(from, to, file, (written, total) -> {});
    }

    /** Like {@link #export(long, long, Path)}. It reports how many entries are written, and their total, on this thread. */
    public long export(long from, long to, Path file, BiConsumer<Long, Long> progress) {
        return new LogExporter(ledger, this, file, progress).byIndex(from, to);
    }

    /**
     * Like {@link #export(Path)}, for the entries of a period. To prove that there are no others, the file has the sender, time and
     * hash of the entry before them and of the one after them.
     *
     * @param since inclusive
     * @param until exclusive
     */
    public long export(Instant since, Instant until, Path file) {
        return export(since, until, file, (written, total) -> {});
    }

    /** Like {@link #export(Instant, Instant, Path)}. It reports how many entries are written, and their total, on this thread. */
    public long export(Instant since, Instant until, Path file, BiConsumer<Long, Long> progress) {
        return new LogExporter(ledger, this, file, progress).byTime(since, until);
    }

    /** Returns the number of entries, which is also the index of the next one; 0 if the log does not exist. */
    public CompletableFuture<Long> size() {
        return checked(ledger.query(new LogContract.SizeOf(name)));
    }

    /**
     * Delivers the existing entries from an index onwards, and then each new one, once and in order. Works after blocks are
     * pruned. The listener may block; an exception from it {@linkplain Subscription#ended() ends} the subscription; an
     * outage does not. A subscription holds a thread only while its listener runs, and reads the entries with queries of its own.
     *
     * @param from 0, or the index after the last entry that was handled
     */
    public Subscription subscribe(long from, Consumer<LogEntry> listener) {
        return LogSubscription.start(ledger, this, from, Objects.requireNonNull(listener, "listener"));
    }

    /**
     * Creates a proof of an entry, which anyone can {@linkplain LogEntryProof#verify verify} offline. It discloses no other
     * entry. Does not verify it.
     *
     * @return fails with {@link LedgerException} if the log has no such entry, or no proof is available
     */
    public CompletableFuture<LogEntryProof> prove(long index) {
        return prove(index, request -> request);
    }

    /**
     * Like {@link #prove(long)}, for a verifier that does not start from the genesis.
     *
     * @param start adapts the request, as in {@code request -> request.continuing(checkpoint)}
     */
    public CompletableFuture<LogEntryProof> prove(long index, UnaryOperator<ProofRequest> start) {
        return ledger.query(new LogContract.PathTo(name, index)).thenCompose(found -> {
            LogContract.EntryPath path =
                    found.orElseThrow(() -> new LedgerException("there is no entry " + index + " in the log " + name));
            return checked(ledger.prove(
                            start.apply(ProofRequest.value(LogContract.ID, LogEntryProof.stateKey(name, path)))))
                    .thenApply(result -> LogEntryProof.assemble(name, index, path, result.resultOrThrow()));
        });
    }

    /** Returns the owner and the writers; empty if no account has written to this name. */
    public CompletableFuture<Optional<WriteAccess>> access() {
        return ledger.query(new LogContract.AccessTo(name));
    }

    /** Allows an account to append. For the owner; at most {@link WriteAccess#MAX_WRITERS} accounts. */
    public CompletableFuture<Void> allow(AccountId account) {
        return send(new LogContract.SetWriter(name, account, true));
    }

    /**
     * Accepts the owner of this log, which an account must do once before it writes to that of another organisation. It lasts
     * while that account, or another of its organisation, is the owner. Reverts if the account is not the owner. Needs protocol 3.
     */
    public CompletableFuture<Void> acceptOwner(AccountId owner) {
        return send(new LogContract.AcceptOwner(name, owner));
    }

    /** Undoes {@link #allow}. The account's entries stay. */
    public CompletableFuture<Void> revoke(AccountId account) {
        return send(new LogContract.SetWriter(name, account, false));
    }

    /** Allows every account of the ledger to append, or only the owner and those that it has allowed. For the owner. */
    public CompletableFuture<Void> setOpen(boolean open) {
        return send(new LogContract.SetOpen(name, open));
    }

    /**
     * Makes another account the owner; one of another organisation must have {@linkplain #acceptOwner accepted} this one. The
     * previous owner may then append only if it is allowed to.
     */
    public CompletableFuture<Void> transferTo(AccountId owner) {
        return send(new LogContract.SetOwner(name, owner));
    }

    private <T> CompletableFuture<T> checked(CompletableFuture<T> read) {
        return expectedOwner.check(read, this, this::access);
    }

    private <R> CompletableFuture<R> send(Call<R> call) {
        return writer().enqueue(name, call).copy();
    }

    private AccountClient writer() {
        return writer.orElseThrow(() -> new IllegalStateException(
                "writing to the log " + name + " needs an account; use ledger.log(name).as(ledger.account(key))"));
    }

    @Override
    public String toString() {
        return "log " + name;
    }
}
