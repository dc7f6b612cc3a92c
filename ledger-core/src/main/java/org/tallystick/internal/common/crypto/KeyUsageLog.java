package org.tallystick.internal.common.crypto;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import org.tallystick.internal.common.files.InputFiles;
import org.tallystick.model.Hash;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.GitIgnore;
import org.tallystick.support.ThrottledLogger;

/**
 * Lists the ledgers that a node's key file has been used for since its creation, in the file {@code KEY_FILE.ledgers}. It shows
 * that the keys have never signed on a ledger that it does not list.
 *
 * <p>A backup of the log would be out of date. So its first line identifies the two files by attributes that a copy does not
 * preserve, and a log that does not match them shows nothing. Thread-safe; methods block on disk I/O.
 *
 * @param keyFile the node's key file
 */
public record KeyUsageLog(Path keyFile) {
    private static final ThrottledLogger LOG = ThrottledLogger.of(KeyUsageLog.class);

    /** Creates the log for keys that have just been generated. A failure is only logged, since the log is optional. */
    public void create() {
        try {
            AtomicFiles.replaceOwnerOnly(file(), out -> {});
            AtomicFiles.appendLine(file(), header());
            GitIgnore.ifInRepository(file());
        } catch (IOException e) {
            LOG.warn(
                    "cannot create {}, so the first start of a ledger needs one more validator: {}",
                    file(),
                    e.toString());
        }
    }

    /**
     * Records durably that the keys are used for a ledger.
     *
     * @return whether this is certain to be their first use for it; false if the log is missing, copied or read-only
     */
    public boolean recordUse(Hash chainId) {
        try {
            String content = InputFiles.readText(file(), StandardCharsets.ISO_8859_1);
            if (!content.startsWith(header() + "\n") || content.contains(chainId.toHex())) {
                return false;
            }
            AtomicFiles.appendLine(file(), chainId.toHex());
            return true;
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            LOG.debug("cannot update {}", file(), e);
            return false;
        }
    }

    private Path file() {
        return keyFile.resolveSibling(keyFile.getFileName() + ".ledgers");
    }

    /** No program can set a file's change time. Without Unix attributes, the creation time distinguishes a copy. */
    private String header() throws IOException {
        if (!keyFile.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            return Files.readAttributes(keyFile, BasicFileAttributes.class).creationTime() + " "
                    + Files.readAttributes(file(), BasicFileAttributes.class).creationTime();
        }
        Map<String, Object> attributes = Files.readAttributes(keyFile, "unix:ino,ctime");
        return attributes.get("ino") + " " + attributes.get("ctime") + " " + Files.getAttribute(file(), "unix:ino");
    }
}
