package org.tallystick.internal.state;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.registry.Versions.InForce;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.schema.ContractSchema;

/**
 * Append-only history of every contract version that was ever active, with its schema. It is stored in the ledger's own
 * namespace under the keys of {@link StateKeys}, so each entry can be proven.
 */
public final class SchemaHistory {
    private static final int ROW_BYTES = Integer.BYTES + Long.BYTES + Hash.SIZE;

    private SchemaHistory() {}

    /** Returns a contract's versions, oldest first; empty for an unknown contract. */
    public static List<InForce> versions(StateReads state, ContractId contract) {
        ByteBuffer rows = rows(state, contract).toBuffer();
        List<InForce> versions = new ArrayList<>();
        while (rows.hasRemaining()) {
            int version = rows.getInt();
            long since = rows.getLong();
            byte[] hash = new byte[Hash.SIZE];
            rows.get(hash);
            Optional<Hash> code = Optional.of(Hash.of(hash)).filter(found -> !found.equals(Hash.ZERO));
            versions.add(new InForce(contract.name(), version, code, since));
        }
        return versions;
    }

    /** Returns a version's schema as JSON; empty if it has no records or was never active. */
    public static Optional<Bytes> schema(StateReads state, ContractId contract, int version) {
        return Optional.ofNullable(state.get(key(StateKeys.schema(contract, version))));
    }

    /** Returns the schemas of all versions, oldest first; empty if the contract is not record-based. */
    public static List<ContractSchema> schemas(StateReads state, ContractId contract) {
        List<ContractSchema> schemas = new ArrayList<>();
        for (InForce version : versions(state, contract)) {
            schema(state, contract, version.version()).ifPresent(json -> schemas.add(parse(json)));
        }
        return schemas;
    }

    /** Returns the raw stored schemas of all versions, oldest first; zero-length for versions that are not record-based. */
    public static List<Bytes> texts(StateReads state, ContractId contract) {
        return versions(state, contract).stream()
                .map(version -> schema(state, contract, version.version()).orElse(Bytes.EMPTY))
                .toList();
    }

    /** Reads a schema that the ledger has accepted. */
    public static ContractSchema parse(Bytes json) {
        try {
            return ContractSchema.parse(json.toUtf8());
        } catch (MalformedException e) {
            throw new IllegalStateException("a schema in the state cannot be read: " + e.getMessage(), e);
        }
    }

    /**
     * Returns the state changes that record a version's activation.
     *
     * @param schema as JSON; empty for a contract without records
     */
    public static Map<HashedKey, Optional<Bytes>> add(StateReads state, InForce version, Bytes schema) {
        ContractId contract = new ContractId(version.name());
        Bytes before = rows(state, contract);
        Bytes rows = new CanonicalWriter(before.size() + ROW_BYTES)
                .raw(before)
                .u32(version.version())
                .u64(version.since())
                .hash(version.code().orElse(Hash.ZERO))
                .toBytes();
        Map<HashedKey, Optional<Bytes>> changes = new HashMap<>();
        changes.put(key(StateKeys.schemaHistory(contract)), Optional.of(rows));
        if (schema.size() > 0) {
            changes.put(key(StateKeys.schema(contract)), Optional.of(schema));
            changes.put(key(StateKeys.schema(contract, version.version())), Optional.of(schema));
        }
        return changes;
    }

    private static Bytes rows(StateReads state, ContractId contract) {
        return Objects.requireNonNullElse(state.get(key(StateKeys.schemaHistory(contract))), Bytes.EMPTY);
    }

    private static HashedKey key(Bytes key) {
        return HashedKey.of(new StateKey(StateKeys.LEDGER, key));
    }
}
