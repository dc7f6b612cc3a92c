package org.tallystick.node.internal.setup;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.tallystick.api.GenesisFile;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.JsonText;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.KeyFile;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.internal.common.crypto.KeyUsageLog;
import org.tallystick.internal.common.crypto.RandomPassphrases;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.PublicKey;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.SettingsFile;
import org.tallystick.node.internal.DefaultLedger;
import org.tallystick.node.internal.EngineJarFiles;
import org.tallystick.node.internal.MemberCard;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.support.AtomicFiles;

/**
 * Writes a network in which one party holds all keys: the genesis, and for each node the directory that {@code init} and
 * {@code join} would produce. It starts nothing, and ignores the environment. Not thread-safe.
 */
public final class TestNetworkWriter {
    /** The name of the genesis file, in the network's directory and in each node's. */
    public static final String GENESIS_FILE = Setting.GENESIS.preset();

    private final Path directory;
    private final String network;
    private ConsensusEngine engine = new BftEngine();
    private List<Path> engineJars = List.of();
    private Consumer<Genesis.Builder> genesisChanges = builder -> {};
    private Optional<String> sharedPassphrase = Optional.empty();
    private Function<String, Keys> keys = name -> Keys.withNodeKey(newKey());
    private Optional<List<Governor>> governors = Optional.empty();

    /** How the genesis lists a node. */
    public enum Role {
        VALIDATOR,
        OBSERVER,
        NON_MEMBER
    }

    /**
     * A node to write.
     *
     * @param name of its directory and its organisation
     * @param settings the values for its settings file
     */
    public record Node(String name, Role role, Map<Setting, String> settings) {
        /** A validator or an observer. */
        public Node(String name, boolean isValidator, Map<Setting, String> settings) {
            this(name, isValidator ? Role.VALIDATOR : Role.OBSERVER, settings);
        }

        /** A validator. */
        public Node(String name, Map<Setting, String> settings) {
            this(name, Role.VALIDATOR, settings);
        }
    }

    /** The private keys of an organisation and its node. */
    public record Keys(PrivateKey node, PrivateKey voting, PrivateKey account, PrivateKey recovery) {
        /** Returns a node key with new random keys for the other purposes. */
        public static Keys withNodeKey(PrivateKey node) {
            return new Keys(node, newKey(), newKey(), newKey());
        }

        /** Returns the node's keys. */
        public Identity identity() {
            return Identity.of(node, Optional.of(voting));
        }

        /** Returns the public keys. */
        public MemberCard card(String name) {
            return new MemberCard(
                    identity().validator(name),
                    new Governor(name, AccountCodec.idOf(account.publicKey()), recovery.publicKey()));
        }
    }

    /** Creates a writer for a network's directory and name. */
    public TestNetworkWriter(Path directory, String network) {
        this.directory = directory;
        this.network = network;
    }

    /**
     * Sets the consensus engine. Default: {@code bft}. An engine that cannot change its validators gets no governors.
     *
     * @param jars copied into the network's directory and each node's
     */
    public TestNetworkWriter engine(ConsensusEngine chosen, List<Path> jars) {
        engine = chosen;
        engineJars = List.copyOf(jars);
        return this;
    }

    /** Adds a genesis customiser. It amends the {@link DefaultLedger}. */
    public TestNetworkWriter genesis(Consumer<Genesis.Builder> change) {
        genesisChanges = genesisChanges.andThen(change);
        return this;
    }

    /** Gives all nodes one passphrase, so that each can open the others' key files. */
    public TestNetworkWriter sharedPassphrase(String passphrase) {
        sharedPassphrase = Optional.of(passphrase);
        return this;
    }

    /** Sets the source of the nodes' keys, by name. None may have signed anything. Default: random keys. */
    public TestNetworkWriter keys(Function<String, Keys> byName) {
        keys = byName;
        return this;
    }

    /** Sets the governors, which may be none. Default: the validators' organisations. */
    public TestNetworkWriter governors(List<Governor> chosen) {
        governors = Optional.of(chosen);
        return this;
    }

