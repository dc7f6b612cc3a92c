package org.tallystick.cli.internal.command;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Hash;

/** A command that runs in the node's process. */
public interface Remote {
    Reply run(RunningNode node) throws Exception;

    /** Runs in the CLI process first. Returns empty if the command must be sent to the node. */
    default Optional<Reply> runIfStopped(CommandContext program) throws IOException {
        return Optional.empty();
    }

    /** Returns the arguments to forward. Runs in the CLI process. */
    default List<String> argsForNode(List<String> typed, CallerFiles files) throws IOException {
        return typed;
    }

    /** Returns what the CLI process does while the node runs the command. It is closed before the reply is printed. */
    default Closeable whileRunning(CommandContext program) throws IOException {
        return () -> {};
    }

    /** Packages the command's jars in the CLI process. The result is available from {@link CommandContext#packagedCode}. */
    default List<ContractCode> packageJars(CommandContext program) throws IOException, InterruptedException {
        return List.of();
    }

    /** Returns the on-chain code from which the command's jars inherit their settings. */
    default List<Hash> sourcesOfSettings(RunningNode node) {
        return List.of();
    }

    /** How much longer to wait for a node that is still starting. */
    default Duration startupTimeout() {
        return Duration.ZERO;
    }
}
