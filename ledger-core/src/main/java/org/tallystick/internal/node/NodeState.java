package org.tallystick.internal.node;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.tallystick.api.BlockRef;
import org.tallystick.api.LedgerState;
import org.tallystick.api.QueryResult;
import org.tallystick.api.StateResult;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.members.Payer;
import org.tallystick.contract.registry.Versions;
import org.tallystick.internal.chain.ChainView;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.state.StateKey;
import org.tallystick.internal.state.StateRecords;
import org.tallystick.internal.state.StateRows;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Transaction;
import org.tallystick.schema.SchemaDecoder;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StorageException;

/** The state of the node that a supervisor has open. */
final class NodeState implements LedgerState {
    private final NodeSupervisor owner;
    private Versions versions; // guarded by this, as what follows
    private SortedMap<String, SchemaDecoder> schemas;

    NodeState(NodeSupervisor owner) {
        this.owner = owner;
    }

    @Override
    public synchronized SortedMap<String, SchemaDecoder> schemas() {
        NodeParts node = owner.node();
        BlockState head = node.chain().head();
        if (!head.versions().equals(versions)) {
            SortedMap<String, SchemaDecoder> all = new TreeMap<>();
            node.queries()
                    .contracts()
                    .schemas(head)
                    .forEach(schema -> all.put(schema.contract().name(), new SchemaDecoder(schema)));
            schemas = Collections.unmodifiableSortedMap(all);
            versions = head.versions();
        }
        return schemas;
    }

    @Override
    public StateScan scan() {
        return new ViewScan(owner.node().chain().view());
    }

    @Override
    public Optional<List<BlockChanges>> changes(long from, int max) {
        return owner.recent().from(from, max);
    }

    @Override
    public CompletableFuture<QueryResult> queryAs(AccountId reader, ContractId contract, Bytes request) {
        return owner.read(node -> node.queries().query(Optional.of(reader), contract, request));
    }

    @Override
    public CompletableFuture<Optional<AccountRecord>> keys(AccountId account) {
        return owner.read(node -> node.queries().read(() -> node.queries().keysOf(account)));
    }

    @Override
    public ContractCodec codec(Class<?> type) {
        return owner.node().queries().contracts().codec(type);
    }

    @Override
    public Optional<ContractCodec> codec(ContractId contract) {
        return owner.node().queries().contracts().codec(contract);
    }

    @Override
    public CompletableFuture<QueryResult> query(ContractId contract, Bytes request) {
        return owner.read(node -> node.queries().query(Optional.empty(), contract, request));
    }

    @Override
    public CompletableFuture<QueryResult> query(ContractId contract, Bytes request, long height) {
        Heights.require(height);
        return owner.read(node -> node.queries().query(contract, request, height));
    }

    @Override
    public CompletableFuture<StateResult> value(String namespace, Bytes key, long height) {
        Heights.require(height);
        return owner.read(node -> node.queries().value(new StateKey(namespace, key), height));
    }

    @Override
    public CompletableFuture<Long> nextSequence(AccountId account, int lane) {
        return owner.read(node -> node.queries().nextSequence(account, lane));
    }

    @Override
    public Payer payerOf(Transaction body) {
        return owner.node().admission().payerOf(body);
    }

    private record ViewScan(ChainView view) implements StateScan {
        @Override
        public BlockRef at() {
            return view.head().ref();
        }

        @Override
        public void forEach(Consumer<StateEntry> visitor) {
            view.snapshot().scan(ColumnFamily.STATE, new byte[0], null, (hashed, row) -> {
                byte[] record = Objects.requireNonNullElse(StateRows.record(view.snapshot(), hashed, row), row);
                try {
                    StateKey key = StateRecords.keyIn(record);
                    if (!key.space().equals(StateKeys.LEDGER)) {
                        visitor.accept(
                                new StateEntry(key.space(), key.key(), Optional.of(StateRecords.valueIn(record))));
                    }
                    return true;
                } catch (MalformedException e) {
                    throw new StorageException(
                            StorageException.Kind.CORRUPT, "an entry of the state cannot be read", e);
                }
            });
        }

        @Override
        public void close() {
            view.close();
        }
    }
}
