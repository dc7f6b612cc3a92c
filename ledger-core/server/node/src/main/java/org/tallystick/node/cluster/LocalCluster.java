package org.tallystick.node.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.tallystick.api.AccountClient;
import org.tallystick.api.ContractRefs;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.consensus.registry.EngineRegistry;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.node.DefaultWriter;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Genesis;
import org.tallystick.model.Validator;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.internal.PortReservations;
import org.tallystick.node.internal.StoreNames;
import org.tallystick.node.internal.setup.TestNetworkWriter;
import org.tallystick.node.internal.tenant.TenantFiles;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.storage.KeyVault;
import org.tallystick.storage.attachments.FileKeyVault;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import org.tallystick.support.Experimental;
import org.tallystick.support.internal.LocalPaths;

/**
 * A local test network: the default ledger, ordinary node directories, real connections on 127.0.0.1, and the keys of all
 * governors.
 *
 * <pre>{@code
 * try (LocalCluster cluster = LocalCluster.in(directory).contract(new Guestbook()).create().startAll()) {
 *     cluster.stop(3);
 *     cluster.node(0).account(cluster.accountKey("alice")).call(new Guestbook.Write("Hello")).join();
 *     cluster.start(3);
 *     cluster.awaitSameHead();
 * }
 * }</pre>
 *
 * <p>Nodes are indexed from 0: validators, then observers, then non-members. Each runs in this JVM ({@link #start}) or in a
 * separate process ({@link #spawn}), and retains its keys, directory and port across restarts. Clusters in any number of JVMs
 * can run concurrently.
 *
 * <p>Not for production: all keys are derived from a secret stored unencrypted in the cluster's directory. Thread-safe,
 * provided that threads start and stop different nodes.
 */
public final class LocalCluster implements AutoCloseable {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(2);

    private final Path directory;
    private final ClusterFile file;
    private final Genesis genesis;
    private final Optional<ConsensusEngine> engine;
    private final List<Contract<?>> contracts;
    private final Duration timeout;
    private final PortReservations ports;
    private final StartedNodes started;

    private LocalCluster(Builder builder, PortReservations ports) {
        this.directory = builder.directory;
        this.file = ClusterFile.load(directory);
        this.genesis = GenesisFile.load(directory.resolve(TestNetworkWriter.GENESIS_FILE));
        this.engine =
                Optional.of(builder.plan.engine).filter(chosen -> chosen.name().equals(genesis.engine()));
        this.contracts = List.copyOf(builder.contracts);
        this.timeout = builder.timeout;
        this.ports = ports;
        this.started = new StartedNodes(file.names(), timeout);
    }

    /** Returns a builder for a cluster that stores all its files in the given directory. */
    public static Builder in(Path directory) {
        return new Builder(directory);
    }

    /** Returns whether the directory contains a cluster. */
    public static boolean existsIn(Path directory) {
        return ClusterFile.existsIn(directory);
    }

    /**
     * Attaches to an existing cluster from a spawned process, with the same genesis, keys and addresses. The result changes no
     * file, reserves no port, tracks only the nodes that it starts, and installs no contracts on them.
     *
     * @throws UncheckedIOException if the directory has no cluster
     */
    public static LocalCluster attach(Path directory) {
        return new LocalCluster(new Builder(directory), new PortReservations());
    }

    /**
     * Starts all nodes in this JVM and returns this cluster, or closes it on failure. On a new ledger, blocks until the
     * validators are running, so that a test can stop any of them.
     */
    public LocalCluster startAll() {
        try {
            IntStream.range(0, size()).forEach(this::start);
            if (node(0).head().height() == 0) {
                int validators = genesis.config().validators().size();
                awaitRunning(IntStream.range(0, validators).toArray());
            }
            return this;
        } catch (RuntimeException e) {
            close(); // the caller's try-with-resources does not own the cluster yet
            throw e;
        }
    }

    /** Starts a node in this JVM, stopping it first if it is running. Propagates exceptions from {@link LedgerBuilder#open()}. */
    public Ledger start(int index) {
        return start(index, UnaryOperator.identity());
    }

    /** Starts a node with customisations for this start only, such as a different clock, extra contracts or a service. */
    public Ledger start(int index, UnaryOperator<LedgerBuilder> change) {
        stop(index);
        return start(index, change.apply(builder(index)));
    }

