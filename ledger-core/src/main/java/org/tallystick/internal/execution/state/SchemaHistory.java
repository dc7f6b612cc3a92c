package org.tallystick.internal.execution.state;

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
import org.tallystick.contract.registry.Versions.ActiveVersion;
import org.tallystick.internal.common.schema.SchemaUnion;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.schema.ContractSchema;

/**
 * Append-only history of every contract version that was ever active, with its schema. It is stored in the ledger's own
 * namespace under the keys of {@link StateKeys}, so each entry can be proven.
 *
 * <p>The list of versions is paged. Releases and decoders need only the <em>significant</em> schemas: the active one, and earlier
 * ones that no later one covers. Their cost is therefore independent of the number of versions.
 */
public final class SchemaHistory {
    private static final int ROW_BYTES = Integer.BYTES + Long.BYTES + Hash.SIZE;
    private static final int ROWS_PER_PAGE = 1_000;

    private SchemaHistory() {}

    /** Returns a contract's versions, oldest first; empty for an unknown contract. */
    public static List<ActiveVersion> versions(StateReads state, ContractId contract) {
        List<ActiveVersion> versions = new ArrayList<>();
        Bytes page = rows(state, contract);
        while (page != null && page.size() > 0) {
            versions.addAll(0, decode(page, contract));
            page = state.get(pageBefore(contract, versions.get(0).version()));
        }
        return versions;
    }

    private static List<ActiveVersion> decode(Bytes page, ContractId contract) {
        ByteBuffer rows = page.toBuffer();
        List<ActiveVersion> versions = new ArrayList<>();
        while (rows.hasRemaining()) {
            int version = rows.getInt();
            long since = rows.getLong();
            byte[] hash = new byte[Hash.SIZE];
            rows.get(hash);
            Optional<Hash> code = Optional.of(Hash.of(hash)).filter(found -> !found.equals(Hash.ZERO));
            versions.add(new ActiveVersion(contract.name(), version, code, since));
        }
        return versions;
    }

    /** Returns a version's schema as JSON; empty if it has no records or was never active. */
    public static Optional<Bytes> schema(StateReads state, ContractId contract, int version) {
        return Optional.ofNullable(state.get(key(StateKeys.schema(contract, version))));
    }

    /** Returns the significant schemas, oldest first; empty if the contract is not record-based. */
    public static List<ContractSchema> schemas(StateReads state, ContractId contract) {
        return texts(state, contract).stream()
                .filter(json -> json.size() > 0)
                .map(SchemaHistory::parse)
                .toList();
    }

    /** Returns the significant schemas as stored, oldest first; zero-length for a version that is not record-based. */
    public static List<Bytes> texts(StateReads state, ContractId contract) {
        Bytes rows = rows(state, contract);
        if (rows.size() == 0) {
            return List.of();
        }
        ByteBuffer versions = new CanonicalWriter(64)
                .raw(Objects.requireNonNullElse(state.get(significant(contract)), Bytes.EMPTY))
                .raw(rows.slice(rows.size() - ROW_BYTES, Integer.BYTES))
                .toBytes()
                .toBuffer();
        List<Bytes> texts = new ArrayList<>();
        while (versions.hasRemaining()) {
            texts.add(schema(state, contract, versions.getInt()).orElse(Bytes.EMPTY));
        }
        return texts;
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
    public static Map<HashedKey, Optional<Bytes>> add(StateReads state, ActiveVersion version, Bytes schema) {
        ContractId contract = new ContractId(version.name());
        Map<HashedKey, Optional<Bytes>> changes = new HashMap<>();
        Bytes before = rows(state, contract);
        if (before.size() > 0 && schema.size() > 0) {
            changes.put(significant(contract), stillSignificant(schemas(state, contract), parse(schema)));
        }
        if (before.size() == ROWS_PER_PAGE * ROW_BYTES) {
            changes.put(pageBefore(contract, version.version()), Optional.of(before));
            before = Bytes.EMPTY;
        }
        Bytes rows = new CanonicalWriter(before.size() + ROW_BYTES)
                .raw(before)
                .u32(version.version())
                .u64(version.since())
                .hash(version.code().orElse(Hash.ZERO))
                .toBytes();
        changes.put(key(StateKeys.schemaHistory(contract)), Optional.of(rows));
        if (schema.size() > 0) {
            changes.put(key(StateKeys.schema(contract)), Optional.of(schema));
            changes.put(key(StateKeys.schema(contract, version.version())), Optional.of(schema));
        }
        return changes;
    }

    private static Optional<Bytes> stillSignificant(List<ContractSchema> earlier, ContractSchema next) {
        CanonicalWriter versions = new CanonicalWriter(64);
        earlier.stream()
                .filter(schema -> !SchemaUnion.covers(next, schema))
                .forEach(schema -> versions.u32(schema.version()));
        return Optional.of(versions.toBytes()).filter(encoded -> encoded.size() > 0);
    }

    /** The key of the versions before the active one whose schemas are significant. */
    private static HashedKey significant(ContractId contract) {
        return key(Bytes.utf8("S" + contract.name()));
    }

    /** The key of the full page that precedes the page starting with a version. */
    private static HashedKey pageBefore(ContractId contract, int version) {
        return key(new CanonicalWriter(72)
                .u8('H')
                .u32(version)
                .raw(Bytes.utf8(contract.name()))
                .toBytes());
    }

    private static Bytes rows(StateReads state, ContractId contract) {
        return Objects.requireNonNullElse(state.get(key(StateKeys.schemaHistory(contract))), Bytes.EMPTY);
    }

    private static HashedKey key(Bytes key) {
        return HashedKey.of(new StateKey(StateKeys.LEDGER, key));
    }
}
