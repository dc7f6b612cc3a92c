package org.tallystick.node.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.contract.Contract;
import org.tallystick.crypto.KeyFile;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.crypto.JdkProvider;
import org.tallystick.node.ExtensionRegistry;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.SettingsFile;
import org.tallystick.support.AtomicFiles;

/**
 * The settings of extensions and of the gateway that all nodes of a cluster share. They are stored in the cluster's directory,
 * where spawned nodes read them. Without any, nodes get no extensions and no key files, which are slow to open.
 */
record ClusterSettings(Map<Setting, String> values) {
    /** No secret: the cluster's directory has the secret from which its keys are derived. */
    private static final String PASSPHRASE = "the passphrase of a local cluster";

    static ClusterSettings load(Path cluster) {
        try {
            Map<String, String> stored = SettingsFile.read(cluster);
            return new ClusterSettings(
                    stored.isEmpty()
                            ? Map.of()
                            : SettingsFile.of(stored, Map.of(), ExtensionRegistry.discover())
                                    .own());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the settings of the cluster in " + cluster, e);
        }
    }

    void save(Path cluster) throws IOException {
        if (values.isEmpty()) {
            Files.deleteIfExists(cluster.resolve(SettingsFile.NAME));
        } else {
            SettingsFile.write(
                    cluster,
                    values.entrySet().stream()
                            .collect(Collectors.toMap(entry -> entry.getKey().key(), Map.Entry::getValue)));
        }
    }

    /** Returns the contracts that the extensions need in addition to the given ones. */
    List<Contract<?>> contractsBesides(List<Contract<?>> given, Path cluster) {
        if (values.isEmpty()) {
            return List.of();
        }
        try (NodeSettings settings = in(cluster)) {
            List<Contract<?>> all = settings.withConfiguredContracts(given);
            return all.subList(given.size(), all.size());
        }
    }

    /** Adds the extensions, with their contracts, and the gateway to the node in a directory. */
    void installInto(LedgerBuilder node, List<Contract<?>> registered, Path directory, Supplier<PrivateKey> account) {
        if (values.isEmpty()) {
            return;
        }
        contractsBesides(registered, directory).forEach(node::contract);
        NodeSettings settings = in(directory);
        try {
            createAccountFile(settings, account);
            settings.addServices(node.service(new SettingsCloser(settings)), Optional.empty());
        } catch (RuntimeException e) {
            settings.close();
            throw e;
        }
    }

    private NodeSettings in(Path directory) {
        Map<Setting, String> given = new HashMap<>(values);
        given.put(Setting.DIRECTORY, directory.toString());
        return new NodeSettings("the setting ", given);
    }

    private static void createAccountFile(NodeSettings settings, Supplier<PrivateKey> account) {
        try {
            Files.createDirectories(settings.path(Setting.DIRECTORY));
            if (Files.notExists(settings.path(Setting.PASSPHRASE_FILE))) {
                AtomicFiles.createOwnerOnly(
                        settings.path(Setting.PASSPHRASE_FILE),
                        PASSPHRASE.getBytes(StandardCharsets.UTF_8),
                        JdkProvider.random());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (!settings.hasKey(Setting.ACCOUNT)) {
            KeyFile.create(
                    settings.path(Setting.ACCOUNT),
                    NodeSettings.ACCOUNT_KEY,
                    account.get(),
                    settings.secret(Setting.PASSPHRASE_FILE));
        }
    }

    /** Added before the extensions' services, so that it closes after them. */
    private record SettingsCloser(NodeSettings settings) implements LedgerService {
        @Override
        public void start(Ledger ledger) {}

        @Override
        public void close() {
            settings.close();
        }
    }
}
