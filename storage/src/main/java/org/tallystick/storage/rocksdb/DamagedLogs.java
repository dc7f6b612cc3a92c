package org.tallystick.storage.rocksdb;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import org.tallystick.crypto.Sha256;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.ThrottledLogger;

/**
 * The directory {@code logs.damaged}. Recovery deletes a corrupt log together with the intact commits behind the corruption, so
 * those files are first copied here, into one folder for each loss. Only the operator deletes them.
 */
record DamagedLogs(Path directory) {
    private static final ThrottledLogger LOG = ThrottledLogger.of(DamagedLogs.class);

    static DamagedLogs in(Path store) {
        return new DamagedLogs(store.resolve("logs.damaged"));
    }

    /** Copies the files durably. The folder is named by their content, so a repeated attempt to open the store adds none. */
    void keep(List<Path> files, List<String> losses) throws IOException {
        AtomicFiles.createDirectories(directory);
        AtomicFiles.restrictToOwner(directory);
        Path folder = AtomicFiles.createDirectories(directory.resolve(nameOf(files)));
        Path temporary = folder.resolve("copy.tmp");
        for (Path file : files) {
            Path copy = folder.resolve(file.toFile().getName());
            if (Files.notExists(copy)) {
                AtomicFiles.replace(copy, temporary, out -> Files.copy(file, out));
            }
        }
        AtomicFiles.replaceText(folder.resolve("finding.txt"), String.join("\n", losses) + "\n");
        LOG.error("{}. The files are kept in {}; the lost blocks must be recovered", losses, folder);
    }

    private static String nameOf(List<Path> files) throws IOException {
        MessageDigest digest = Sha256.digest();
        try (OutputStream out = new DigestOutputStream(OutputStream.nullOutputStream(), digest)) {
            for (Path file : files) {
                Files.copy(file, out);
            }
        }
        return HexFormat.of().formatHex(digest.digest(), 0, 8);
    }

    boolean exists() {
        return Files.exists(directory);
    }

    String warning() {
        return "A corrupt log may have lost this node's latest blocks. It recovers them from its peers or its vote journal. Check"
                + " the disk, and compare the height with the last one that you know. The log is kept in " + directory
                + "; once those blocks are back, move that directory away to end this warning.";
    }
}
