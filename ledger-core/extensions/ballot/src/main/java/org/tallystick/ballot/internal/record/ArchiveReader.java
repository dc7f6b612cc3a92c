package org.tallystick.ballot.internal.record;

import static org.tallystick.ballot.internal.record.RecordRejected.require;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.files.InputFiles;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Streams the files of a Belenios archive, verifying each against the hash in its name. Not thread-safe. */
public final class ArchiveReader implements AutoCloseable {
    /** The maximum file size: enough for the longest credential list. */
    static final int MAX_FILE_BYTES = 40 << 20;

    private final Path file;
    private final InputStream in;
    private final Map<Hash, Long> dataOffsets = new HashMap<>();
    private long offset;

    private record Member(TarHeader header, Bytes content) {}

    /** Opens a file, which may be a pipe as long as nothing is {@linkplain #readAgain read again}. */
    public ArchiveReader(Path file) throws IOException {
        this.file = file;
        this.in = InputFiles.openFileOrPipe(file);
    }

    /** The next file after the archive's header; empty at the end. */
    public Optional<ArchiveEntry> next() throws IOException, RecordRejected {
        if (offset == 0) {
            checkHeader(nextMember());
        }
        long start = offset;
        Optional<Member> member = nextMember();
        if (member.isEmpty()) {
            return Optional.empty();
        }
        String name = member.get().header().name();
        ArchiveEntry entry =
                new ArchiveEntry(name.endsWith(".event.json"), member.get().content());
        require(name.equals(entry.name()), PollFault.ARCHIVE, "the file " + name + " is not named after its hash");
        if (!entry.isEvent()) {
            dataOffsets.put(Sha256.hash(entry.content()), start);
        }
        return Optional.of(entry);
    }

    /** Re-reads a data file previously returned by {@link #next}, so that callers need not hold ballots in memory. */
    public Bytes readAgain(Hash hash) throws IOException, RecordRejected {
        if (!Files.isRegularFile(file)) {
            throw new IOException("a record with second votes is read twice, so it must be a regular file");
        }
        try (InputStream again = Files.newInputStream(file)) {
            long start = dataOffsets.get(hash);
            again.skipNBytes(start);
            return read(again, start)
                    .map(Member::content)
                    .filter(content -> Sha256.hash(content).equals(hash))
                    .orElseThrow(() -> new IOException("the file has changed while it was read"));
        }
    }

    private static void checkHeader(Optional<Member> first) throws RecordRejected {
        require(
                first.isPresent() && first.get().header().name().equals(ArchiveWriter.HEADER_NAME),
                PollFault.ARCHIVE,
                "not a Belenios archive: it does not start with the file BELENIOS");
        RecordMessages.checkHeader(first.get().content());
    }

    private Optional<Member> nextMember() throws IOException, RecordRejected {
        Optional<Member> member = read(in, offset);
        if (member.isPresent()) {
            TarHeader header = member.get().header();
            offset += TarHeader.BLOCK + header.size() + header.padding();
        }
        return member;
    }

    private static Optional<Member> read(InputStream in, long offset) throws IOException, RecordRejected {
        byte[] block = in.readNBytes(TarHeader.BLOCK);
        if (block.length == 0) {
            return Optional.empty();
        }
        Optional<TarHeader> parsed = block.length == TarHeader.BLOCK ? TarHeader.read(block) : Optional.empty();
        require(
                parsed.isPresent(),
                PollFault.ARCHIVE,
                "byte " + offset + " is not the start of a Belenios archive header");
        TarHeader header = parsed.get();
        require(
                header.size() <= MAX_FILE_BYTES,
                PollFault.TOO_LARGE,
                "the file " + header.name() + " has more than 40 MiB");
        byte[] content = in.readNBytes((int) header.size());
        require(
                content.length == header.size()
                        && Arrays.equals(in.readNBytes(header.padding()), new byte[header.padding()]),
                PollFault.ARCHIVE,
                "the file " + header.name() + " is truncated, or is not padded with zeros");
        return Optional.of(new Member(header, Bytes.wrap(content)));
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
