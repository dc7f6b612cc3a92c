package org.tallystick.storage.rocksdb;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.crypto.AesGcm;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.internal.common.files.InputFiles;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.ThrottledLogger;
import org.tallystick.support.internal.Interrupts;

/**
 * Marker file that detects a lost or stale database. It records that a store exists and how often it has been opened; the
 * store's loss code is derived from its content.
 *
 * <p>The database directory has a copy of the mark, which is written first, so that a crash never looks like a loss. A database
 * without it has just been restored or created.
 */
record StoreMarker(Path file, Set<String> declaredLosses) {
    private static final ThrottledLogger LOG = ThrottledLogger.of(StoreMarker.class);
    static final String DATABASE_MARK_FILE = "openings";

    /** A store's random id and open count. Its text encoding has a fixed length. */
    private record Mark(String id, long openings) {
        private static final Pattern TEXT = Pattern.compile("(\\p{XDigit}{32}) (\\p{XDigit}{16})");

        static Mark random() {
            return new Mark(HexFormat.of().formatHex(AesGcm.random(16)), 0);
        }

        /** Reads a mark; empty if the file is absent or corrupt. */
        static Optional<Mark> read(Path file) throws IOException {
            if (Files.notExists(file)) {
                return Optional.empty();
            }
            return Optional.of(TEXT.matcher(InputFiles.readText(file, StandardCharsets.ISO_8859_1)))
                    .filter(Matcher::matches)
                    .map(text -> new Mark(text.group(1), HexFormat.fromHexDigitsToLong(text.group(2))));
        }

        boolean continues(Mark earlier) {
            return id.equals(earlier.id) && openings >= earlier.openings;
        }

        Mark next() {
            return new Mark(id, openings + 1);
        }

        byte[] toBytes() {
            return (id + " " + HexFormat.of().toHexDigits(openings)).getBytes(StandardCharsets.US_ASCII);
        }

        /** Overwrites the file in place, which preserves its owner and needs no additional disk space. */
        void writeTo(Path file) throws IOException {
            byte[] content = toBytes();
            try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
                out.write(content);
                out.setLength(content.length);
            }
            AtomicFiles.syncContent(file);
        }
    }

    /** Checks, before an empty store is created, that no store existed or that its loss was declared. */
    void requireNoneOrDeclared(Path store) throws IOException {
        if (!Files.notExists(file)) {
            requireDeclared("this node has kept its ledger in " + store + ", but there is none now"
                    + Directories.describeMissingCurrent(store.resolve("db"))
                    + ". Mount its volume, or restore a backup. To begin with an empty store");
        }
    }

    /** Checks, before opening, that the database is not stale. A copy left beneath a mount point lacks later blocks and votes. */
    void requireLatestOrDeclared(Path database) throws IOException {
        if (isSuperseded(database)) {
            requireDeclared("the ledger in " + database.getParent()
                    + " is an older copy, or not the one that this node last used. Mount its volume, or restore a"
                    + " backup. To continue with this one");
        }
    }

    /** Checks that an empty database was created by this node; otherwise it could mask the loss of the real one. */
    void requireOwnOrDeclared(Path emptyDatabase) throws IOException {
        if (!Files.notExists(file) && Files.notExists(emptyDatabase.resolve(DATABASE_MARK_FILE))) {
            requireDeclared("the ledger in " + emptyDatabase.getParent()
                    + " is empty, as after an interrupted restore. Mount its volume, or move it away and restore"
                    + " a backup. To begin with an empty store");
        }
    }

    /**
     * Returns whether a quarantined database has not been replaced yet. An unreadable mark counts as not replaced, since that
     * database is known to be corrupt.
     */
    boolean awaitsReplacement(Path quarantined) {
        try {
            return Files.exists(quarantined) && !isSuperseded(quarantined);
        } catch (IOException e) {
            return true;
        }
    }

    private boolean isSuperseded(Path database) throws IOException {
        Optional<Mark> noted = Mark.read(file);
        Optional<Mark> found = Mark.read(database.resolve(DATABASE_MARK_FILE));
        return noted.isPresent() && found.isPresent() && !found.get().continues(noted.get());
    }

    /** Declaring a loss deletes the file, so the next store has a different code. */
    private void requireDeclared(String finding) throws IOException {
        String code = Sha256.hash(InputFiles.read(file)).toHex().substring(0, 12);
        if (!declaredLosses.contains(code)) {
            throw new StorageException(
                    StorageException.Kind.LOST,
                    finding + ", start it with the setting declare-loss=" + code
                            + " (in Java: RocksDbStorage.withMarker)");
        }
        Files.delete(file);
    }

    /** Records an opening, which makes all existing copies of the database stale. */
    void record(Path database) throws IOException {
        Interrupts.shield(() -> {
            Path ofDatabase = database.resolve(DATABASE_MARK_FILE);
            if (Files.notExists(file)) {
                Mark first = Mark.random();
                first.writeTo(ofDatabase);
                AtomicFiles.createOwnerOnly(file, first.toBytes(), JdkProvider.random());
            } else {
                countOpening(ofDatabase);
            }
            return null;
        });
    }

    /** A full or read-only disk must not prevent the correct store from opening. */
    private void countOpening(Path ofDatabase) {
        try {
            Optional<Mark> noted = Mark.read(file);
            Mark next = Mark.read(ofDatabase)
                    .or(() -> noted)
                    .orElseGet(Mark::random)
                    .next();
            next.writeTo(ofDatabase);
            next.writeTo(file);
        } catch (IOException e) {
            LOG.warn("cannot update {}, so an older copy of the ledger may go unnoticed: {}", file, e.toString());
        }
    }
}
