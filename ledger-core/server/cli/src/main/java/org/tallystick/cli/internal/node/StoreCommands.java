package org.tallystick.cli.internal.node;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Collectors;
import org.tallystick.api.RepairReport;
import org.tallystick.api.StoreReport;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.cli.internal.command.CommandContext;
import org.tallystick.cli.internal.command.Local;
import org.tallystick.cli.internal.command.Remote;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.model.Genesis;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import org.tallystick.support.AtomicFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Commands to back up, restore, check and repair the store. */
@Command(
        name = "store",
        description = "Back up, restore, verify, repair or prune the node's store.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            StoreCommands.BackUp.class,
            StoreCommands.Restore.class,
            StoreCommands.Verify.class,
            StoreCommands.Repair.class,
            RebuildHistoryCommand.class,
            RebuildHistoryCommand.Await.class,
            PruneCommand.class
        })
public final class StoreCommands {
    /** The store's directories. The database is last, because its presence marks the store as complete. */
    private static final List<String> PARTS = List.of("votes", "db");

    @Command(
            name = "backup",
            description = "Write the running node's store into a new file, without keys and attachments.")
    static final class BackUp implements Remote {
        @Parameters(paramLabel = "FILE", description = "The backup.")
        private Path file;

        @Override
        public Reply run(RunningNode node) throws IOException {
            if (Files.exists(file)) {
                throw new FileAlreadyExistsException(file.toString());
            }
            long height = node.ledger().operations().backup(file).join().height();
            return Reply.ok(file + " has the ledger up to block " + height + ". It has no keys and no attachments;"
                            + " attachments come back only from other custodians or an attachment-mirror.")
                    .with("height", Long.toString(height));
        }
    }

    @Command(name = "restore", description = "Restore the store of a stopped node from a backup.")
    static final class Restore implements Local {
        @Parameters(paramLabel = "FILE", description = "The backup.")
        private Path file;

        @Override
        public Reply run(CommandContext program) throws IOException, InterruptedException {
            if (program.tenant().isPresent()) { // the running host swaps the store
                return Reply.ok(program.executeOnNode(
                        List.of("tenant", "restore", program.tenant().get(), file.toString())));
            }
            NodeSettings settings = program.settingsAsOwner();
            if (!Files.exists(settings.path(Setting.GENESIS))) {
                throw Exit.USAGE.because(
                        "there is no " + settings.path(Setting.GENESIS) + "; first copy the node's genesis"
                                + " file, settings and keys to " + settings.path(Setting.DIRECTORY)
                                + ", or give its --directory."
                                + " On a host of many ledgers, give --tenant");
            }
            Genesis genesis = settings.genesis();
            Path store = settings.storage().directory();
            if (settings.storage().hasDatabase()
                    || PARTS.stream().map(store::resolve).anyMatch(Files::exists)) {
                throw Exit.IN_USE.because(store
                        + " has a store; stop the node and move it away first (for a mount point, move its contents)");
            }
            if (!Files.exists(file)) {
                throw new NoSuchFileException(file.toString());
            }
            settings.ignoreInGit();
            long height;
            try (FileChannel lock = FileChannel.open(
                    settings.file("restore.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                if (lock.tryLock() == null) {
                    throw Exit.IN_USE.because("another process is restoring " + store);
                }
                // An existing directory may be a mount point; staging must be on the same volume for the move.
                Path staging = Files.exists(store) ? store.resolve("restoring") : settings.file("restoring");
                height = restoreAtomically(settings, staging, store, genesis);
            }
            return Reply.ok("Restored up to block " + height + ". Next: tallystick run\n"
                            + validatorAdvice(settings, genesis))
                    .with("height", height)
                    .with("store", store);
        }

        /** The remedy depends on the other validators, which only the running node can ask. */
        private static String validatorAdvice(NodeSettings settings, Genesis genesis) {
            Path watermark = settings.path(Setting.WATERMARKS)
                    .resolve(GenesisCodec.chainId(genesis).toHex());
            if (Files.exists(watermark)) {
                return "A validator votes again once it has caught up with its signing watermark.\nIf no node has its"
                        + " later blocks, tallystick status says so, and prints the remedy.";
            }
            return "There is no signing watermark " + watermark + ".\nIf this is a validator and the old machine still"
                    + " has that file, move it here first; the node then resumes by itself.\nOtherwise it may not vote."
                    + " Start all validators; tallystick status then prints the remedy that fits, and who applies it.";
        }

        /** Restores into a staging directory, so that a bad backup or a signal leaves no partial store. */
        private long restoreAtomically(NodeSettings settings, Path staging, Path store, Genesis genesis)
                throws IOException {
            AtomicFiles.deleteTree(staging); // left over from a killed restore
            AtomicFiles.createOwnerOnlyDirectory(staging);
            try {
                long height = settings.restore(file, RocksDbStorage.at(staging.resolve("store")), genesis);
                moveInto(staging.resolve("store"), store);
                return height;
            } finally {
                AtomicFiles.deleteTree(staging);
            }
        }

        /** A mount point cannot be replaced, so the contents are moved into it. */
        private static void moveInto(Path restored, Path store) throws IOException {
            if (!Files.exists(store)) {
                AtomicFiles.rename(restored, store);
                return;
            }
            for (String part : PARTS) {
                AtomicFiles.rename(restored.resolve(part), store.resolve(part));
            }
        }
    }

