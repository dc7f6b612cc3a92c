package org.tallystick.internal.common.codec;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.tallystick.model.LedgerException;
import org.tallystick.support.AtomicFiles;

/** Writes a new file that only its owner can read. It appears once it is complete and durable. */
public final class NewFile {
    private NewFile() {}

    /**
     * Writes the file. Blocks.
     *
     * @throws LedgerException if the file exists, or cannot be written
     */
    public static void write(Path file, AtomicFiles.Content content) {
        try {
            if (Files.exists(file)) {
                throw new FileAlreadyExistsException(file.toString());
            }
            AtomicFiles.createOwnerOnly(file, file.resolveSibling("." + file.getFileName() + ".draft"), content);
        } catch (FileAlreadyExistsException e) {
            throw new LedgerException(file + " exists already; name a new file", e);
        } catch (IOException | UncheckedIOException e) {
            throw new LedgerException(file + " cannot be written: " + e, e);
        }
    }
}
