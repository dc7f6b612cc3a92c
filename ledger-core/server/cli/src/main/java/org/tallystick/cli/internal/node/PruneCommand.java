package org.tallystick.cli.internal.node;

import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.LedgerOperations;
import org.tallystick.api.PruneResult;
import org.tallystick.api.Retention;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.cli.internal.command.CommandContext;
import org.tallystick.cli.internal.command.Remote;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.spi.storage.StorageException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prunes the store itself if no node has it open, and otherwise asks the node. */
@Command(name = "prune", description = "Delete old blocks and free their disk space, also on a full disk.")
final class PruneCommand implements Remote {
    @Option(
            names = "--keep-blocks",
            paramLabel = "N",
            description = "Retain the last N blocks, at least 256. Default: the setting keep-blocks.")
    private Long keepBlocks;

    @Option(
            names = "--confirm",
            description = "Confirm the permanent deletion of blocks that the setting keep-blocks retains.")
    private boolean isConfirmed;

    @Option(
            names = "--release",
            paramLabel = "CONSUMER",
            description = "Instead of pruning, accept a consumer's gap and stop waiting for it. Needs a running node.")
    private String consumer;

    @Override
    public Optional<Reply> runIfStopped(CommandContext program) throws IOException {
        if (consumer != null) {
            return Optional.empty();
        }
        Optional<Retention> requested = requested();
        NodeSettings settings = program.settingsAsOwner();
        if (program.tenant().isEmpty() && settings.flag(Setting.TENANTS)) {
            throw Exit.USAGE.because("name a tenant with --tenant; tallystick tenant list shows them");
        } else if (!settings.storage().hasDatabase()) { // opening would create one and mask the missing store
            throw Exit.USAGE.because(
                    "there is no store in " + settings.storage().directory() + "; is its volume mounted?");
        }
        requireConfirmation(settings);
        // An application that embeds the node may retain historical state, which no setting shows.
        OptionalLong blocks = settings.retention().blocks();
        Retention retention = requested
                .orElseGet(() -> blocks.isPresent() ? Retention.ofBlocks(blocks.getAsLong()) : Retention.ARCHIVE)
                .withConsumerGrace(settings.retention().consumerGrace());
        try {
            return Optional.of(reply(LedgerStores.prune(settings.storage(), settings.genesis(), retention), settings));
        } catch (StorageException e) {
            if (e.kind() != StorageException.Kind.LOCKED) {
                throw e;
            }
            return Optional.empty();
        }
    }

    @Override
    public Reply run(RunningNode node) {
        LedgerOperations operations = node.ledger().operations();
        if (consumer != null) {
            if (!operations.releaseConsumer(consumer)) {
                throw Exit.USAGE.because("this node has no consumer " + consumer + "; use the name in its warning");
            }
            return Reply.ok("The consumer " + consumer + " is released. If it waited at a gap, it may now skip that,"
                            + " and keeps its later blocks; release it again if you have removed it.")
                    .with("released", consumer);
        }
        requireConfirmation(node.settings());
        long grace = node.settings().retention().consumerGrace();
        CompletableFuture<PruneResult> result = requested()
                .map(retention -> operations.prune(retention.withConsumerGrace(grace)))
                .orElseGet(operations::prune);
        return reply(result.join(), node.settings());
    }

    /** No node knows whether its blocks are the last copy, so only its operator can decide to delete more than configured. */
    private void requireConfirmation(NodeSettings settings) {
        if (keepBlocks != null
                && !isConfirmed
                && keepBlocks < settings.retention().blocks().orElse(Long.MAX_VALUE)) {
            throw Exit.USAGE.because(
                    "this permanently deletes the transactions, receipts, events and historical state of"
                            + " all but the last " + keepBlocks
                            + " blocks, also if a subscriber has not read them."
                            + " Unless another node retains them, first run tallystick store backup FILE with a file on another disk."
                            + " Then repeat this command with --confirm");
        }
    }

    private Optional<Retention> requested() {
        try {
            return Optional.ofNullable(keepBlocks).map(Retention::ofBlocks);
        } catch (IllegalArgumentException e) {
            throw Exit.USAGE.because("--keep-blocks: " + e.getMessage());
        }
    }

    private Reply reply(PruneResult result, NodeSettings settings) {
        String text = "The store took " + size(result.bytesBefore()) + ", and now takes " + size(result.bytesAfter())
                + ".\nBlocks are retained from block " + result.firstRetained() + " on.";
        if (result.obstacle().isPresent()) {
            text += "\n" + result.obstacle().get().suggestion();
        } else if (settings.retention().keepsAllBlocks()) {
            text += keepBlocks == null
                    ? "\nPruning is disabled, so no block was deleted. Use: tallystick store prune --keep-blocks N"
                    : "\nTo keep pruning, set keep-blocks=" + keepBlocks + " and restart the node.";
        }
        return Reply.of(result.obstacle().isPresent() ? Exit.ATTENTION : Exit.OK, text)
                .with("bytesBefore", Long.toString(result.bytesBefore()))
                .with("bytesAfter", Long.toString(result.bytesAfter()))
                .with("firstRetained", Long.toString(result.firstRetained()))
                .with("obstacle", result.obstacle().orElse(null));
    }

    private static String size(long bytes) {
        return String.format(Locale.ROOT, "%.1f MB", bytes / 1e6);
    }
}
