package org.tallystick.examples.municipality.demo;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.contract.Contract;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.cluster.ChildJvm;
import org.tallystick.projection.SqlProjection;
import org.tallystick.support.AtomicFiles;

/** Opens a node from the settings in its directory like {@code tallystick run}, but with the demo's adjustable clock. */
final class DemoTownNode {
    static final String SETTINGS = "tallystick.properties";

    private DemoTownNode() {}

    /**
     * Runs a node in a child process, which exits when its standard input closes. Arguments: the town's directory, the node's
     * index, and the node's directory.
     */
    public static void main(String[] arguments) throws IOException {
        System.setOut(System.err); // only stderr goes to the log
        Clock clock = new SharedClock(Path.of(arguments[0])).withZone(ZoneOffset.UTC);
        try (NodeSettings settings = settingsIn(Path.of(arguments[2]));
                Ledger running = builder(settings, clock, List.of()).open()) {
            System.in.readAllBytes();
        }
    }

    /** The command for {@link #main}, with the options of this JVM. */
    static ChildJvm.Command command(Path home) throws IOException {
        return ChildJvm.command(DemoTownNode.class)
                .jvmOptions(ManagementFactory.getRuntimeMXBean().getInputArguments())
                .jvmOptions("-Djava.io.tmpdir=" + Files.createDirectories(home.resolveSibling(DemoTown.NATIVE)))
                .jvmOptions("-Dorg.slf4j.simpleLogger.defaultLogLevel=info")
                .arguments(home)
                .errorsTo(Path.of(home + ".log"))
                .exitsOnEndOfInput();
    }

    /** Configures the node with all its services, plus typed clients for the additional contracts. */
    static LedgerBuilder builder(NodeSettings settings, Clock clock, List<Contract<?>> contracts) {
        Optional<SqlProjection> projection = settings.flag(Setting.PROJECTION)
                ? Optional.of(SqlProjection.embedded(settings.path(Setting.DIRECTORY)))
                : Optional.empty();
        return settings.addServices(settings.builder(contracts).clock(clock), projection);
    }

    /** The settings of the node in a directory. */
    static NodeSettings settingsIn(Path home) throws IOException {
        return NodeSettings.load(home, Map.of());
    }

    /** Reads the settings file; empty if it does not exist. */
    static Properties read(Path home) throws IOException {
        Properties file = new Properties();
        if (Files.exists(home.resolve(SETTINGS))) {
            file.load(new StringReader(Files.readString(home.resolve(SETTINGS))));
        }
        return file;
    }

    /** Atomically updates the given settings, preserving the others. */
    static void set(Path home, Map<String, String> values) throws IOException {
        Properties file = read(home);
        file.putAll(values);
        StringWriter text = new StringWriter();
        file.store(text, "Settings of a demo organisation.");
        AtomicFiles.replaceText(Files.createDirectories(home).resolve(SETTINGS), text.toString());
    }
}
