package org.tallystick;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.api.TrustFile;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.contract.Contract;
import org.tallystick.internal.common.runtime.DedicatedThread;
import org.tallystick.internal.common.runtime.Preloader;
import org.tallystick.internal.common.runtime.ServiceFutures;
import org.tallystick.internal.common.text.Names;
import org.tallystick.internal.node.NodeClasses;
import org.tallystick.model.Genesis;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Validator;
import org.tallystick.node.ExtensionRegistry;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.SettingsFile;
import org.tallystick.node.internal.DevelopmentReleases;
import org.tallystick.node.internal.LossRemedy;
import org.tallystick.node.internal.TrustFileService;
import org.tallystick.node.internal.setup.ChangedContracts;
import org.tallystick.projection.SqlProjection;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import org.tallystick.support.ThrottledLogger;
import org.tallystick.support.internal.LocalPaths;

/**
 * The options of a {@link Tallystick} ledger; see {@link Tallystick#builder}. All have defaults. They override the file
 * {@code tallystick.properties} in the directory, and apply to one opening unless they are documented otherwise. Not thread-safe.
 */
public final class TallystickBuilder {
    private static final String CONTROL_SERVER = "org.tallystick.cli.ControlServer";
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration READY_POLL_INTERVAL = Duration.ofMillis(100);

    private final Path directory;
    private final List<Contract<?>> contracts = new ArrayList<>();
    private final Map<String, String> values = new HashMap<>();
    private Map<String, String> environment = Map.of();
    private Optional<char[]> passphrase = Optional.empty();
    private Optional<String> name = Optional.empty();
    private boolean servesCli = true;
    private String network = "ledger";
    private Consumer<Genesis.Builder> genesisCustomizer = genesis -> {};
    private Consumer<LedgerBuilder> nodeCustomizer = node -> {};

    TallystickBuilder(Path directory) {
        this.directory = LocalPaths.absolute(directory).normalize();
    }

    /**
     * Adds the application's smart contracts, for typed calls, queries and events. A new ledger starts with their code. On an
     * existing one, a new or edited contract runs only after a {@linkplain Tallystick#release release}, or in
     * {@linkplain #development development mode}; until then the log and the node's health have a warning. An edit
     * that keeps the active version number fails the opening instead, if this node's account is the only governor.
     */
    public TallystickBuilder contracts(Contract<?>... added) {
        contracts.addAll(List.of(added));
        return this;
    }

    /**
     * Sets whether opening releases new and edited contracts, even if their version number is unchanged. Defaults to false. It
     * releases nothing, and logs a warning, unless this node is the ledger's only validator and its account the only governor.
     * Development mode also logs each revert and exception of a contract with its source lines, and stores attachments
     * without the setting {@code attachment-mirror}.
     */
    public TallystickBuilder development(boolean enabled) {
        return setting(Setting.DEVELOPMENT.key(), Boolean.toString(enabled));
    }

    /**
     * Sets the passphrase of the key files, which every later opening then needs. The array is copied. By default, a random
     * passphrase is stored next to the keys, so that only the files' permissions protect them.
     *
     * @throws IllegalArgumentException if it is empty
     */
    public TallystickBuilder passphrase(char[] value) {
        if (value.length == 0) {
            throw new IllegalArgumentException("the passphrase is empty");
        }
        passphrase = Optional.of(value.clone());
        return this;
    }

    /**
     * Sets the address on which other nodes connect, such as {@code 0.0.0.0:30303}. Only the ledger's validators are admitted.
     * Defaults to a free port on the loopback interface. Without {@link #peers}, that port opens only when
     * {@link org.tallystick.api.LedgerOperations#listenAddress()} is first called.
     */
    public TallystickBuilder listen(String hostAndPort) {
        return setting(Setting.LISTEN.key(), hostAndPort);
    }

    /** Sets the addresses of other nodes of the ledger, each {@code HOST:PORT}. They tell this node about the remaining ones. */
    public TallystickBuilder peers(String... hostsAndPorts) {
        return setting(Setting.PEERS.key(), String.join(",", List.of(hostsAndPorts)));
    }

    /**
     * Starts the HTTP gateway and block explorer on an address such as {@code 127.0.0.1:8640}; there is none by default. Clients
     * must sign in as a governor or a reader, unless the {@linkplain #setting setting} {@code gateway.public} is {@code all}.
     * An address that other machines can reach also needs {@code gateway.key-store} and {@code gateway.addresses}.
     */
    public TallystickBuilder gateway(String hostAndPort) {
        return setting(Setting.GATEWAY_LISTEN.key(), hostAndPort);
    }

