package org.tallystick.node.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.tallystick.api.GenesisFile;
import org.tallystick.codec.AccountCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.consensus.poa.PoaEngine;
import org.tallystick.consensus.poa.PoaSettings;
import org.tallystick.consensus.pow.PowEngine;
import org.tallystick.consensus.pow.PowSettings;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.KeyFile;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.codec.JsonText;
import org.tallystick.internal.crypto.JdkProvider;
import org.tallystick.internal.crypto.KeyUsageLog;
import org.tallystick.internal.crypto.RandomPassphrases;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Parameters;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.internal.EngineJarFiles;
import org.tallystick.node.internal.MemberCard;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.support.AtomicFiles;

/**
 * Writes a network in which one party holds all keys: the genesis, and for each node the directory that {@code init} and
 * {@code join} would produce. It starts nothing, and ignores the environment. Not thread-safe.
 */
final class TestNetworkWriter {
    /** The name of the genesis file, in the network's directory and in each node's. */
    static final String GENESIS_FILE = Setting.GENESIS.preset();

    /** The backup delay is long enough for a busy machine. */
    private static final PoaSettings POA_SETTINGS = new PoaSettings(10, 500);

    /** Final after six confirmations of about half a second each, with little CPU time. */
    private static final PowSettings POW_SETTINGS = PowSettings.of(6, 500, 30_000, 200_000);

    private final Path directory;
    private final String network;
    private ConsensusEngine engine = new BftEngine();
    private List<Path> engineJars = List.of();
    private Consumer<Genesis.Builder> genesisChanges = builder -> {};
    private Optional<String> sharedPassphrase = Optional.empty();

    /**
     * A node to write.
     *
     * @param name of its directory and its organisation
     * @param isValidator whether it is a validator and a governor; otherwise the genesis lists it as an observer
     * @param settings the values for its settings file
     */
    record Node(String name, boolean isValidator, Map<Setting, String> settings) {
        /** A validator. */
        Node(String name, Map<Setting, String> settings) {
            this(name, true, settings);
        }
    }

    TestNetworkWriter(Path directory, String network) {
        this.directory = directory;
        this.network = network;
    }

    /**
     * Sets the consensus engine. Default: {@code bft}. An engine that cannot change its validators gets no governors.
     *
     * @param jars copied into the network's directory and each node's
     */
    TestNetworkWriter engine(ConsensusEngine chosen, List<Path> jars) {
        engine = chosen;
        engineJars = List.copyOf(jars);
        return this;
    }

    /** Adds a genesis customiser. By default only the listed nodes may connect, and any account may call. */
    TestNetworkWriter genesis(Consumer<Genesis.Builder> change) {
        genesisChanges = genesisChanges.andThen(change);
        return this;
    }

    /** Gives all nodes one passphrase, so that each can open the others' key files. */
    TestNetworkWriter sharedPassphrase(String passphrase) {
        sharedPassphrase = Optional.of(passphrase);
        return this;
    }

    /** Writes the nodes, and the network's own genesis file last. The nodes' directories must not exist. */
    Genesis write(List<Node> nodes) throws IOException {
        nodes.forEach(this::requireAbsent);
        if (!Files.isDirectory(directory)) {
            AtomicFiles.createOwnerOnlyDirectory(directory);
        }
        EngineJarFiles.replace(directory, engineJars);
        Genesis.Builder builder = genesisBuilder(nodes.get(0));
        List<Governor> governors = new ArrayList<>();
        for (Node node : nodes) {
            MemberCard card = writeNode(node);
            if (node.isValidator()) {
                builder.validator(card.validator());
                governors.add(card.governor());
            } else {
                builder.node(card.validator().node());
            }
        }
        if (engine.supportsReconfiguration()) {
            governors.sort(Comparator.comparing(Governor::account));
            int majority = governors.size() / 2 + 1;
            builder.governance(new Governance(governors, majority, majority));
        }
        genesisChanges.accept(builder);
        Genesis genesis = builder.build();
        for (Node node : nodes) {
            GenesisFile.save(directory.resolve(node.name()).resolve(GENESIS_FILE), genesis);
        }
        GenesisFile.save(directory.resolve(GENESIS_FILE), genesis);
        return genesis;
    }

