package org.tallystick.internal.node.repair;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.tallystick.api.BlockRef;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.crypto.Ed25519Verifier;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.common.files.InputFiles;
import org.tallystick.internal.node.chain.Backup;
import org.tallystick.internal.node.chain.BackupVerifier;
import org.tallystick.internal.node.chain.ChainView;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.lifecycle.NodeLifecycle;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.Checkpoint;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.Storage;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.GitIgnore;

/** Writes and restores backups, one at a time. */
public final class BackupService {
    private final NodeRuntime runtime;
    private final NodeLifecycle lifecycle;
    private final FinalChain chain;
    private final Signer nodeKey;
    private final Runnable repair;
    private final AtomicBoolean busy = new AtomicBoolean();
    private Executor thread; // guarded by this; created lazily

    /** @param repair runs when a backup encounters corruption */
    public BackupService(
            NodeRuntime runtime, NodeLifecycle lifecycle, FinalChain chain, Signer nodeKey, Runnable repair) {
        this.runtime = runtime;
        this.lifecycle = lifecycle;
        this.chain = chain;
        this.nodeKey = nodeKey;
        this.repair = repair;
    }

    /** Writes a backup; see {@code LedgerOperations.backup}. */
    public CompletableFuture<BlockRef> write(Path file) {
        if (busy.getAndSet(true)) {
            return CompletableFuture.failedFuture(new LedgerBusyException("a backup is already in progress"));
        }
        CompletableFuture<BlockRef> future = new CompletableFuture<>();
        thread().execute(() -> {
            BlockRef head = null;
            Throwable error = null;
            try {
                head = writeNow(file);
            } catch (Backup.Cancelled e) {
                error = new LedgerClosedException();
            } catch (IOException e) {
                error = new LedgerException("the backup " + file + " cannot be written: " + e, e);
            } catch (RuntimeException e) {
                error = StorageException.isCorrupt(e) ? onCorruption(file, e) : e;
            }
            busy.set(false);
            if (error == null) {
                future.complete(head);
            } else {
                future.completeExceptionally(error);
            }
        });
        return future;
    }

    /** Returns whether a backup is being written. */
    public boolean isBusy() {
        return busy.get();
    }

    /** A backup reads the entire store, so corruption triggers a full repair. */
    private LedgerException onCorruption(Path file, RuntimeException cause) {
        repair.run();
        return new LedgerException(
                "the backup " + file + " cannot be written: " + cause.getMessage()
                        + "; the store is being repaired, retry afterwards",
                cause);
    }

    private synchronized Executor thread() {
        if (thread == null) {
            thread = runtime.serial("backup");
        }
        return thread;
    }

    private BlockRef writeNow(Path file) throws IOException {
        if (Files.exists(file)) {
            throw new FileAlreadyExistsException(file.toString(), null, "a backup never overwrites a file");
        }
        Path draft = file.resolveSibling(file.getFileName() + ".draft");
        BooleanSupplier isClosed = () -> lifecycle.phase() instanceof NodeLifecycle.Phase.Closed;
        try (ChainView view = chain.view()) {
            AtomicFiles.createOwnerOnly(
                    file, draft, out -> Backup.write(view, FinalChain.SCHEMA_VERSION, nodeKey, out, isClosed));
            GitIgnore.ifInRepository(file);
            return view.head().ref();
        }
    }

    /** Restores a backup into the given storage; see {@code LedgerStores.restore}. */
    public static long restore(
            Path file,
            Storage storage,
            Genesis genesis,
            ConsensusEngine engine,
            Checkpoint trusted,
            Set<Hash> recoveries) {
        BackupVerifier verifier = new BackupVerifier(genesis, engine, new Ed25519Verifier(), trusted, recoveries);
        try (InputStream in = InputFiles.openFileOrPipe(file)) {
            return Backup.restore(in, storage, verifier, FinalChain.SCHEMA_VERSION);
        } catch (NoSuchFileException e) {
            throw new LedgerException("there is no backup " + file, e);
        } catch (IOException e) {
            throw new LedgerException("the backup " + file + " cannot be read: " + e, e);
        }
    }
}
