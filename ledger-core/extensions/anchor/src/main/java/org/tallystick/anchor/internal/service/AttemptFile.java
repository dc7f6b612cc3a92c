package org.tallystick.anchor.internal.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.OwnerOnlyFile;

/** Persists the pending attempt of one witness. Not thread-safe. */
final class AttemptFile {
    private final Path file;
    private final Path tempFile;
    private final Path quarantined;
    private Optional<StampAttempt> cached = Optional.empty();

    AttemptFile(Path directory, String witness) {
        file = directory.resolve(witness + ".attempt");
        tempFile = directory.resolve(witness + ".draft");
        quarantined = directory.resolve(witness + ".quarantined");
    }

    /** Returns the attempt, if any. A corrupt file is quarantined. */
    Optional<StampAttempt> read() throws IOException {
        if (cached.isEmpty() && Files.exists(file)) {
            Bytes content = OwnerOnlyFile.read(file, StampAttempt.MAX_BYTES)
                    .map(Bytes::wrap)
                    .orElse(Bytes.EMPTY);
            try {
                cached = Optional.of(StampAttempt.read(content));
            } catch (MalformedException corrupt) {
                quarantine();
            }
        }
        return cached;
    }

    /** Replaces the stored attempt. The write is durable on return. */
    void write(StampAttempt attempt) throws IOException {
        try {
            AtomicFiles.createOwnerOnlyDirectory(file.getParent());
            AtomicFiles.replace(
                    file, tempFile, out -> out.write(attempt.toBytes().toArray()));
        } catch (IOException e) {
            throw new IOException(file + " cannot be written (" + e + ")", e);
        }
        cached = Optional.of(attempt);
    }

    /** Deletes the attempt. If it reappears after a crash, the ledger shows that it is complete. */
    void delete() throws IOException {
        Files.deleteIfExists(file);
        cached = Optional.empty();
    }

    /** Discards the attempt but retains its file for the operator, replacing any earlier quarantined file. */
    void quarantine() throws IOException {
        if (Files.exists(file)) {
            AtomicFiles.rename(file, quarantined);
        }
        cached = Optional.empty();
    }

    /** Returns the quarantined file, until the operator removes it. */
    Optional<Path> quarantined() {
        return Optional.of(quarantined).filter(Files::exists);
    }
}