    /** Starts a node from the caller's own builder, for example one with a SQL projection, stopping it first if it is running. */
    public Ledger start(int index, LedgerBuilder builder) {
        stop(index);
        Ledger ledger = builder.open();
        started.add(index, new StartedNode.Embedded(ledger));
        return ledger;
    }

    /**
     * Starts a node in a separate process and returns immediately, stopping it first if it is running. The node logs to
     * {@code node.log} in its directory. It requires an engine that {@link EngineRegistry#load()} finds.
     */
    @Experimental
    public ChildJvm spawn(int index) {
        stop(index);
        AtomicReference<NodeProgress> progress = new AtomicReference<>(NodeProgress.STARTING);
        try {
            ChildJvm child = SpawnedNodeMain.command(directory(index))
                    .onLine(line -> NodeProgress.parse(line).ifPresent(progress::set))
                    .start(argumentsOf(index));
            started.add(index, new StartedNode.Spawned(child, () -> Optional.of(progress.get())));
            return child;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot spawn " + name(index), e);
        }
    }

    /**
     * Spawns a node with a custom main class. Its first two arguments are the cluster's directory, for {@link #attach}, and the
     * node's index. It should exit when its standard input closes. The {@code await} methods cannot observe its progress.
     */
    @Experimental
    public ChildJvm spawn(int index, ChildJvm.Command program) {
        stop(index);
        ChildJvm child = program.start(argumentsOf(index));
        started.add(index, new StartedNode.Spawned(child, Optional::empty));
        return child;
    }

    private List<String> argumentsOf(int index) {
        return List.of(directory.toString(), Integer.toString(index));
    }

    /** Gracefully stops a running node and blocks until it has stopped. A process is killed after ten seconds. */
    public void stop(int index) {
        started.remove(index).ifPresent(StartedNode::stop);
    }

    /** Kills a spawned node with SIGKILL and blocks until it has exited. A node in this JVM is stopped instead. */
    public void kill(int index) {
        started.remove(index).ifPresent(StartedNode::kill);
    }

    /** Stops all nodes. They can be started again. */
    public void stopAll() {
        started.stopAll();
    }

    /** Stops all nodes and releases the ports. The files are retained, so {@link Builder#create()} can resume the cluster. */
    @Override
    public void close() {
        try {
            started.close();
        } finally {
            ports.close();
        }
    }

    /**
     * Returns a node running in this JVM. Its logs and key-value stores write with the node's account.
     *
     * @throws IllegalStateException if it is stopped or spawned
     */
    public Ledger node(int index) {
        return started.ledger(index);
    }

    /** Returns the nodes running in this JVM, in index order. */
    public List<Ledger> nodes() {
        return started.ledgers();
    }

    /**
     * Passes a governance proposal through the first of {@link #nodes()}. The first governor proposes, and the others approve
     * in order until the threshold is reached. On return, the calls have executed on that node, unless they are waiting for the
     * governance delay or for a new validator to be ready.
     *
     * @throws IllegalStateException if a call reverts, if the ledger has no governors, or if no node runs in this JVM
     * @throws java.util.concurrent.CompletionException if a governor's call has no outcome within the timeout
     */
    public void decide(Call<?>... calls) {
        decideThrough(firstNode(), calls);
    }

