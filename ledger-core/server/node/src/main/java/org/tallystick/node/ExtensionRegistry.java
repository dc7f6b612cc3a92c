package org.tallystick.node;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.tallystick.contract.Contract;
import org.tallystick.model.LedgerException;
import org.tallystick.support.Experimental;

/**
 * The {@link NodeExtension}s of a node, and the settings that they and the node declare. {@link NodeSettings} discovers them by
 * default; pass it a registry to choose them explicitly, as in a test. Immutable.
 */
@Experimental
public final class ExtensionRegistry {
    /** The setting keys of Tallystick's own extensions, so that an error can name the artifact that is missing. */
    private static final Map<String, List<String>> KEYS_BY_ARTIFACT = Map.of(
            "tallystick-anchor",
            List.of(
                    "anchor.authorities",
                    "anchor.roots",
                    "anchor.ethereum",
                    "anchor.ethereum-chain",
                    "anchor.ethereum-key",
                    "anchor.ethereum-max-gwei",
                    "anchor.minutes",
                    "anchor.renew-days",
                    "anchor.key",
                    "anchor.ml-dsa-key"),
            "tallystick-ballot",
            List.of("trustee", "relay", "other-relays"),
            "tallystick-relay",
            List.of("bridges"));

    private static final String SERVICE_FILE = "META-INF/services/" + NodeExtension.class.getName();

    private final List<NodeExtension> extensions;
    private final List<Setting> settings;
    private final Set<Setting> declared;

    private ExtensionRegistry(List<NodeExtension> extensions) {
        this.extensions = extensions.stream()
                .sorted(Comparator.comparing(ExtensionRegistry::nameOf))
                .toList();
        List<Setting> all = new ArrayList<>(Setting.builtIn());
        Map<String, String> ownersByVariable = new HashMap<>();
        all.forEach(setting -> ownersByVariable.put(setting.variable(), "the node"));
        forEach(extension -> {
            for (Setting setting : extension.settings()) {
                String owner = ownersByVariable.putIfAbsent(setting.variable(), nameOf(extension));
                if (owner != null) {
                    throw new LedgerException("both " + owner + " and " + nameOf(extension) + " declare the setting "
                            + setting.key() + "; remove an extension, or rename its setting");
                }
                all.add(setting);
            }
        });
        this.settings = List.copyOf(all);
        this.declared = Set.copyOf(all);
    }

    /**
     * Returns a registry of exactly these extensions.
     *
     * @throws LedgerException if an extension fails, or two settings have the same key or environment variable
     */
    public static ExtensionRegistry of(NodeExtension... extensions) {
        return new ExtensionRegistry(List.of(extensions));
    }

    /**
     * Loads the extensions that the thread's context class loader provides.
     *
     * @throws LedgerException if one cannot be loaded, and as {@link #of}
     */
    public static ExtensionRegistry discover() {
        ClassLoader loader = Objects.requireNonNullElseGet(
                Thread.currentThread().getContextClassLoader(), ClassLoader::getSystemClassLoader);
        Map<String, NodeExtension> byName = new TreeMap<>();
        try {
            ServiceLoader.load(NodeExtension.class, loader).forEach(found -> byName.put(nameOf(found), found));
            if (NodeExtension.class.getModule().isNamed()) {
                addUndeclaredProviders(loader, byName);
            }
        } catch (ServiceConfigurationError | LinkageError | ReflectiveOperationException | IOException e) {
            throw new LedgerException("an extension on the class path cannot be loaded: " + e, e);
        }
        return new ExtensionRegistry(List.copyOf(byName.values()));
    }

    /**
     * A module that requires the node only optionally cannot declare {@code provides}, or it would not resolve without the node.
     * {@link ServiceLoader} ignores the service files of named modules, so they are read here.
     */
    private static void addUndeclaredProviders(ClassLoader loader, Map<String, NodeExtension> byName)
            throws IOException, ReflectiveOperationException {
        for (URL file : Collections.list(loader.getResources(SERVICE_FILE))) {
            for (String name : classNamesIn(file)) {
                if (!byName.containsKey(name)) {
                    Class<? extends NodeExtension> type = loader.loadClass(name).asSubclass(NodeExtension.class);
                    byName.put(name, type.getConstructor().newInstance());
                }
            }
        }
    }

    private static List<String> classNamesIn(URL file) throws IOException {
        try (InputStream content = file.openStream()) {
            return new String(content.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.replaceFirst("#.*", "").strip())
                    .filter(line -> !line.isEmpty())
                    .toList();
        }
    }

    private static String nameOf(NodeExtension extension) {
        return extension.getClass().getName();
    }

    /** Returns the node's own settings, followed by those of the extensions. */
    public List<Setting> settings() {
        return settings;
    }

    /**
     * Rejects a configuration that uses one of Tallystick's extensions which this registry lacks. Call it before binding a
     * source that ignores unknown names, such as the environment.
     *
     * @param prefix prepended to the key in the message
     * @param isSet whether the configuration has a value for a key
     * @throws SettingException with the name of the artifact to add
     */
    public void requireExtensionsFor(String prefix, Predicate<String> isSet) {
        Set<String> declaredKeys = settings.stream().map(Setting::key).collect(Collectors.toSet());
        new TreeMap<>(KEYS_BY_ARTIFACT).forEach((artifact, keys) -> {
            for (String key : keys) {
                if (!declaredKeys.contains(key) && isSet.test(key)) {
                    throw new SettingException(prefix + key + " belongs to an extension that is not on the class path;"
                            + " add org.tallystick:" + artifact + ", or remove the setting");
                }
            }
        });
    }

    boolean declares(Setting setting) {
        return declared.contains(setting);
    }

    /** Rejects values of settings that no extension declares, since nothing would read them. */
    void requireDeclared(String prefix, Set<Setting> given) {
        for (Setting setting : given) {
            if (!declares(setting)) {
                requireExtensionsFor(prefix, setting.key()::equals);
                throw new SettingException("no extension on the class path declares " + prefix + setting.key()
                        + "; add its jar, or remove the setting");
            }
        }
    }

    /** Adds the contracts that the extensions need and the list lacks. A contract of another class is no substitute. */
    void addContracts(NodeSettings node, List<Contract<?>> contracts) {
        forEach(extension -> {
            for (Contract<?> needed : extension.contracts(node)) {
                if (contracts.stream()
                        .filter(needed.getClass()::isInstance)
                        .noneMatch(present -> present.id().equals(needed.id()))) {
                    contracts.add(needed);
                }
            }
        });
    }

    void validate(NodeSettings node) {
        forEach(extension -> extension.validate(node));
    }

    /** Validates with all extensions before it installs the first. */
    void install(InstallContext node) {
        validate(node.settings());
        forEach(extension -> extension.install(node));
    }

    /** A {@link LedgerException} states its own remedy, and its type decides the CLI's exit code. Any other names the extension. */
    private void forEach(Consumer<NodeExtension> action) {
        for (NodeExtension extension : extensions) {
            try {
                action.accept(extension);
            } catch (LedgerException e) {
                throw e;
            } catch (RuntimeException | LinkageError e) {
                throw new LedgerException("the extension " + nameOf(extension) + " has failed: " + e, e);
            }
        }
    }
}