    @Command(name = "verify", description = "Check every record in the store of a stopped node.")
    static final class Verify implements Local {
        @Override
        public Reply run(CommandContext program) throws IOException {
            NodeSettings settings = program.settingsAsOwner();
            if (!settings.storage().hasDatabase()) {
                throw Exit.USAGE.because(
                        "there is no store in " + settings.storage().directory() + "; is its volume mounted?");
            }
            StoreReport report;
            try {
                report = LedgerStores.verify(
                        RocksDbStorage.at(settings.storage().directory().toRealPath()), settings.genesis(), true);
            } catch (StorageException e) {
                if (e.kind() == StorageException.Kind.LOCKED && program.tenant().isPresent()) {
                    throw Exit.IN_USE.because("the tenant's store is open; first type tallystick tenant suspend "
                            + program.tenant().get());
                }
                throw e;
            }
            return findings(
                    "Checked " + report.blocks() + " blocks and " + report.keys() + " keys.",
                    report.findings(),
                    report.more());
        }
    }

    @Command(name = "repair", description = "Verify the running node's store and repair it from peers.")
    static final class Repair implements Remote {
        @Override
        public Reply run(RunningNode node) {
            RepairReport report = node.ledger().operations().repair().join();
            return findings("Repaired " + report.repaired() + " records.", report.left(), report.more());
        }
    }

    /** Builds the reply that lists corrupt records; {@code unlisted} counts further findings. */
    private static Reply findings(String done, List<StoreReport.Finding> listed, long unlisted) {
        long count = listed.size() + unlisted;
        String lines =
                listed.stream().map(finding -> "\n  " + describe(finding)).collect(Collectors.joining());
        return Reply.of(count == 0 ? Exit.OK : Exit.DAMAGED, done + " Corrupt records: " + count + "." + lines)
                .with("damaged", count)
                .with("findings", listed);
    }

    private static String describe(StoreReport.Finding finding) {
        if (finding instanceof StoreReport.BadBlock block) {
            return "block " + block.height() + ": " + block.what();
        } else if (finding instanceof StoreReport.BadState state) {
            return "state from key " + state.from() + ": " + state.what();
        } else if (finding instanceof StoreReport.BadHead) {
            return "chain head: " + finding.what();
        } else if (finding instanceof StoreReport.BadOldState) {
            return "historical state: " + finding.what();
        }
        return finding.what();
    }
}