    /**
     * Lets this node run all contract code that the governors release, which trusts them with this process. Use it on further
     * nodes of your own. By default, a node runs only the code of the genesis, of its {@link #contracts}, and of releases that
     * its own account has approved.
     */
    public TallystickBuilder acceptDecidedCode() {
        return setting(Setting.ACCEPT_DECIDED_CODE.key(), "true");
    }

    /**
     * Sets whether the CLI can reach the open ledger, through a Unix domain socket in its directory. Defaults to true. Only the
     * process's user can connect, and its commands are signed with {@link Tallystick#account()}. Has no effect on the module path.
     */
    public TallystickBuilder cli(boolean enabled) {
        servesCli = enabled;
        return this;
    }

    /**
     * Sets the name of this node as a validator and governor. Applies only when its keys are created. Defaults to {@code node-}
     * and eight characters derived from its key.
     *
     * @throws IllegalArgumentException for an {@linkplain Validator invalid name}
     */
    public TallystickBuilder name(String value) {
        Names.require(value, "a node's name");
        name = Optional.of(value);
        return this;
    }

    /** Sets the ledger's name in the genesis. Applies only when the ledger is created. Defaults to {@code ledger}. */
    public TallystickBuilder network(String value) {
        network = Objects.requireNonNull(value, "network");
        return this;
    }

    /**
     * Sets any setting of a standalone node, such as {@code keep-blocks} or {@code gateway.public}. Opening fails for an unknown
     * key or an invalid value. Unlike in a standalone node, {@code projection} defaults to false; it needs the dependency
     * {@code com.h2database:h2}, and ignores {@code database.url}.
     */
    public TallystickBuilder setting(String key, String value) {
        values.put(Objects.requireNonNull(key, "key"), Objects.requireNonNull(value, key));
        return this;
    }

    /**
     * Lets variables such as {@code TALLYSTICK_LISTEN} override the settings, as they do for the CLI; pass {@code System.getenv()}.
     * They never change the directory. By default, the environment is ignored.
     */
    public TallystickBuilder environment(Map<String, String> variables) {
        environment = Map.copyOf(variables);
        return this;
    }

    /**
     * Amends the genesis, for example with a time zone or {@link Genesis.Builder#openNetwork()}. Called only when the ledger is
     * created, after its validator, governor and contracts are set. Several customizers run in order.
     */
    public TallystickBuilder genesis(Consumer<Genesis.Builder> customizer) {
        genesisCustomizer = genesisCustomizer.andThen(customizer);
        return this;
    }

    /** Gives access to the configured {@link LedgerBuilder} just before it opens the node. Several customizers run in order. */
    public TallystickBuilder customize(Consumer<LedgerBuilder> customizer) {
        nodeCustomizer = nodeCustomizer.andThen(customizer);
        return this;
    }

    /**
     * Opens the ledger in the directory, and creates it if there is none. Blocks uninterruptibly until the only validator is ready
     * for calls. A node of a ledger with other validators does not wait for them; see {@link Ledger#ready()}.
     *
     * @throws StorageException if another process has the directory open, or data that it had is missing
     * @throws LedgerException if a setting, the passphrase or an address is wrong, a {@linkplain #contracts contract} was edited
     *     without a new version number, or development mode cannot release it
     * @throws IllegalArgumentException if a contract of a new ledger fails the code check; lists each problem with its line
     */
    public Tallystick open() {
        return open(Optional.empty());
    }

    /**
     * Opens a further node of an existing ledger, and creates its keys and its {@linkplain Tallystick#card() card} if it has none.
     * The node connects and catches up once a governor has passed that card to {@link Tallystick#addValidators}. The genesis, the
     * {@link #listen} address and the {@link #peers} are stored in the directory, so later starts may use this method or {@link #open()}.
     *
     * <p>A new node follows only a chain that passes through the file's checkpoint, and does not vote before. A node that has
     * caught up ignores the checkpoint.
     *
     * @param trustFile a copy of another node's {@link Tallystick#trustFile()}, or the genesis file of a new network. It decides
     *     whom this node trusts, and which code it runs, so transfer it over a secure channel. If it lists peers, they are the
     *     default for {@link #peers}
     * @throws LedgerException if the directory has another ledger, or as for {@link #open()}
     */
    public Tallystick join(Path trustFile) {
        return open(Optional.of(TrustFile.load(trustFile)));
    }

