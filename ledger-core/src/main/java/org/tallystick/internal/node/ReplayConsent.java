package org.tallystick.internal.node;

import java.util.List;
import java.util.Optional;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.RegistryState;
import org.tallystick.contract.registry.Versions.ActiveVersion;
import org.tallystick.internal.common.codec.ContractCodeCodec;
import org.tallystick.internal.execution.CodeConsent;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.node.chain.Backup;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.WriteBatch;

/**
 * Extends the consent to a contract's active version to its earlier versions, which a node needs to replay old blocks. The active
 * versions are persisted among the operator's consents, which no backup restores. Thread-safe; blocks on disk I/O.
 *
 * @param direct the operator's consent to single versions
 */
record ReplayConsent(CodeConsent direct, LedgerStore store) implements CodeConsent {
    private static final byte[] PREFIX = new CanonicalWriter(32)
            .raw(Backup.CODE_CONSENT)
            .raw(Bytes.utf8("/active/"))
            .toArray();

    /** A released version that is active in some final state. */
    private record Learned(int version, long since, Hash code, List<AccountId> approvers) {
        byte[] encode() {
            CanonicalWriter out =
                    new CanonicalWriter(256).u32(version).u64(since).hash(code).u16(approvers.size());
            approvers.forEach(approver -> out.hash(approver.hash()));
            return out.toArray();
        }

        static Learned read(CanonicalReader in) throws MalformedException {
            return new Learned(
                    in.u32("version", Integer.MAX_VALUE),
                    in.u64("height"),
                    in.hash("code"),
                    in.list(in.u16("number of approvers"), reader -> new AccountId(reader.hash("approver"))));
        }
    }

    @Override
    public boolean covers(String name, int version, Hash code, List<AccountId> approvers) {
        return direct.covers(name, version, code, approvers)
                || learnedAfter(name, version)
                        .filter(active -> direct.covers(name, active.version(), active.code(), active.approvers()))
                        .isPresent();
    }

    @Override
    public void learnActiveVersions(StateReads state) {
        StateReader registry = state.of(RegistryContract.ID);
        for (ActiveVersion active : RegistryState.versions(registry).active()) {
            active.code()
                    .ifPresent(code -> RegistryState.approvers(registry, code)
                            .map(approvers -> new Learned(active.version(), active.since(), code, approvers))
                            .filter(learned -> learnedAfter(active.name(), active.version())
                                    .isEmpty())
                            .ifPresent(learned -> persist(active.name(), learned, registry)));
        }
    }

    private void persist(String name, Learned active, StateReader registry) {
        WriteBatch batch = new WriteBatch().put(ColumnFamily.META, key(Bytes.utf8(name)), active.encode());
        if (!direct.covers(name, active.version(), active.code(), active.approvers())) {
            RegistryState.code(registry, active.code())
                    .ifPresent(code -> batch.put(
                            ColumnFamily.META,
                            codeKey(active.code()),
                            code.encode().toArray()));
        }
        store.commit(batch);
    }

    @Override
    public Optional<ActiveVersion> successorOf(ActiveVersion version) {
        return learnedAfter(version.name(), version.version())
                .map(active -> new ActiveVersion(
                        version.name(), active.version(), Optional.of(active.code()), active.since()));
    }

    @Override
    public Optional<ContractCode> learnedCode(Hash code) {
        return read(codeKey(code), in -> ContractCodeCodec.decode(in.raw("code", in.remaining())))
                .filter(found -> found.hash().equals(code));
    }

    private Optional<Learned> learnedAfter(String name, int version) {
        return read(key(Bytes.utf8(name)), Learned::read).filter(active -> active.version() > version);
    }

    private <T> Optional<T> read(byte[] key, CanonicalReader.Part<T> part) {
        byte[] value = store.get(ColumnFamily.META, key);
        try {
            return value == null
                    ? Optional.empty()
                    : Optional.of(CanonicalReader.whole(Bytes.wrap(value), "active version", part));
        } catch (MalformedException e) {
            throw new StorageException(
                    StorageException.Kind.CORRUPT, "the record of an active version cannot be read", e);
        }
    }

    private static byte[] codeKey(Hash code) {
        return key(Bytes.utf8("/" + code.toHex()));
    }

    private static byte[] key(Bytes name) {
        return new CanonicalWriter(128).raw(Bytes.wrap(PREFIX)).raw(name).toArray();
    }
}
