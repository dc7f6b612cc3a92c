package org.tallystick.api;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Query;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.members.Payer;
import org.tallystick.contract.registry.Versions;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Fee;
import org.tallystick.model.Hash;
import org.tallystick.model.Transaction;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.SchemaDecoder;

/**
 * The state of all contracts: after earlier blocks, and in encoded form for programs that know no contract's classes. See
 * {@link Ledger#state()}. Safe for use by several threads.
 */
public interface LedgerState {
    /** A key of a contract's state with its value, which is empty when a block has removed it. */
    record StateEntry(String contract, Bytes key, Optional<Bytes> value) {}

    /** The entries that a block wrote, each key once, in no particular order. */
    record BlockChanges(BlockRef block, Hash parent, List<StateEntry> entries) {}

    /** The state after one final block. Keeps the disk space of what is overwritten meanwhile, until it is closed. */
    interface StateScan extends AutoCloseable {
        /** The block. */
        BlockRef at();

        /** Reads all entries on the calling thread, in no particular order. What the visitor throws ends the scan. */
        void forEach(Consumer<StateEntry> visitor);

        @Override
        void close();
    }

    /**
     * The schemas in force with their labels, by the contract's name, each {@linkplain ContractSchema#withHistory with all
     * that its earlier versions had}. They come from the ledger's state, so on every node they read all calls, events,
     * reasons and attachments that were ever written. The first call after a release reads the store.
     */
    SortedMap<String, SchemaDecoder> schemas();

    /** Every version of a contract that is or was in force, the oldest first; none if the ledger has no such contract. */
    CompletableFuture<List<Versions.InForce>> versions(ContractId contract);

    /** The schema of one of the {@link #versions}, as it was released; empty for any other, or without records. */
    CompletableFuture<Optional<ContractSchema>> schema(ContractId contract, int version);

    /** Opens the state after the last final block. Waits for a commit that is under way. */
    StateScan scan();

    /**
     * What final blocks changed from a height on, in order. A node with a {@link LedgerService} keeps the last 32 MiB of changes
     * in memory, of which 8 MiB outlast a restart; others keep none.
     *
     * @param max the most blocks to return
     * @return no blocks when there are none yet; empty when the first is not kept, so that the caller has to {@link #scan()}
     */
    Optional<List<BlockChanges>> changes(long from, int max);

    /** As {@link #query(ContractId, Bytes)}, and tells the contract {@linkplain StateReader#reader() who asks}. */
    CompletableFuture<QueryResult> queryAs(AccountId reader, ContractId contract, Bytes request);

    /** The keys of an account; empty when it has only its first one. */
    CompletableFuture<Optional<AccountRecord>> keys(AccountId account);

    /** As {@link #keys}, but {@linkplain #queryHere(ContractId, Bytes) on the calling thread}. */
    Optional<AccountRecord> keysHere(AccountId account);

    /**
     * The codec of the contract that a call, query or event belongs to.
     *
     * @throws IllegalArgumentException when the ledger lists no such contract
     * @throws org.tallystick.model.LedgerException when a name means something else in this application's classes than on
     *     the ledger, so that bytes would be misread. Classes of an earlier or a later version are fine.
     */
    ContractCodec codec(Class<?> type);

    /** The codec of the newest version of a contract that this node has; empty when it has none with records that agree with the ledger's. */
    Optional<ContractCodec> codec(ContractId contract);

    /**
     * Queries a contract's state after the last final block, which the answer names.
     *
     * @param request in the contract's own encoding
     */
    CompletableFuture<QueryResult> query(ContractId contract, Bytes request);

    /**
     * As {@link #query(ContractId, Bytes)}, but on the calling thread, which waits for the disk and for a commit that is under way.
     * For a worker that would wait for the answer anyway: it saves three changes of thread, and several workers read at once.
     *
     * @throws org.tallystick.model.LedgerException when the node is closed or has failed
     * @throws org.tallystick.spi.storage.StorageException when the store cannot be read
     */
    QueryResult queryHere(ContractId contract, Bytes request);

    /**
     * As {@link Ledger#query}, but {@linkplain #queryHere(ContractId, Bytes) on the calling thread}.
     *
     * @throws RevertedException when the contract cannot answer
     */
    default <R> R queryHere(Query<R> query) {
        TypedQuery<R> typed = new TypedQuery<>(this, query);
        return typed.answer(queryHere(typed.contract(), typed.request()));
    }

    /**
     * Queries a contract's state after an earlier block, if this node's {@link Retention} keeps it. Such an answer cannot
     * be proven: proofs cover the current state only.
     *
     * @param request in the contract's own encoding
     * @param height from 0
     */
    CompletableFuture<QueryResult> query(ContractId contract, Bytes request, long height);

    /**
     * Queries a contract's state after an earlier block, as {@link #query(ContractId, Bytes, long)}. Fails with
     * {@link RevertedException} when the contract cannot answer.
     */
    default <R> CompletableFuture<R> query(Query<R> query, long height) {
        TypedQuery<R> typed = new TypedQuery<>(this, query);
        return query(typed.contract(), typed.request(), height).thenApply(typed::answer);
    }

    /**
     * The value of a state key after a block, as {@link #query(ContractId, Bytes, long)}.
     *
     * @param namespace a contract's name, or empty for the ledger's own keys, see {@link org.tallystick.codec.StateKeys}
     * @param height from 0
     */
    CompletableFuture<StateResult> value(String namespace, Bytes key, long height);

    /**
     * The sequence number that the ledger expects next in a lane of an account, as of the last final block.
     *
     * @param lane from 0 to 65,535
     */
    CompletableFuture<Long> nextSequence(AccountId account, int lane);

    /**
     * What a call should offer as its fee, found by a trial on the last final state. An {@link AccountClient} asks by itself.
     *
     * @return empty when it needs no fee: on a ledger without an economy, and for the free calls of governors, validators
     *     and the stop button
     */
    CompletableFuture<Optional<Fee.Quote>> quote(AccountId sender, ContractId contract, Bytes call);

    /**
     * The payer that would be charged for a transaction now. For services that share their own capacity by payer.
     * Only the signatures show that a transaction is its sender's, and this does not check them. Reads a few state entries
     * on the caller's thread, as {@link Ledger#submit} does.
     *
     * @throws org.tallystick.spi.storage.StorageException when the store cannot be read
     */
    Payer payerOf(Transaction body);
}
