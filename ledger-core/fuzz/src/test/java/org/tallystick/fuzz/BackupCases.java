package org.tallystick.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.SigningDomain;
import org.tallystick.internal.node.chain.Backup;
import org.tallystick.internal.node.chain.BackupVerifier;
import org.tallystick.internal.node.chain.ChainView;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.SignatureScheme;
import org.tallystick.proof.Checkpoint;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.store.InMemoryStorage;

/** A backup that somebody else has written or modified. The documented rejection is a {@link LedgerException}. */
final class BackupCases {
    private static final PrivateKey NODE_KEY = SimCrypto.nodeKey(0);
    private static final int SIGNATURE_BYTES = SignatureScheme.ED25519.signatureSize();

    private final SampleLedger sample = new SampleLedger();
    private final FinalChain source = sample.chain();
    private final BackupVerifier verifier = new BackupVerifier(
            sample.genesis(), SampleLedger.ENGINE, new MockVerifier(), Checkpoint.of(sample.genesis()), Set.of());

    private BackupCases() {}

    static List<FuzzCase> all() throws IOException {
        BackupCases cases = new BackupCases();
        Bytes file = backupOf(cases.source);
        return List.of(
                FuzzCase.of("backup", List.of(file), input -> cases.restore(input))
                        .allocating(16),
                FuzzCase.of("record in a backup", cases.records(), input -> cases.restore(withRecord(file, input)))
                        .allocating(16));
    }

    private static Bytes backupOf(FinalChain chain) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (ChainView view = chain.view()) {
            Backup.write(view, FinalChain.SCHEMA_VERSION, NODE_KEY, file, () -> false);
        }
        return Bytes.wrap(file.toByteArray());
    }

    /** Returns all metadata, and the first record of each other column. */
    private List<Bytes> records() {
        List<Bytes> seeds = new ArrayList<>();
        for (ColumnFamily column : ColumnFamily.values()) {
            source.reader().store().scan(column, new byte[0], null, (key, value) -> {
                Bytes record = new CanonicalWriter(0)
                        .raw(Bytes.wrap(key))
                        .raw(Bytes.wrap(value))
                        .toBytes();
                seeds.add(FuzzCase.withChoices(record, column.ordinal(), key.length));
                return column == ColumnFamily.META;
            });
        }
        return seeds;
    }

    /** Appends a record, which replaces one with the same key. The lengths are computed, so the record is always read. */
    private static Bytes withRecord(Bytes file, Bytes input) throws MalformedException {
        CanonicalReader in = CanonicalReader.of(input);
        ColumnFamily column = FuzzCase.choose(in, List.of(ColumnFamily.values()));
        Bytes key = in.raw("key", in.u8("length of the key"));
        int end = file.size() - (1 + SignatureScheme.ED25519.keySize() + SIGNATURE_BYTES + Hash.SIZE);
        return new CanonicalWriter(file.size() + input.size())
                .raw(file.view(0, end))
                .u8(1)
                .text(column.name())
                .bytes16(key)
                .bytes32(FuzzCase.rest(in))
                .raw(file.view(end, file.size() - end))
                .toBytes();
    }

    /** Signs a file again, and recomputes its checksum. */
    private Bytes sealed(Bytes file) {
        int signatureAt = file.size() - Hash.SIZE - SIGNATURE_BYTES;
        int keyAt = signatureAt - SignatureScheme.ED25519.keySize();
        if (keyAt < 0) {
            return file;
        }
        byte[] message = SigningDomain.BACKUP.message(
                verifier.checkpoint().chainId(),
                Sha256.hash(file.view(0, keyAt)).toArray());
        return FuzzCase.withChecksum(new CanonicalWriter(file.size())
                .raw(file.view(0, signatureAt))
                .raw(NODE_KEY.sign(message))
                .hash(Hash.ZERO)
                .toBytes());
    }

    /** An accepted backup must open, as the true chain. */
    private void restore(Bytes file) throws IOException, MalformedException {
        InMemoryStorage storage = new InMemoryStorage();
        long height;
        try {
            height = Backup.restore(
                    new ByteArrayInputStream(sealed(file).toArray()), storage, verifier, FinalChain.SCHEMA_VERSION);
        } catch (LedgerException e) {
            throw new MalformedException(e.getMessage(), e);
        }
        try (LedgerStore store = sample.open(storage)) {
            FinalChain chain = FinalChain.open(store, sample.genesis());
            assertThat(source.reader().hash(height)).contains(chain.head().hash());
        }
    }
}
