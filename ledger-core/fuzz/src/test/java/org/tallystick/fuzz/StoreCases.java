package org.tallystick.fuzz;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.tallystick.api.TrustFile;
import org.tallystick.attachments.internal.VolumeCases;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.node.ConsentCases;
import org.tallystick.internal.node.FileWatermarkStore;
import org.tallystick.internal.node.chain.RecordCases;
import org.tallystick.internal.node.engine.ForkReportCases;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.node.internal.tenant.TenantCases;
import org.tallystick.proof.Checkpoint;
import org.tallystick.spi.storage.SigningPosition;
import org.tallystick.spi.storage.SigningWatermark;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.storage.attachments.FileKeyVault;
import org.tallystick.storage.rocksdb.StorageFileCases;
import org.tallystick.support.AtomicFiles;

/** What a node reads from its own database and files. Checksums are recomputed, so that an input reaches the decoder. */
public final class StoreCases {
    private StoreCases() {}

    static List<FuzzCase> all() throws IOException, MalformedException {
        Path directory = Path.of("target", "fuzzed-files").toAbsolutePath();
        AtomicFiles.deleteTree(directory);
        Files.createDirectories(directory);
        SampleLedger sample = new SampleLedger();
        Hash chainId = GenesisCodec.chainId(sample.genesis());
        List<FuzzCase> cases = new ArrayList<>(RecordCases.all(sample));
        cases.add(ConsentCases.activeVersion(sample));
        cases.add(ForkReportCases.report(sample));
        cases.addAll(StorageFileCases.all(directory, chainId));
        cases.addAll(JournalCases.all());
        cases.addAll(VolumeCases.all());
        cases.add(watermark(directory, chainId));
        cases.add(trustFile(directory, sample));
        cases.add(keyVault(directory));
        cases.add(TenantCases.record(chainId));
        return cases;
    }

    /** Reports the store's corruption error, thrown or logged, as the documented rejection. */
    public static void rejectIfCorrupt(Runnable read) throws MalformedException {
        Optional<Throwable> corruption = corruptionIn(read);
        FuzzCase.rejectUnless(corruption.isEmpty(), corruption);
    }

    /** Runs a read, and returns the corruption error that it has thrown or logged. Any other exception is a finding. */
    public static Optional<Throwable> corruptionIn(Runnable read) {
        Optional<Throwable> thrown = Optional.empty();
        try {
            read.run();
        } catch (StorageException e) {
            e.requireCorrupt();
            thrown = Optional.of(e);
        }
        Optional<Throwable> logged = LoggedFailures.take();
        if (logged.isPresent()
                && !(logged.get() instanceof MalformedException)
                && !StorageException.isCorrupt(logged.get())) {
            throw new AssertionError("an exception is logged", logged.get());
        }
        return thrown.or(() -> logged);
    }

    public static Bytes contentOf(Path file) throws IOException {
        return Bytes.wrap(Files.readAllBytes(file));
    }

    /** Replaces the CRC-32C at the end of a file by the right one. */
    public static byte[] withCrc(Bytes file) {
        byte[] content = file.toArray();
        int end = content.length - Integer.BYTES;
        if (end >= 0) {
            CRC32C crc = new CRC32C();
            crc.update(content, 0, end);
            ByteBuffer.wrap(content).putInt(end, (int) crc.getValue());
        }
        return content;
    }

    /** The watermark is outside the store, so its damage is an I/O error, which does not quarantine the store. */
    private static FuzzCase watermark(Path directory, Hash chainId) throws IOException {
        FileWatermarkStore store = new FileWatermarkStore(directory.resolve("watermarks"));
        store.write(chainId, SigningWatermark.NONE.raisedTo(new SigningPosition(1, 2, 3)));
        Path file = store.directory().resolve(chainId.toHex());
        return FuzzCase.of("signing watermark", List.of(contentOf(file)), input -> {
            Files.write(file, withCrc(input));
            try {
                store.read(chainId);
            } catch (StorageException e) {
                FuzzCase.rejectUnless(!e.getMessage().contains("is corrupt"), e);
                throw e;
            }
        });
    }

    private static FuzzCase trustFile(Path directory, SampleLedger sample) {
        Path file = directory.resolve(TrustFile.NAME);
        Genesis genesis = sample.genesis();
        Checkpoint checkpoint =
                new Checkpoint(GenesisCodec.chainId(genesis), 1, sample.block(1).hash(), genesis.config());
        Bytes seed = Bytes.utf8(new TrustFile(genesis, checkpoint).toJson());
        return FuzzCase.of("trust file", List.of(seed), input -> {
            Files.write(file, input.toArray());
            try {
                TrustFile.load(file);
            } catch (LedgerException documented) {
                throw new MalformedException(documented.getMessage(), documented);
            }
        });
    }

    private static FuzzCase keyVault(Path directory) throws IOException {
        Path file = directory.resolve("vault");
        FileKeyVault vault = FileKeyVault.at(file, "passphrase".toCharArray());
        vault.replace(SampleLedger.ASSET.toArray());
        return FuzzCase.of("key vault", List.of(contentOf(file)), input -> {
            Files.write(file, input.toArray());
            try {
                vault.root();
            } catch (IOException documented) {
                throw new MalformedException(documented.getMessage(), documented);
            }
        });
    }
}