    private Tallystick open(Optional<TrustFile> joined) {
        return DedicatedThread.call("open", () -> {
            try (Preloader preloader = new Preloader()) {
                NodeClasses.preload(preloader);
                SettingsFile given = readSettings(joined.map(TrustFile::peers).orElse(List.of()));
                boolean hasNetwork =
                        given.own().containsKey(Setting.LISTEN) || given.own().containsKey(Setting.PEERS);
                if (joined.isPresent() && !hasNetwork) {
                    throw new LedgerException("a node that joins must reach the others; call peers(\"HOST:PORT\")");
                }
                NodeSettings settings = nodeSettings(given); // checks the versions of the libraries
                NodeClasses.preloadBouncyCastle(preloader);
                preloader.start("rocksdb", RocksDbStorage::preloadNativeLibrary);
                return open(NodeDirectory.lock(settings), joined, hasNetwork);
            } catch (IOException e) {
                throw new StorageException(StorageException.Kind.IO, "cannot use " + directory + ": " + e, e);
            }
        });
    }

    private SettingsFile readSettings(List<String> defaultPeers) throws IOException {
        Map<String, String> all = SettingsFile.read(directory);
        if (!defaultPeers.isEmpty()) {
            all.putIfAbsent(Setting.PEERS.key(), String.join(",", defaultPeers));
        }
        all.putAll(values);
        return SettingsFile.of(all, environment, ExtensionRegistry.discover());
    }

    /** Validates the addresses too, so that a typing error creates nothing. */
    private NodeSettings nodeSettings(SettingsFile given) {
        Map<Setting, String> own =
                new HashMap<>(Map.of(Setting.LISTEN, NodeDirectory.ANY_LOOPBACK_PORT, Setting.PROJECTION, "false"));
        own.putAll(given.own());
        own.put(Setting.DIRECTORY, directory.toString());
        NodeSettings settings = new NodeSettings("the setting ", own, given.ofApplication());
        if (settings.flag(Setting.TENANTS)) {
            throw settings.wrong(Setting.TENANTS, "Tallystick.open runs one ledger; use NodeHost for many");
        }
        settings.transport();
        settings.gateway();
        Path passphraseFile = settings.path(Setting.PASSPHRASE_FILE);
        if (passphrase.isEmpty() && settings.hasKey(Setting.KEYS) && Files.notExists(passphraseFile)) {
            throw new LedgerException("the keys in " + directory + " need a passphrase, and there is no "
                    + passphraseFile + "; pass it to Tallystick.builder(directory).passphrase, or restore that file");
        }
        return passphrase.map(settings::withPassphrase).orElse(settings);
    }

    private Tallystick open(NodeDirectory home, Optional<TrustFile> joined, boolean hasNetwork) throws IOException {
        List<Contract<?>> own = List.copyOf(contracts);
        UnreleasedContracts unreleased = new UnreleasedContracts(own);
        Optional<Ledger> opened = Optional.empty();
        try {
            if (joined.isPresent()) {
                home.join(joined.get());
            }
            home.createIfAbsent(name, network, own, genesisCustomizer);
            Ledger ledger = openNode(home, own, unreleased, hasNetwork);
            opened = Optional.of(ledger);
            AccountClient account = home.settings().client(ledger);
            boolean isReady = awaitSoleValidator(ledger, home, hasNetwork);
            if (home.settings().flag(Setting.DEVELOPMENT)) {
                releaseEdits(new DevelopmentReleases(ledger, account), isReady, own);
            }
            rejectChangedContracts(ledger, account, home.settings(), own);
            if (isReady) {
                unreleased.refresh(ledger);
            }
            TrustFileService trust = TrustFileService.of(ledger).orElseThrow();
            if (Files.notExists(trust.file())) {
                trust.updateEpoch();
            }
            GovernanceWorker worker = new GovernanceWorker(ledger, home.settings(), unreleased);
            worker.start();
            return new Tallystick(ledger, account, home, worker, trust, hasNetwork);
        } catch (IOException | RuntimeException | Error e) {
            try (home) {
                opened.ifPresent(Ledger::close);
            }
            throw e;
        }
    }

