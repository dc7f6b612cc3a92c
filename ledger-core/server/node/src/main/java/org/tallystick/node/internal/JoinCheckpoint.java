package org.tallystick.node.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.tallystick.api.TrustFile;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.files.InputFiles;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.Checkpoint;
import org.tallystick.support.AtomicFiles;

/**
 * The checkpoint of the trust file that a node has joined with. It is a file in the node's directory until the node has reached
 * it, so it outlasts a restart, and has no effect on a later restore, recovery or pruning. The methods block on disk I/O.
 *
 * @param directory the node's
 */
public record JoinCheckpoint(Path directory) {
    /** The file's name in a node's directory. */
    public static final String FILE = "join.checkpoint";

    /** Returns whether the node has never run, or has yet to reach the checkpoint. */
    public boolean isJoining() {
        return Files.exists(file())
                || (Files.notExists(directory.resolve(StoreNames.DIRECTORY))
                        && Files.notExists(directory.resolve(StoreNames.MARKER)));
    }

    /** Stores the checkpoint of a trust file, if it has one above the genesis and the node is joining. Returns whether it did. */
    public boolean saveIfJoining(TrustFile trust) {
        if (trust.checkpoint().height() == 0 || !isJoining()) {
            return false;
        }
        byte[] encoded = trust.checkpoint().toBytes().toArray();
        try {
            AtomicFiles.replace(file(), directory.resolve(FILE + ".draft"), out -> out.write(encoded));
            return true;
        } catch (IOException e) {
            throw new LedgerException(file() + " cannot be written: " + e, e);
        }
    }

    /** Returns the checkpoint; empty if the node has joined with a genesis, or has reached it. */
    public Optional<Checkpoint> read() {
        try {
            return Files.exists(file())
                    ? Optional.of(Checkpoint.read(Bytes.wrap(InputFiles.read(file()))))
                    : Optional.empty();
        } catch (IOException | MalformedException e) {
            throw new LedgerException(file() + " cannot be read: " + e + "; join again with a member's trust file", e);
        }
    }

    /** Deletes the checkpoint, if there is one. */
    public void delete() {
        try {
            AtomicFiles.deleteTree(file());
        } catch (IOException e) {
            throw new LedgerException(file() + " cannot be deleted: " + e, e);
        }
    }

    private Path file() {
        return directory.resolve(FILE);
    }
}
