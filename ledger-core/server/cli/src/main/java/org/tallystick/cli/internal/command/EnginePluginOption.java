package org.tallystick.cli.internal.command;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.consensus.registry.EngineRegistry;
import org.tallystick.node.Setting;
import org.tallystick.spi.consensus.ConsensusEngine;
import picocli.CommandLine.Option;

/** The option {@code --engine-jar}, for the commands that run an engine or verify its certificates. */
public final class EnginePluginOption {
    public static final String NAME = "--engine-jar";

    @Option(
            names = NAME,
            paramLabel = "JAR",
            description = "A jar with further consensus engines (experimental). Repeatable.")
    private List<Path> jars = new ArrayList<>();

    private EngineRegistry registry;

    /** Returns the absolute paths of the jars. */
    public List<Path> jars() {
        return jars.stream()
                .map(jar -> jar.toAbsolutePath().normalize())
                .distinct()
                .toList();
    }

    /** Returns the engines on the class path and in the jars. An unusable jar is a usage error. */
    public EngineRegistry registry() {
        if (registry == null) {
            try {
                registry = EngineRegistry.load(jars());
            } catch (IllegalArgumentException e) {
                throw Exit.USAGE.because(e.getMessage());
            }
        }
        return registry;
    }

    /** Makes the jars, if there are any, replace the node's setting {@code engine-jars} for this command. */
    public void applyTo(CommandContext program) {
        List<String> paths = jars().stream().map(Path::toString).toList();
        if (paths.stream().anyMatch(path -> path.contains(","))) {
            throw Exit.USAGE.because("the path of " + NAME + " cannot contain a comma; move or rename the jar");
        } else if (!paths.isEmpty()) {
            registry(); // so that an error names the jar, and not the setting
            program.overrideSetting(Setting.ENGINE_JARS, String.join(",", paths));
        }
    }

    /** Returns the engine that {@code --engine} names. An unknown name is a usage error. */
    public ConsensusEngine named(String name) {
        return registry()
                .find(name)
                .orElseThrow(() -> Exit.USAGE.because("--engine is one of "
                        + String.join(", ", registry().names()) + ", not " + name + "; add others with " + NAME));
    }
}
