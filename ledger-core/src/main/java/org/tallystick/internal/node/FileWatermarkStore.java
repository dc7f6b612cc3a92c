package org.tallystick.internal.node;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.SigningPosition;
import org.tallystick.spi.storage.SigningWatermark;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.WatermarkStore;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.GitIgnore;
import org.tallystick.support.OwnerOnlyFile;

/**
 * Stores each chain's watermark in a file named by the chain id. A file is created atomically, and then overwritten in place
 * without a sync. It is smaller than a disk sector, so a write is not torn. No file stays open, so one that is deleted or
 * replaced while the node runs is written again with the next vote.
 */
public final class FileWatermarkStore implements WatermarkStore {
    private static final byte TAG = 1;
    private static final byte TAG_UNUSED = 2;
    private static final int POSITION_BYTES = 2 * Long.BYTES + Integer.BYTES;
    private static final int HEADER_BYTES = 1 + Hash.SIZE;
    private static final int FILE_BYTES = HEADER_BYTES + 2 * POSITION_BYTES + Long.BYTES + Integer.BYTES;

    private record ChainFile(Hash chainId, Path file) {}

    private final Path directory;
    private volatile ChainFile lastUsed;

    /** @param directory created at the first write */
    public FileWatermarkStore(Path directory) {
        this.directory = directory;
    }

    public Path directory() {
        return directory;
    }

    private Path fileOf(Hash chainId) {
        ChainFile last = lastUsed;
        if (last == null || !last.chainId().equals(chainId)) {
            last = new ChainFile(chainId, directory.resolve(chainId.toHex()));
            lastUsed = last;
        }
        return last.file();
    }

    @Override
    public Optional<SigningWatermark> read(Hash chainId) {
        Path file = fileOf(chainId);
        try {
            return Optional.of(OwnerOnlyFile.read(file, FILE_BYTES)
                    .flatMap(content -> decode(chainId, content))
                    .orElseThrow(() -> new StorageException(
                            StorageException.Kind.IO,
                            "the signing watermark " + file + " is corrupt. Make sure that the store is the one"
                                    + " that this node last used, and then delete that file")));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw failure("read", e);
        }
    }

    @Override
    public void write(Hash chainId, SigningWatermark watermark) {
        Path file = fileOf(chainId);
        byte[] content = encode(chainId, watermark);
        try {
            // Unlike a channel, a stream stays open when its thread is interrupted.
            try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.WRITE)) {
                out.write(content);
            } catch (NoSuchFileException e) {
                if (!Files.isDirectory(directory)) {
                    AtomicFiles.createOwnerOnlyDirectory(directory);
                    GitIgnore.ifInRepository(directory);
                }
                AtomicFiles.createOwnerOnly(
                        file, directory.resolve(chainId.toHex() + ".tmp"), out -> out.write(content));
            }
        } catch (IOException e) {
            throw failure("write", e);
        }
    }

    private StorageException failure(String action, IOException cause) {
        return new StorageException(
                StorageException.Kind.IO,
                "cannot " + action + " the signing watermark in " + directory + " (" + cause
                        + "). It needs a writable directory outside the store: see the setting watermarks (in Java:"
                        + " LedgerBuilder.watermarks)",
                cause);
    }

    private static byte[] encode(Hash chainId, SigningWatermark watermark) {
        ByteBuffer out = ByteBuffer.allocate(FILE_BYTES)
                .put(watermark.isUnused() ? TAG_UNUSED : TAG)
                .put(chainId.toBytes().toArray());
        for (SigningPosition position : List.of(watermark.signed(), watermark.declaredLost())) {
            out.putLong(position.epoch()).putLong(position.view()).putInt(position.step());
        }
        out.putLong(watermark.declarations());
        CRC32C checksum = new CRC32C();
        checksum.update(out.array(), 0, out.position());
        return out.putInt((int) checksum.getValue()).array();
    }

    /** Encoding the result again checks the tag, the chain and the checksum. */
    private static Optional<SigningWatermark> decode(Hash chainId, byte[] content) {
        if (content.length != FILE_BYTES) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(content).position(HEADER_BYTES);
        try {
            return Optional.of(new SigningWatermark(
                            readPosition(in), readPosition(in), in.getLong(), content[0] == TAG_UNUSED))
                    .filter(watermark -> Arrays.equals(encode(chainId, watermark), content));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // a negative number
        }
    }

    private static SigningPosition readPosition(ByteBuffer in) {
        return new SigningPosition(in.getLong(), in.getLong(), in.getInt());
    }
}
