package org.tallystick.cli.internal.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Shell;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;

/** Finds the devnet that a directory or a command belongs to, and formats commands as they are typed in its directory. */
public final class DevnetLocator {
    public static final int MAX_NODES = 16;

    /** The environment variable that names the directory for the subcommands of {@code devnet}. */
    public static final String VARIABLE = "TALLYSTICK_DEVNET";

    /** The script that runs the CLI. */
    public static final String LAUNCHER = "tallystick";

    /** The option of {@code devnet start} for a loss code, which {@code run} also passes on. */
    public static final String DECLARE_LOSS = "--declare-loss";

    public static final String LOCK_FILE = "devnet.lock";
    public static final String NODE_PREFIX = "node";

    private static final Pattern NODE_NAME = Pattern.compile(NODE_PREFIX + "[1-9][0-9]?");

    private DevnetLocator() {}

    public static boolean isDevnet(Path path) {
        return Files.exists(path.resolve(LOCK_FILE));
    }

    /** Returns the settings that lead to the control socket of the devnet that a subcommand addresses. */
    public static NodeSettings findRunning(CommandContext program) throws InterruptedException {
        Path path = addressedBy(program);
        if (!isDevnet(path)) {
            throw Exit.USAGE.because(path + " is not a devnet's directory; name the one that devnet printed with -d");
        }
        if (!isRunning(path)) {
            throw Exit.NOT_READY.because(resumeAdvice(path));
        }
        return settingsIn(path);
    }

    /** Whether a process answers at the control socket of a devnet's or a node's directory. */
    public static boolean isRunning(Path directory) throws InterruptedException {
        try {
            ControlSocket.awaitGreeting(ControlSocket.address(settingsIn(directory)), ControlSocket.GREETING_TIMEOUT)
                    .close();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static String resumeAdvice(Path devnet) {
        return "the devnet is not running; resume it with tallystick devnet -d " + Shell.LOCAL.quote(devnet.toString());
    }

    /** Returns the devnet that a node's directory belongs to. Throws if that devnet has no such directory. */
    public static Optional<Path> devnetOf(Path node) {
        Path path = node.toAbsolutePath().normalize();
        if (path.getParent() == null || !isDevnet(path.getParent())) {
            return Optional.empty();
        } else if (!Files.exists(path)) {
            throw Exit.USAGE.because(
                    "the devnet has no node " + nameOf(path) + "; name one of its nodes, as in -d " + NODE_PREFIX + 1);
        }
        return Optional.of(path.getParent()).filter(devnet -> isNodeName(nameOf(path)));
    }

    public static boolean isNodeName(String name) {
        return NODE_NAME.matcher(name).matches();
    }

    /** Returns the node for a command that addresses a devnet instead of one of its nodes: the first that runs, if any does. */
    public static Optional<Path> defaultNode(CommandContext program) throws InterruptedException {
        Path devnet = addressedBy(program);
        if (!isDevnet(devnet)
                || (program.directory().isEmpty() && program.environment().containsKey(Setting.DIRECTORY.variable()))) {
            return Optional.empty();
        }
        for (int number = 1; number <= MAX_NODES; number++) {
            Path node = devnet.resolve(NODE_PREFIX + number);
            if (Files.isDirectory(node) && isRunning(node)) {
                return Optional.of(node);
            }
        }
        return Optional.of(devnet.resolve(NODE_PREFIX + 1));
    }

    private static Path addressedBy(CommandContext program) {
        return program.directory()
                .orElseGet(() -> program.file(program.environment().getOrDefault(VARIABLE, ".")))
                .normalize();
    }

    public static String nameOf(Path node) {
        return String.valueOf(node.toAbsolutePath().normalize().getFileName());
    }

    /** Returns how to start a node that does not run; empty unless it belongs to a devnet. */
    static Optional<String> startAdvice(Path node) throws InterruptedException {
        Optional<Path> devnet = devnetOf(node);
        if (devnet.isEmpty() || !isRunning(devnet.get())) {
            return devnet.map(DevnetLocator::resumeAdvice);
        }
        return Optional.of(nameOf(node) + " is not running; start it with " + command("start", List.of(nameOf(node))));
    }

    /** Returns a subcommand of {@code devnet} as it is typed in the devnet's directory. */
    public static String command(String subcommand, List<String> nodes) {
        return Shell.LOCAL.localScript(LAUNCHER) + " devnet " + subcommand + " " + String.join(" ", nodes);
    }

    /** Returns a command for one node as it is typed in the devnet's directory. */
    static String commandAt(String node, String arguments) {
        return Shell.LOCAL.localScript(LAUNCHER) + " -d " + node + " " + arguments;
    }

    /** Returns default settings that locate a directory's control socket. They hold no resources. */
    public static NodeSettings settingsIn(Path directory) {
        return new NodeSettings("the ", Map.of(Setting.DIRECTORY, directory.toString()));
    }
}
