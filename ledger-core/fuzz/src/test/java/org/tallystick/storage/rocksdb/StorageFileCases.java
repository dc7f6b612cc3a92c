package org.tallystick.storage.rocksdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.zip.CRC32C;
import org.tallystick.codec.MalformedException;
import org.tallystick.fuzz.FuzzCase;
import org.tallystick.fuzz.StoreCases;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.VoteJournal;
import org.tallystick.spi.storage.WriteBatch;

/** The files that the storage module keeps beside those of RocksDB, and its format record. */
public final class StorageFileCases {
    private static final byte[] SALT = {1, 2, 3, 4, 5, 6, 7, 8};

    private final Path directory;
    private final Hash chainId;

    private StorageFileCases(Path directory, Hash chainId) {
        this.directory = directory;
        this.chainId = chainId;
    }

    public static List<FuzzCase> all(Path directory, Hash chainId) throws IOException {
        StorageFileCases cases = new StorageFileCases(directory, chainId);
        Bytes segment = cases.segment();
        Bytes frames = segment.slice(SegmentScan.FIRST_FRAME, 256);
        Bytes payload = frames.slice(Frame.HEADER, frames.toBuffer().getInt());
        Bytes batch = batch();
        return List.of(
                FuzzCase.of("segment header", List.of(segment.slice(0, SegmentHeader.SIZE)), cases::readHeader),
                FuzzCase.of("frames of a segment", List.of(frames), cases::scan),
                FuzzCase.of("payload of a journal frame", List.of(payload), input -> cases.scan(journalFrame(input))),
                FuzzCase.of("commit log", List.of(commitFrame(batch)), cases::replay)
                        .allocating(2),
                FuzzCase.of("batch in the commit log", List.of(batch), input -> cases.replay(commitFrame(input)))
                        .allocating(2),
                cases.durabilityMark(),
                cases.storeMarker(),
                cases.format());
    }

    private Bytes segment() throws IOException {
        try (SegmentedJournal journal =
                SegmentedJournal.open(directory, chainId, SegmentedJournal.Sizes.DEFAULT, () -> {})) {
            journal.append(List.of(new VoteJournal.Entry(1, SALT), new VoteJournal.Entry(2, SALT)));
            journal.append(List.of(new VoteJournal.Entry(3, SALT)));
        }
        return StoreCases.contentOf(
                new SegmentFiles(directory, chainId).list().get(0).file());
    }

    private void readHeader(Bytes input) throws MalformedException {
        byte[] header = input.toArray();
        if (header.length >= SegmentHeader.SIZE) {
            ByteBuffer.wrap(header).putInt(12, crc(input.slice(0, 12), input.slice(16, SegmentHeader.SIZE - 16)));
        }
        rejectIfRefused(() -> SegmentHeader.decode(header, directory));
    }

    private void scan(Bytes frames) throws MalformedException {
        byte[] file = new byte[SegmentScan.FIRST_FRAME + frames.size()];
        frames.copyTo(file, SegmentScan.FIRST_FRAME);
        StoreCases.rejectIfCorrupt(() -> SegmentScan.of(file, new SegmentHeader(0, 0, chainId), directory));
    }

    private static Bytes journalFrame(Bytes payload) {
        byte[] frame = new byte[Frame.size(payload.size())];
        Arrays.fill(frame, Frame.PADDING);
        ByteBuffer.wrap(frame)
                .putInt(payload.size())
                .putInt(crc(payload))
                .putInt(Frame.headerCrc(0, SegmentScan.FIRST_FRAME, payload.size(), crc(payload)))
                .putInt(Frame.MARKER)
                .put(payload.toArray());
        return Bytes.wrap(frame);
    }

    private static Bytes batch() {
        WriteBatch batch =
                new WriteBatch().put(ColumnFamily.META, SALT, new byte[200]).delete(ColumnFamily.STATE, SALT);
        return Bytes.wrap(SerializedBatch.of(batch, ColumnFamily::ordinal));
    }

    private static Bytes commitFrame(Bytes batch) {
        return Bytes.wrap(ByteBuffer.allocate(CommitLog.FRAME_HEADER + batch.size())
                .put(SALT)
                .putInt(batch.size())
                .putInt(crc(Bytes.wrap(SALT), batch))
                .put(batch.toArray())
                .array());
    }

    private void replay(Bytes log) throws IOException, MalformedException {
        Files.write(directory.resolve(CommitLog.FILE), log.toArray());
        CommitBuffer buffer = new CommitBuffer(ColumnFamily.values().length);
        OptionalInt lost = CommitLog.replay(directory, SALT, log.size(), buffer::addIfWellFormed);
        buffer.coalesce();
        FuzzCase.rejectUnless(lost.isEmpty(), lost);
    }

    private FuzzCase durabilityMark() throws IOException {
        DurabilityMark.reset(directory);
        Path file = directory.resolve(DurabilityMark.FILE);
        return FuzzCase.of("durability mark", List.of(StoreCases.contentOf(file)), input -> {
            Files.write(file, StoreCases.withCrc(input));
            FuzzCase.rejectUnless(
                    DurabilityMark.read(directory)
                            .map(mark -> mark.logEnd(SALT))
                            .isPresent(),
                    "invalid");
        });
    }

    private FuzzCase storeMarker() throws IOException {
        StoreMarker marker = new StoreMarker(directory.resolve("marker"), Set.of());
        marker.record(directory);
        return FuzzCase.of("store marker", List.of(StoreCases.contentOf(marker.file())), input -> {
            Files.write(marker.file(), input.toArray());
            try {
                marker.requireLatestOrDeclared(directory);
            } catch (StorageException e) {
                FuzzCase.rejectUnless(e.kind() != StorageException.Kind.LOST, e);
                throw e;
            }
        });
    }

    private FuzzCase format() {
        Format expected = new Format(Format.LAYOUT, 1, chainId);
        return FuzzCase.of(
                "format record",
                List.of(Bytes.wrap(expected.encode())),
                input -> rejectIfRefused(
                        () -> Format.decode(input.toArray(), directory).requireSame(expected, directory)));
    }

    /** A record that names another version or chain is refused as such. */
    private static void rejectIfRefused(Runnable read) throws MalformedException {
        try {
            StoreCases.rejectIfCorrupt(read);
        } catch (StorageException e) {
            FuzzCase.rejectUnless(
                    e.kind() != StorageException.Kind.WRONG_SCHEMA && e.kind() != StorageException.Kind.WRONG_CHAIN, e);
            throw e;
        }
    }

    private static int crc(Bytes... parts) {
        CRC32C crc = new CRC32C();
        Arrays.stream(parts).forEach(part -> crc.update(part.toArray()));
        return (int) crc.getValue();
    }
}
