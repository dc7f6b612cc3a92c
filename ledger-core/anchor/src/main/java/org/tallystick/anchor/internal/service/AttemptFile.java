package org.tallystick.anchor.internal.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.crypto.OwnerOnlyFile;
import org.tallystick.internal.files.DurableFile;
import org.tallystick.model.Bytes;

/** The attempt of one witness on the disk. For one thread. */
final class AttemptFile {
    private final Path file;
    private final Path draft;
    private final Path quarantined;
    private Optional<StampAttempt> known = Optional.empty();

    AttemptFile(Path directory, String witness) {
        file = directory.resolve(witness + ".attempt");
        draft = directory.resolve(witness + ".draft");
        quarantined = directory.resolve(witness + ".quarantined");
    }

    /** The attempt, if there is one. A damaged file goes into quarantine. */
    Optional<StampAttempt> read() throws IOException {
        if (known.isEmpty() && Files.exists(file)) {
            Bytes content = OwnerOnlyFile.read(file, StampAttempt.MAX_BYTES)
                    .map(Bytes::wrap)
                    .orElse(Bytes.EMPTY);
            try {
                known = Optional.of(StampAttempt.read(content));
            } catch (MalformedException damaged) {
                quarantine();
            }
        }
        return known;
    }

    /** Replaces the attempt; it is on the disk when this returns. */
    void write(StampAttempt attempt) throws IOException {
        try {
            OwnerOnlyFile.directory(file.getParent());
            DurableFile.replace(file, draft, out -> out.write(attempt.toBytes().toArray()));
        } catch (IOException e) {
            throw new IOException(file + " cannot be written (" + e + ")", e);
        }
        known = Optional.of(attempt);
    }

    /** Forgets the attempt. If a crash brings it back, the ledger says that it is done. */
    void delete() throws IOException {
        Files.deleteIfExists(file);
        known = Optional.empty();
    }

    /** Forgets the attempt, but keeps its file for the operator, in the place of an earlier such file. */
    void quarantine() throws IOException {
        if (Files.exists(file)) {
            Files.move(file, quarantined, StandardCopyOption.ATOMIC_MOVE);
        }
        known = Optional.empty();
    }

    /** The file in quarantine, until the operator takes it away. */
    Optional<Path> quarantined() {
        return Optional.of(quarantined).filter(Files::exists);
    }
}
