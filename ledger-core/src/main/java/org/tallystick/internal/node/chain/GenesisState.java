package org.tallystick.internal.node.chain;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.contract.registry.Versions;
import org.tallystick.internal.common.codec.BlockCodec;
import org.tallystick.internal.common.codec.ReceiptCodec;
import org.tallystick.internal.common.merkle.MerkleFrontier;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.internal.execution.TreeChanges;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.SchemaHistory;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.execution.trie.BucketTrie;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.ContractRef;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignatureScheme;

/** Derives the genesis block and the initial state from the genesis. */
public final class GenesisState {
    private GenesisState() {}

    /** Returns the schema of a genesis contract's first version; empty if the contract is not record-based. */
    private static Bytes schema(ContractRef listed, int version) {
        return listed.schema().size() > 0 && listed.version() == version
                ? listed.schema()
                : BuiltInContracts.schema(listed.id().name(), version);
    }

    /** Returns the initial state. Throws if the genesis violates a rule of {@link GenesisAccounts}. */
    public static Map<HashedKey, Optional<Bytes>> changes(Genesis genesis) {
        GenesisAccounts.check(genesis);
        Map<HashedKey, Optional<Bytes>> changes = new HashMap<>();
        genesis.accounts()
                .forEach(account -> changes.put(
                        HashedKey.of(StateKey.account(account.id())),
                        Optional.of(AccountCodec.encode(account.record()))));
        List<Versions.ActiveVersion> versions = Versions.of(genesis).active();
        for (int i = 0; i < versions.size(); i++) {
            Bytes schema = schema(genesis.contracts().get(i), versions.get(i).version());
            changes.putAll(SchemaHistory.add(key -> null, versions.get(i), schema));
        }
        changes.putAll(BuiltInContracts.genesisState(genesis));
        return changes;
    }

    /** Returns a lookup in the initial state, by namespace and key. */
    public static BiFunction<String, Bytes, Optional<Bytes>> values(Genesis genesis) {
        Map<HashedKey, Optional<Bytes>> state = changes(genesis);
        return (space, key) -> state.getOrDefault(HashedKey.of(new StateKey(space, key)), Optional.empty());
    }

    static void put(Map<HashedKey, Optional<Bytes>> changes, ContractId contract, Map<Bytes, Bytes> values) {
        values.forEach((key, value) -> changes.put(HashedKey.of(StateKey.of(contract, key)), Optional.of(value)));
    }

    public static BlockHeader header(Genesis genesis) {
        Hash config = ConfigCodec.hash(genesis.config());
        Hash stateRoot =
                BucketTrie.inMemory().with(TreeChanges.of(changes(genesis))).root();
        PublicKey nobody = new PublicKey(SignatureScheme.ED25519, Bytes.wrap(new byte[32]));
        return new BlockHeader(
                GenesisCodec.chainId(genesis),
                0,
                Hash.ZERO,
                genesis.timestamp(),
                nobody,
                0,
                BlockCodec.transactionRoot(List.of()),
                ReceiptCodec.receiptRoot(List.of()),
                stateRoot,
                MerkleFrontier.EMPTY.root(),
                config,
                config,
                Bytes.EMPTY);
    }

    static MerkleFrontier history(BlockHeader genesis) {
        return MerkleFrontier.EMPTY.append(BlockState.historyLeaf(HeaderCodec.hash(genesis)));
    }
}