    /** Writes the nodes, and the network's own genesis file last. The nodes' directories must not exist. */
    public Genesis write(List<Node> nodes) throws IOException {
        for (Node node : nodes) {
            requireAbsent(node);
        }
        if (!Files.isDirectory(directory)) {
            AtomicFiles.createOwnerOnlyDirectory(directory);
        }
        EngineJarFiles.replace(directory, engineJars);
        Genesis.Builder builder = genesisBuilder(nodes.get(0));
        List<Governor> ofValidators = new ArrayList<>();
        List<PublicKey> observers = new ArrayList<>();
        for (Node node : nodes) {
            Keys own = keys.apply(node.name());
            MemberCard card = writeNode(node, own);
            if (node.role() == Role.VALIDATOR) {
                builder.validator(card.validator());
                ofValidators.add(card.governor());
            } else if (node.role() == Role.OBSERVER) {
                builder.node(card.validator().node());
                observers.add(own.account().publicKey());
            }
        }
        List<Governor> seats = governors.orElse(ofValidators);
        if (engine.supportsReconfiguration() && !seats.isEmpty()) {
            builder.governance(Governance.byMajority(seats));
        }
        genesisChanges.accept(builder);
        Genesis genesis = withAccountsOf(observers, builder);
        for (Node node : nodes) {
            GenesisFile.save(directory.resolve(node.name()).resolve(GENESIS_FILE), genesis);
        }
        GenesisFile.save(directory.resolve(GENESIS_FILE), genesis);
        return genesis;
    }

    /** An observer of the genesis has no gatekeeper, so on a ledger with members the genesis admits its account. */
    private static Genesis withAccountsOf(List<PublicKey> observers, Genesis.Builder builder) {
        Genesis genesis = DefaultLedger.build(builder);
        if (!genesis.lists(Genesis.MEMBERS_CONTRACT)) {
            return genesis;
        }
        for (PublicKey key : observers) {
            AccountId id = AccountCodec.idOf(key);
            if (genesis.accounts().stream().noneMatch(listed -> listed.id().equals(id))) {
                builder.account(id, new AccountRecord(List.of(key), 1, List.of()));
            }
        }
        return builder.build();
    }

    private Genesis.Builder genesisBuilder(Node first) {
        try (NodeSettings settings = settingsOf(first)) {
            return settings.genesisBuilderWithApplication(network, engine.name(), List.of());
        }
    }

    /** Writes one node's directory, with the network's engine jars, and its genesis if that exists. The card is written last. */
    public MemberCard writeNode(Node node) throws IOException {
        return writeNode(node, keys.apply(node.name()));
    }

    private MemberCard writeNode(Node node, Keys own) throws IOException {
        requireAbsent(node);
        try (NodeSettings settings = settingsOf(node)) {
            AtomicFiles.createOwnerOnlyDirectory(settings.path(Setting.DIRECTORY));
            settings.ignoreInGit();
            EngineJarFiles.replace(settings.path(Setting.DIRECTORY), EngineJarFiles.in(directory));
            Map<Setting, String> values = new HashMap<>(node.settings());
            values.put(Setting.ENGINE_JARS, String.join(",", EngineJarFiles.namesIn(directory)));
            writeText(settings.file(SettingsFile.NAME), SettingsTemplate.of(settings, values));
            if (Files.exists(directory.resolve(GENESIS_FILE))) {
                AtomicFiles.replaceOwnerOnly(
                        settings.file(GENESIS_FILE), out -> Files.copy(directory.resolve(GENESIS_FILE), out));
            }
            MemberCard card = writeKeys(node.name(), own, settings);
            writeText(settings.file(MemberCard.FILE), JsonText.print(card.json()));
            return card;
        }
    }

    private MemberCard writeKeys(String name, Keys own, NodeSettings settings) throws IOException {
        String passphrase = sharedPassphrase.orElseGet(RandomPassphrases::generate);
        writeText(settings.path(Setting.PASSPHRASE_FILE), passphrase);
        char[] secret = passphrase.toCharArray();
        KeyFile.create(settings.path(Setting.KEYS), Map.of("node", own.node(), "validator", own.voting()), secret);
        new KeyUsageLog(settings.path(Setting.KEYS)).create(); // so that a quorum suffices for the first start
        KeyFile.create(settings.path(Setting.ACCOUNT), NodeSettings.ACCOUNT_KEY, own.account(), secret);
        KeyFile.create(settings.path(Setting.RECOVERY_KEY), NodeSettings.RECOVERY_KEY, own.recovery(), secret);
        return own.card(name);
    }

    private static PrivateKey newKey() {
        return PrivateKey.generate(JdkProvider.random());
    }

    private void requireAbsent(Node node) throws FileAlreadyExistsException {
        if (Files.exists(directory.resolve(node.name()))) {
            throw new FileAlreadyExistsException(directory.resolve(node.name()).toString());
        }
    }

    private NodeSettings settingsOf(Node node) {
        Map<Setting, String> values = new HashMap<>(node.settings());
        values.put(Setting.DIRECTORY, directory.resolve(node.name()).toString());
        return new NodeSettings("the setting ", values);
    }

    private static void writeText(Path file, String text) throws IOException {
        AtomicFiles.replaceOwnerOnly(file, out -> out.write(Bytes.utf8(text).toArray()));
    }
}