    private Genesis.Builder genesisBuilder(Node first) {
        Parameters.Builder parameters = Parameters.DEFAULT.toBuilder();
        if (engine.name().equals(PoaEngine.NAME)) {
            parameters.engineSettings(POA_SETTINGS.encode());
        } else if (engine.name().equals(PowEngine.NAME)) {
            parameters.engineSettings(POW_SETTINGS.encode());
        }
        try (NodeSettings settings = settingsOf(first)) {
            return NodeSettings.genesisBuilder(network, engine.name(), settings.withConfiguredContracts(List.of()))
                    .parameters(parameters.build());
        }
    }

    /** Writes one node's directory, with the network's engine jars, and its genesis if that exists. The card is written last. */
    MemberCard writeNode(Node node) throws IOException {
        requireAbsent(node);
        try (NodeSettings settings = settingsOf(node)) {
            AtomicFiles.createOwnerOnlyDirectory(settings.path(Setting.DIRECTORY));
            EngineJarFiles.replace(settings.path(Setting.DIRECTORY), EngineJarFiles.in(directory));
            Map<Setting, String> values = new HashMap<>(node.settings());
            values.put(Setting.ENGINE_JARS, String.join(",", EngineJarFiles.namesIn(directory)));
            writeText(settings.file(TallystickCli.FILE), SettingsTemplate.of(settings, values));
            if (Files.exists(directory.resolve(GENESIS_FILE))) {
                AtomicFileWriter.write(
                        settings.file(GENESIS_FILE), Files.readAllBytes(directory.resolve(GENESIS_FILE)));
            }
            MemberCard card = writeKeys(node.name(), settings);
            writeText(settings.file(MemberCard.FILE), JsonText.print(card.json()));
            return card;
        }
    }

    private MemberCard writeKeys(String name, NodeSettings settings) throws IOException {
        String passphrase = sharedPassphrase.orElseGet(RandomPassphrases::generate);
        writeText(settings.path(Setting.PASSPHRASE_FILE), passphrase);
        PrivateKey node = PrivateKey.generate(JdkProvider.random());
        PrivateKey voting = PrivateKey.generate(JdkProvider.random());
        KeyFile.create(
                settings.path(Setting.KEYS), Map.of("node", node, "validator", voting), passphrase.toCharArray());
        new KeyUsageLog(settings.path(Setting.KEYS)).create(); // so that a quorum suffices for the first start
        PrivateKey account = writeNewKey(settings.path(Setting.ACCOUNT), NodeSettings.ACCOUNT_KEY, passphrase);
        PrivateKey recovery = writeNewKey(settings.path(Setting.RECOVERY_KEY), NodeSettings.RECOVERY_KEY, passphrase);
        return new MemberCard(
                Identity.of(node, Optional.of(voting)).validator(name),
                new Governor(name, AccountCodec.idOf(account.publicKey()), recovery.publicKey()));
    }

    /** Generates a key, and writes it to a new file under a passphrase. */
    static PrivateKey writeNewKey(Path file, String name, String passphrase) {
        PrivateKey key = PrivateKey.generate(JdkProvider.random());
        KeyFile.create(file, Map.of(name, key), passphrase.toCharArray());
        return key;
    }

    private void requireAbsent(Node node) {
        if (Files.exists(directory.resolve(node.name()))) {
            throw Exit.USAGE.because(directory.resolve(node.name()) + " exists already; choose a new directory");
        }
    }

    private NodeSettings settingsOf(Node node) {
        Map<Setting, String> values = new HashMap<>(node.settings());
        values.put(Setting.DIRECTORY, directory.resolve(node.name()).toString());
        return new NodeSettings("the setting ", values);
    }

    private static void writeText(Path file, String text) throws IOException {
        AtomicFileWriter.write(file, Bytes.utf8(text).toArray());
    }
}