    private Ledger firstNode() {
        return nodes().stream()
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("a decision needs a node in this JVM; " + this));
    }

    /** Like {@link #decide}, but submits through the given node. */
    public void decideThrough(Ledger node, Call<?>... calls) {
        decisions().decide(node, calls);
    }

    /**
     * Uploads and releases a contract or a new version, and blocks until it is active on the first node in this JVM. The release
     * has no grace period, so a quorum suffices. Throws the same exceptions as {@link #decide} and {@link LedgerGovernance#upload}.
     */
    public ContractCode release(Contract<?> contract) {
        return releaseThrough(firstNode(), contract);
    }

    /** Like {@link #release}, but submits through the given node. */
    public ContractCode releaseThrough(Ledger node, Contract<?> contract) {
        return decisions().release(node, contract);
    }

    private ClusterGovernance decisions() {
        return new ClusterGovernance(
                IntStream.range(0, file.governors().size())
                        .mapToObj(this::governorKey)
                        .toList(),
                timeout);
    }

    /**
     * Blocks until nodes have the final block at a height.
     *
     * @param indexes the nodes; none for all that are started
     * @throws IllegalStateException after the timeout, with the state of each node; immediately if an awaited process has exited
     */
    public void awaitHeight(long height, int... indexes) {
        started.await("height " + height, indexes, all -> all.stream().allMatch(node -> node.height() >= height));
    }

    /** Blocks until the nodes are in sync and see a quorum; otherwise behaves like {@link #awaitHeight}. */
    public void awaitRunning(int... indexes) {
        started.await("the nodes to run", indexes, all -> all.stream().allMatch(NodeProgress::running));
    }

    /** Blocks until the nodes have the same head block, and thus the same state; otherwise behaves like {@link #awaitHeight}. */
    public void awaitSameHead(int... indexes) {
        started.await("the same last block", indexes, NodeProgress::haveTheSameHead);
    }

    /**
     * Returns a new, fully configured builder for a node that the caller opens and closes itself. It follows the settings
     * in the node's directory, as {@code tallystick run} does, but has no SQL projection.
     */
    public LedgerBuilder builder(int index) {
        NodeSettings settings = settings(index);
        try {
            LedgerBuilder builder = settings.builder(contracts).service(new SettingsService(settings));
            engine.ifPresent(builder::engine);
            // An observer has no gatekeeper of its own, so the first validator's organisation admits its keys.
            builder.gatekeeper(ledger -> ledger.account(file.keys().of(name(0)).account()))
                    .gatekeeper(ledger -> ledger.account(identity(0).nodeKey()));
            return settings.addServices(builder, Optional.empty());
        } catch (RuntimeException e) {
            settings.close();
            throw e;
        }
    }

    private NodeSettings settings(int index) {
        try {
            return NodeSettings.load(directory(index), Map.of());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the settings of " + name(index), e);
        }
    }

    /** Supplies the node's account, and closes the settings. Added before the extensions' services, so that it closes after them. */
    private record SettingsService(NodeSettings settings) implements DefaultWriter {
        @Override
        public AccountClient account(Ledger ledger) {
            return settings.client(ledger);
        }

        @Override
        public void start(Ledger ledger) {}

        @Override
        public void close() {
            settings.close();
        }
    }

    /** Returns the genesis, which is also stored as {@code genesis.json} in the cluster's directory. */
    public Genesis genesis() {
        return genesis;
    }

    /** Returns the number of nodes, running or not. */
    public int size() {
        return file.names().size();
    }

    /** Returns a node's name, which is also its directory name and, for a validator, its organisation name. */
    public String name(int index) {
        return file.names().get(index);
    }

    /** Returns a node's directory, with its keys, settings and data. */
    public Path directory(int index) {
        return directory.resolve(name(index));
    }

    /**
     * Returns a node's store, in the {@code store} subdirectory, for use with {@link org.tallystick.api.bootstrap.LedgerStores} while the
     * node is stopped.
     */
    public RocksDbStorage storage(int index) {
        return RocksDbStorage.at(directory(index).resolve(StoreNames.DIRECTORY));
    }

    /** Returns the vault holding a node's attachment root key, stored in the file {@code vault}. */
    public KeyVault vault(int index) {
        return FileKeyVault.at(
                directory(index).resolve(TenantFiles.VAULT),
                file.keys().passphrase().toCharArray());
    }

    /** Returns a node's peer-to-peer listen address. */
    public InetSocketAddress address(int index) {
        return PortReservations.addressOf(file.ports().get(index));
    }

    /** Reserves an additional port on 127.0.0.1, for example for a gateway, until the cluster is closed. */
    public int reservePort() {
        return ports.reserve();
    }

    /** Reserves the preferred port if it is free, or else any other. */
    public int reservePort(int preferred) {
        return ports.reserve(preferred);
    }

    /** Returns a node's keys. Observers and non-members also have a validator key, so that the governors can promote them. */
    public Identity identity(int index) {
        return file.keys().of(name(index)).identity();
    }

    /** Returns a node's validator entry, for use in the genesis or a proposal. */
    public Validator validator(int index) {
        return identity(index).validator(name(index));
    }

    /** Returns a governor's account key. Governor indexes start at 0. */
    public PrivateKey governorKey(int governor) {
        return file.keys().of(file.governors().get(governor)).account();
    }

    /** Returns a governor's key for signing recoveries. */
    public PrivateKey recoveryKey(int governor) {
        return file.keys().of(file.governors().get(governor)).recovery();
    }

    /** Derives an account key from a name. The key is identical in all processes of this cluster and unique to the cluster. */
    public PrivateKey accountKey(String name) {
        return file.keys().account(name);
    }

    /** The health and height of each node, on one line. */
    @Override
    public String toString() {
        return started.toString();
    }

    /** Builder for a cluster. The default is four validators, each of which is a governor. Not thread-safe. */
    public static final class Builder {
        private static final Set<Setting> CONTROLLED_SETTINGS = Set.of(
                Setting.DIRECTORY, Setting.GENESIS, Setting.LISTEN, Setting.PEERS, Setting.PROJECTION, Setting.TENANTS);

        private final Path directory;
        private final ClusterPlan plan = new ClusterPlan();
        private final List<Contract<?>> contracts = new ArrayList<>();
        private Duration timeout = DEFAULT_TIMEOUT;

        private Builder(Path directory) {
            this.directory = LocalPaths.absolute(directory);
        }

        /** Sets the number of validators, at least 1. Default: 4. */
        public Builder validators(int count) {
            plan.validators = count;
            return this;
        }

        /** Sets the number of non-voting nodes admitted by the genesis. Default: 0. */
        public Builder observers(int count) {
            plan.observers = count;
            return this;
        }

        /** Sets the number of nodes that are not in the genesis, to be admitted later or rejected. Default: 0. */
        public Builder nonMembers(int count) {
            plan.nonMembers = count;
            return this;
        }

        /** Sets the node names, which must be valid directory names. Default: {@code node-0}, {@code node-1}, and so on. */
        public Builder names(String... names) {
            plan.names = Optional.of(List.of(names));
            return this;
        }

        /**
         * Sets the governors' names; proposals need a majority. Pass none for a ledger without governors. Default: the
         * validators' names. A ledger whose engine cannot change its validators never has governors.
         */
        public Builder governors(String... names) {
            plan.governors = Optional.of(List.of(names));
            return this;
        }

        /** Sets the network name. Default: {@code local}. */
        public Builder network(String name) {
            plan.network = name;
            return this;
        }

        /** Sets the consensus engine of all nodes. Default: {@code bft}. */
        public Builder engine(ConsensusEngine engine) {
            plan.engine = engine;
            return this;
        }

        /** Adds a contract's code to a new cluster's genesis and registers its typed client on all nodes. */
        public Builder contract(Contract<?> contract) {
            contracts.add(contract);
            return genesis(genesis -> genesis.contract(ContractRefs.of(contract)));
        }

        /** Adds a genesis customiser, such as {@code Genesis.Builder::openNetwork}. Customisers apply in the order added. */
        public Builder genesis(Consumer<Genesis.Builder> change) {
            plan.genesisChanges.add(change);
            return this;
        }

        /**
         * Sets a setting on all nodes, including spawned ones. A new cluster's genesis has the contracts that the
         * {@link org.tallystick.node.NodeExtension}s need with these settings. A node's account is that of the governor with its
         * name, if there is one. Give {@link Setting#GATEWAY_LISTEN} the port 0, and look the gateway up with {@link Ledger#service}.
         *
         * @throws IllegalArgumentException for {@code directory}, {@code genesis}, {@code listen}, {@code peers}, {@code projection}
         *     and {@code tenants}
         */
        public Builder setting(Setting setting, String value) {
            if (CONTROLLED_SETTINGS.contains(setting)) {
                throw new IllegalArgumentException(
                        "the cluster controls the setting " + setting.key() + "; leave it out");
            }
            plan.settings.put(setting, Objects.requireNonNull(value, "value"));
            return this;
        }

        /** Makes each node run only code that its own operator consents to. By default, nodes run all released code. */
        public Builder separateOperators() {
            return setting(Setting.ACCEPT_DECIDED_CODE, "false");
        }

        /** Sets the timeout for the {@code await} methods and for each governance call. Default: two minutes. */
        public Builder timeout(Duration limit) {
            timeout = limit;
            return this;
        }

        /**
         * Creates the network and reserves the ports, without starting any node. An existing cluster in the directory is
         * resumed with its genesis, keys and settings, and with its previous ports where they are free.
         *
         * @throws IllegalArgumentException if the names do not fit the numbers of nodes or the cluster in the directory
         * @throws UncheckedIOException if the directory cannot be written
         */
        public LocalCluster create() {
            PortReservations ports = new PortReservations();
            try {
                plan.createOrResume(directory, ports);
                return new LocalCluster(this, ports);
            } catch (IOException e) {
                ports.close();
                throw new UncheckedIOException("cannot create a cluster in " + directory, e);
            } catch (RuntimeException e) {
                ports.close();
                throw e;
            }
        }
    }
}
