package org.tallystick.api;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.codec.GenesisJson;
import org.tallystick.internal.files.InputFiles;
import org.tallystick.model.Genesis;
import org.tallystick.model.LedgerException;
import org.tallystick.support.AtomicFiles;

/** Reads and writes genesis files: JSON in the format of {@code ledger-core/docs/reference/formats.md}. */
public final class GenesisFile {
    private GenesisFile() {}

    /**
     * Reads a genesis file. Blocks on disk I/O.
     *
     * @throws LedgerException if the file is missing, unreadable or invalid; the message names the file and, for invalid
     *     content, the line, column, and actual and expected values
     */
    public static Genesis load(Path file) {
        try (InputStream in = InputFiles.openFileOrPipe(file)) {
            return GenesisJson.parse(in.readNBytes(GenesisJson.MAX_BYTES + 1));
        } catch (NoSuchFileException e) {
            throw new LedgerException(
                    "there is no genesis file " + file + "; get it from the ledger's founding members", e);
        } catch (IOException e) {
            throw new LedgerException("the genesis file " + file + " cannot be read: " + e, e);
        } catch (MalformedException e) {
            throw new LedgerException("the genesis file " + file + " is not valid: " + e.getMessage(), e);
        }
    }

    /**
     * Writes a genesis file atomically and durably. Never overwrites a different genesis. Blocks on disk I/O.
     *
     * @throws LedgerException when the file has another genesis, or cannot be written
     */
    public static void save(Path file, Genesis genesis) {
        byte[] text = GenesisJson.print(genesis).getBytes(StandardCharsets.UTF_8);
        try {
            if (Files.exists(file)) {
                if (Arrays.equals(text, Files.readAllBytes(file))) {
                    return;
                }
                throw exists(file, null);
            }
            Path draft = file.resolveSibling(file.getFileName() + ".draft");
            AtomicFiles.create(file, draft, out -> out.write(text));
        } catch (FileAlreadyExistsException e) {
            throw exists(file, e);
        } catch (IOException e) {
            throw new LedgerException("the genesis file " + file + " cannot be written: " + e, e);
        }
    }

    private static LedgerException exists(Path file, Throwable cause) {
        return new LedgerException(
                "the genesis file " + file + " exists already, and a ledger's genesis never changes; give another path",
                cause);
    }
}
