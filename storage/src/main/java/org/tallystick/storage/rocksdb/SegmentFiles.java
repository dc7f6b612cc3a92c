package org.tallystick.storage.rocksdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.support.AtomicFiles;

/** Lists, creates and deletes the segment files of a journal, durably. */
final class SegmentFiles {
    private static final String SUFFIX = ".votes";
    private static final String TEMP_FILE = "new.tmp";
    private static final int BLOCK = 64 << 10;

    private final Path directory;
    private final Hash chainId;

    SegmentFiles(Path directory, Hash chainId) {
        this.directory = directory;
        this.chainId = chainId;
    }

    Path directory() {
        return directory;
    }

    /** Deletes a segment whose creation was interrupted. */
    void deleteUnfinished() throws IOException {
        Files.deleteIfExists(directory.resolve(TEMP_FILE));
    }

    /** Lists the segments in order, reading and validating only their headers. */
    List<Segment> list() throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.list(directory)) {
            files = all.filter(file -> String.valueOf(file.getFileName()).matches("[0-9a-f]{16}\\" + SUFFIX))
                    .sorted()
                    .toList();
        }
        List<Segment> segments = new ArrayList<>();
        for (Path file : files) {
            SegmentHeader header = SegmentHeader.decode(firstBytes(file), file);
            if (!header.chainId().equals(chainId)) {
                throw new StorageException(
                        StorageException.Kind.WRONG_CHAIN,
                        file + " holds votes on chain " + header.chainId() + ", not " + chainId);
            }
            if (!file.equals(path(header.sequence()))) {
                throw new StorageException(
                        StorageException.Kind.CORRUPT,
                        file + " is surplus or misnamed: it holds the vote journal's segment "
                                + nameOf(header.sequence()) + ". Move it out of that directory if it is a copy");
            }
            if (!segments.isEmpty()) {
                requireNoneBetween(segments.get(segments.size() - 1).header().sequence(), header.sequence());
            }
            segments.add(new Segment(file, header));
        }
        return segments;
    }

    private void requireNoneBetween(long previous, long next) {
        if (next != previous + 1) {
            String names = nameOf(previous + 1) + (next == previous + 2 ? "" : " to " + nameOf(next - 1));
            throw new StorageException(
                    StorageException.Kind.CORRUPT,
                    "segments of the vote journal are missing from " + directory + ": " + names);
        }
    }

    private String nameOf(long sequence) {
        return String.valueOf(path(sequence).getFileName());
    }

    private static byte[] firstBytes(Path file) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(SegmentHeader.SIZE);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            int count = 0;
            while (bytes.hasRemaining() && count >= 0) {
                count = channel.read(bytes);
            }
        }
        return java.util.Arrays.copyOf(bytes.array(), bytes.position());
    }

    /** All bytes of a segment. */
    byte[] read(Segment segment, long maxBytes) throws IOException {
        long size = Files.size(segment.file());
        if (size > maxBytes) {
            throw new StorageException(
                    StorageException.Kind.CORRUPT,
                    segment.file() + " has " + size + " bytes, and a segment has at most " + maxBytes);
        }
        return Files.readAllBytes(segment.file());
    }

    /**
     * Creates a zero-filled segment with a header. It is renamed into place only once durable, so every named segment has a
     * header. Idempotent.
     */
    Segment create(long sequence, long framesBefore, int size) throws IOException {
        SegmentHeader header = new SegmentHeader(sequence, framesBefore, chainId);
        Path unfinished = directory.resolve(TEMP_FILE);
        ByteBuffer contents = ByteBuffer.allocate(SegmentScan.FIRST_FRAME);
        contents.put(header.encode()).rewind();
        try (FileChannel channel = FileChannel.open(
                unfinished,
                StandardOpenOption.WRITE,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING)) {
            for (int left = size; left > 0; ) {
                contents.limit(Math.min(contents.capacity(), left));
                left -= channel.write(contents);
                if (!contents.hasRemaining()) {
                    contents = ByteBuffer.allocate(BLOCK);
                }
            }
            channel.force(true);
        }
        AtomicFiles.rename(unfinished, path(sequence));
        return new Segment(path(sequence), header);
    }

    /** Deletes a segment durably. */
    void delete(Segment segment) throws IOException {
        Files.deleteIfExists(segment.file());
        AtomicFiles.syncDirectory(directory);
    }

    private Path path(long sequence) {
        return directory.resolve(HexFormat.of().toHexDigits(sequence) + SUFFIX);
    }
}
