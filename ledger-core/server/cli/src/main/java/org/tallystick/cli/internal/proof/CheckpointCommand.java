package org.tallystick.cli.internal.proof;

import java.io.IOException;
import java.nio.file.Path;
import org.tallystick.cli.internal.command.Remote;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.proof.Checkpoint;
import org.tallystick.support.AtomicFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Writes a checkpoint file for the last block. */
@Command(
        name = "checkpoint",
        description = "Write a checkpoint of the last block into a new file, such as for a bridge.")
public final class CheckpointCommand implements Remote {
    @Parameters(paramLabel = "FILE", description = "The checkpoint.")
    private Path file;

    @Override
    public Reply run(RunningNode node) throws IOException {
        Checkpoint checkpoint = node.ledger().governance().checkpoint();
        AtomicFiles.createOwnerOnly(file, checkpoint.toBytes().toArray(), JdkProvider.random());
        String text = file + " has block " + checkpoint.height() + " " + checkpoint.block() + " and epoch "
                + checkpoint.config().epoch() + ".\nConfirm its id with its users over a separate channel: "
                + checkpoint.id();
        return Reply.ok(text)
                .with("id", checkpoint.id())
                .with("height", Long.toString(checkpoint.height()))
                .with("epoch", Long.toString(checkpoint.config().epoch()))
                .with("block", checkpoint.block());
    }
}
