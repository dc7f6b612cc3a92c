package org.tallystick.ballot.internal.trustee;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.ballot.internal.secret.TrusteeSeed;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.SecretAccess;
import org.tallystick.model.Bytes;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.GitIgnore;
import org.tallystick.support.OwnerOnlyFile;
import org.tallystick.support.internal.Interrupts;

/**
 * Stores one poll's seed and its usage metadata (notes) in owner-only files. A seed without notes counts as lost, since it may
 * already have been used to decrypt. Changes are durable on return. Not thread-safe.
 */
final class SeedFiles {
    private static final Pattern NAME = Pattern.compile("([A-Za-z0-9]+)\\.(seed|notes|draft)");

    private final Path directory;
    private final String poll;
    private final Path seed;
    private final Path notes;
    private final Path tempFile;

    /** A seed and its permitted uses. */
    record StoredSeed(TrusteeSeed seed, SeedNotes notes) {}

    SeedFiles(Path directory, String poll) {
        AuditFailure.require(NAME.matcher(poll + ".seed").matches(), "the id of a poll is malformed");
        this.directory = directory;
        this.poll = poll;
        seed = directory.resolve(poll + ".seed");
        notes = directory.resolve(poll + ".notes");
        tempFile = directory.resolve(poll + ".draft");
    }

    /** Lists the polls that have files in the directory. */
    static List<String> pollsIn(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> NAME.matcher(file.getFileName().toString()))
                    .filter(Matcher::matches)
                    .map(name -> name.group(1))
                    .distinct()
                    .toList();
        }
    }

    /** Whether a file has exactly this poll's id. Many file systems are case-insensitive. */
    boolean exist() throws IOException {
        return pollsIn(directory).contains(poll);
    }

    /** Empty if a file is missing or corrupt. Throws on an I/O error, which may be transient. */
    Optional<StoredSeed> read() throws IOException {
        if (Files.notExists(seed) || Files.notExists(notes)) {
            return Optional.empty();
        }
        try {
            SeedNotes noted = SeedNotes.read(content(notes, SeedNotes.MAX_BYTES));
            return TrusteeSeed.parse(content(seed, TrusteeSeed.LENGTH).toUtf8())
                    .map(found -> new StoredSeed(found, noted));
        } catch (MalformedException corrupt) {
            return Optional.empty();
        }
    }

    /** Erases any existing files, and generates a new seed. */
    StoredSeed create(SeedNotes use) throws IOException {
        erase();
        AuditFailure.require(
                pollsIn(directory).stream().noneMatch(poll::equalsIgnoreCase),
                "the id differs only in case from that of a poll whose seed it stores");
        AtomicFiles.createOwnerOnlyDirectory(directory);
        GitIgnore.ifInRepository(directory);
        write(use);
        TrusteeSeed made = TrusteeSeed.random();
        AtomicFiles.createOwnerOnly(
                seed,
                tempFile,
                out -> out.write(Bytes.utf8(made.text(SecretAccess.granted())).toArray()));
        return new StoredSeed(made, use);
    }

    void write(SeedNotes use) throws IOException {
        Files.deleteIfExists(tempFile); // after a crash it may be a hard link to the seed
        AtomicFiles.replace(notes, tempFile, out -> out.write(use.toBytes().toArray()));
    }

    /** Overwrites the seed and deletes all files. The seed is deleted first, so it is never paired with a later seed's notes. */
    void erase() throws IOException {
        if (!exist()) {
            return;
        }
        for (Path file : List.of(seed, tempFile)) {
            if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                Interrupts.shield(() -> overwrite(file));
            }
            Files.deleteIfExists(file);
        }
        Files.deleteIfExists(notes);
    }

    private static int overwrite(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            int written = channel.write(ByteBuffer.allocate(TrusteeSeed.LENGTH), 0);
            channel.force(true);
            return written;
        }
    }

    private static Bytes content(Path file, int maxBytes) throws IOException {
        return OwnerOnlyFile.read(file, maxBytes).map(Bytes::wrap).orElse(Bytes.EMPTY);
    }
}