    private static void rejectChangedContracts(
            Ledger ledger, AccountClient account, NodeSettings settings, List<Contract<?>> own) {
        String release = "open the ledger, and call ledger.release(contract).join()";
        if (new DevelopmentReleases(ledger, account).obstacle().isEmpty()) {
            release += ". While you develop, Tallystick.builder(directory).development(true) releases each edit";
        }
        ChangedContracts changed = new ChangedContracts(ledger, settings);
        changed.reject(own, new ChangedContracts.Remedies(release, "leave it out of Tallystick.open or contracts"));
        changed.rejectInApplication();
    }

    private Ledger openNode(
            NodeDirectory home, List<Contract<?>> own, UnreleasedContracts unreleased, boolean hasNetwork) {
        NodeSettings settings = home.settings();
        Optional<SqlProjection> projection =
                settings.flag(Setting.PROJECTION) ? Optional.of(SqlProjection.embedded(directory)) : Optional.empty();
        LedgerBuilder node = settings.builder(own).service(unreleased).service(LossRemedy.EMBEDDED);
        if (!hasNetwork) {
            node.transport(OnDemandNetwork.of(settings.transport()));
        }
        settings.addServices(node, projection);
        if (servesCli) {
            controlServer(settings).ifPresent(node::service);
        }
        nodeCustomizer.accept(node);
        try {
            return node.open();
        } catch (StorageException e) {
            throw e.kind() == StorageException.Kind.LOST ? home.lost(withJavaRemedy(e.getMessage()), e) : e;
        }
    }

    /** The CLI's commands run in the node's process. Its module cannot be required, since it needs the optional extensions. */
    private static Optional<LedgerService> controlServer(NodeSettings settings) {
        try {
            Class<? extends LedgerService> type = Class.forName(CONTROL_SERVER).asSubclass(LedgerService.class);
            return Optional.of(type.getConstructor(NodeSettings.class).newInstance(settings));
        } catch (ReflectiveOperationException e) {
            ThrottledLogger.of(TallystickBuilder.class).debug("the CLI cannot reach this node", e);
            return Optional.empty();
        }
    }

    /** The node's messages name the builder methods that this class calls with the setting's value. */
    private static String withJavaRemedy(String message) {
        String text = LossRemedy.EMBEDDED.reword(message);
        return text.endsWith(".") ? text : text + ".";
    }

    /**
     * Waits until a ledger's only validator accepts calls, and returns whether it does. One that has lost blocks waits for peers
     * that have them, so it fails here if no peer can reach it.
     */
    private static boolean awaitSoleValidator(Ledger ledger, NodeDirectory home, boolean hasNetwork) {
        List<Validator> validators = ledger.config().validators().validators();
        if (validators.size() > 1 || !validators.get(0).node().equals(ledger.nodeId())) {
            return false;
        }
        for (long left = READY_TIMEOUT.dividedBy(READY_POLL_INTERVAL); left > 0; left--) {
            Health health = ledger.health();
            if (health.reason().flatMap(reason -> reason.detail("lossCode")).isPresent()) {
                if (hasNetwork) {
                    return false;
                }
                throw home.lost(withJavaRemedy(health.describe()), null);
            } else if (!health.isLive()) {
                throw new LedgerException(health.describe());
            } else if (becomesReady(ledger)) {
                return true;
            }
        }
        return false;
    }

    private static boolean becomesReady(Ledger ledger) {
        var ready = ledger.ready();
        try {
            ServiceFutures.join(ready, READY_POLL_INTERVAL);
            return true;
        } catch (CompletionException e) {
            ready.cancel(false);
            return ledger.health().isRunning();
        }
    }

    private void releaseEdits(DevelopmentReleases releases, boolean isReady, List<Contract<?>> own) {
        Optional<String> obstacle =
                releases.obstacle().or(() -> isReady ? Optional.empty() : Optional.of("the node is not ready"));
        if (obstacle.isPresent()) {
            UnreleasedContracts.warn("Development mode releases nothing, since " + obstacle.get()
                    + ". Turn it off, and release contracts with ledger.release.");
            return;
        }
        try {
            releases.release(own);
        } catch (LedgerException e) {
            throw new LedgerException(
                    "development mode cannot release the edited contracts: " + e.getMessage()
                            + ". The ledger is unchanged. Fix this, or for a new, empty ledger delete the whole"
                            + " directory " + directory,
                    e);
        }
    }
}
