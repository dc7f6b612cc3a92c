package org.tallystick.api;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.tallystick.contract.StateReader;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.schema.SchemaDecoder;

/** The state of all contracts, for programs that know no contract's classes. Safe for use by several threads. */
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
     * The schemas in force with their labels, by the contract's name. They also have the events and reasons of earlier versions
     * that this node carries, so that old receipts can be read.
     */
    SortedMap<String, SchemaDecoder> schemas();

    /** Opens the state after the last final block. Waits for a commit that is under way. */
    StateScan scan();

    /**
     * What final blocks changed from a height on, in order. A node with a {@link LedgerService} keeps the last 32 MiB of changes
     * in memory; others keep none.
     *
     * @param max the most blocks to return
     * @return no blocks when there are none yet; empty when the first is not kept, so that the caller has to {@link #scan()}
     */
    Optional<List<BlockChanges>> changes(long from, int max);

    /** As {@link Ledger#query(ContractId, Bytes)}, and tells the contract {@linkplain StateReader#reader() who asks}. */
    CompletableFuture<QueryResult> queryAs(AccountId reader, ContractId contract, Bytes request);

    /** The keys of an account; empty when it has only its first one. */
    CompletableFuture<Optional<AccountRecord>> keys(AccountId account);
}
