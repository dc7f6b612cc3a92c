package org.tallystick.consensus.registry;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.consensus.poa.PoaEngine;
import org.tallystick.consensus.pow.PowEngine;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.support.Experimental;

/**
 * The available consensus engines, by the name that a genesis uses. Immutable and thread-safe.
 *
 * <p>A plug-in is a public {@link ConsensusEngine} with a public constructor without parameters, listed in the file {@value
 * #SERVICE_FILE}. It runs with all the privileges of the process. Each jar has its own class loader, which also sees this
 * library, and stays open while one of its engines is reachable.
 */
@Experimental
public final class EngineRegistry {
    /** The file in which a jar lists its engine classes, one on each line. */
    public static final String SERVICE_FILE = "META-INF/services/org.tallystick.spi.consensus.ConsensusEngine";

    /** Names appear in command lines, comma-separated lists and file names. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");

    private final Map<String, ConsensusEngine> engines = new LinkedHashMap<>();

    private EngineRegistry() {
        for (ConsensusEngine engine : List.of(new BftEngine(), new PoaEngine(), new PowEngine())) {
            engines.put(engine.name(), engine);
        }
    }

    /**
     * Finds the built-in engines and the plug-ins on this library's class path or module path.
     *
     * @throws IllegalArgumentException if a plug-in cannot be loaded, or two engines have the same name
     */
    public static EngineRegistry load() {
        return load(List.of());
    }

    /**
     * Finds the engines of {@link #load()} and those in the given jars.
     *
     * @throws IllegalArgumentException if a jar is unreadable or lists no engine, a plug-in cannot be loaded, or two engines
     *     have the same name; the message names the jar and the remedy
     */
    public static EngineRegistry load(List<Path> jars) {
        EngineRegistry registry = new EngineRegistry();
        ClassLoader library = EngineRegistry.class.getClassLoader();
        registry.addAll(library, "the class path");
        jars.stream()
                .map(jar -> jar.toAbsolutePath().normalize())
                .distinct()
                .forEach(jar -> registry.addAll(open(jar, library), jar.toString()));
        return registry;
    }

    /** Returns all engines: the built-in ones, then those on the class path, then those of the jars. */
    public List<ConsensusEngine> all() {
        return List.copyOf(engines.values());
    }

    /** Returns the names of {@link #all} engines. */
    public List<String> names() {
        return List.copyOf(engines.keySet());
    }

    /** Looks up an engine; empty if the name is unknown. */
    public Optional<ConsensusEngine> find(String name) {
        return Optional.ofNullable(engines.get(name));
    }

    /**
     * Returns the engine with a name.
     *
     * @throws IllegalArgumentException if the name is unknown; the message lists the known names
     */
    public ConsensusEngine named(String name) {
        return find(name)
                .orElseThrow(() -> new IllegalArgumentException("there is no engine \"" + name + "\"; known are "
                        + names() + "; add the jar of any other with --engine-jar, or to the class path"));
    }

    private static ClassLoader open(Path jar, ClassLoader parent) {
        if (!Files.isRegularFile(jar)) {
            throw new IllegalArgumentException(
                    "the engine jar " + jar + " is not a file; build it, or correct the path");
        }
        try (JarFile file = new JarFile(jar.toFile())) {
            if (file.getEntry(SERVICE_FILE) == null) {
                throw new IllegalArgumentException(
                        jar + " lists no engine; add the file " + SERVICE_FILE + " with the engine's class name");
            }
            return new URLClassLoader(new URL[] {jar.toUri().toURL()}, parent);
        } catch (IOException e) {
            throw new IllegalArgumentException(jar + " cannot be read as a jar (" + e + "); build it again", e);
        }
    }

    private void addAll(ClassLoader loader, String source) {
        try {
            ServiceLoader.load(ConsensusEngine.class, loader).forEach(engine -> add(engine, source));
        } catch (ServiceConfigurationError | LinkageError e) {
            throw new IllegalArgumentException("an engine in " + source + " cannot be loaded: " + explain(e), e);
        }
    }

    private void add(ConsensusEngine engine, String source) {
        String name = engine.name();
        String origin = engine.getClass().getName() + " in " + source;
        if (name == null || !NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    origin + " has the name \"" + name + "\"; use letters, digits, dots, hyphens and underscores");
        }
        ConsensusEngine earlier = engines.putIfAbsent(name, engine);
        // a jar's class loader also reports the plug-ins on the class path
        if (earlier != null && earlier.getClass() != engine.getClass()) {
            throw new IllegalArgumentException("two engines have the name \"" + name + "\": "
                    + earlier.getClass().getName() + ", and " + origin + "; rename or remove one");
        }
    }

    private static String explain(Error failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        if (failure instanceof UnsupportedClassVersionError || cause instanceof UnsupportedClassVersionError) {
            return "it was built for a newer Java; compile it with --release "
                    + Runtime.version().feature() + ", or run a newer Java";
        }
        if (cause instanceof ClassNotFoundException || cause instanceof NoClassDefFoundError) {
            return "it needs the class " + cause.getMessage() + "; include its dependencies in the jar";
        }
        return failure.getMessage() + (failure.getCause() == null ? "" : " (" + cause + ")") + "; each class in "
                + SERVICE_FILE + " must be a public ConsensusEngine with a public constructor that has no parameters"
                + " and does not throw";
    }
}
