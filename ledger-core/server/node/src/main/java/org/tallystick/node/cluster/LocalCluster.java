package org.tallystick.node.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.tallystick.api.ContractRefs;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.consensus.registry.EngineRegistry;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.KeyFile;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.node.FileWatermarkStore;
import org.tallystick.model.ContractCode;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Validator;
import org.tallystick.node.Setting;
import org.tallystick.node.internal.PortReservations;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.storage.KeyVault;
import org.tallystick.spi.storage.SigningWatermark;
import org.tallystick.storage.attachments.FileAttachmentStore;
import org.tallystick.storage.attachments.FileKeyVault;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import org.tallystick.support.Experimental;

/**
 * A local test network: real stores, real connections on 127.0.0.1, and the keys of all governors.
 *
 * <pre>{@code
 * try (LocalCluster cluster = LocalCluster.in(directory).contract(new Guestbook()).found().startAll()) {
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
    private final boolean hasSeparateOperators;
    private final Duration timeout;
    private final PortReservations ports;
    private final StartedNodes started;
    private final Set<String> unusedKeys = ConcurrentHashMap.newKeySet(); // by node name
    private final ClusterSettings settings;

    private LocalCluster(Builder builder, PortReservations ports, boolean isNew) {
        this.directory = builder.directory;
        this.file = ClusterFile.load(directory);
        this.genesis = GenesisFile.load(directory.resolve(ClusterPlan.GENESIS_FILE));
        this.engine = Optional.of(builder.plan.engine)
                .filter(chosen -> chosen.name().equals(genesis.engine()))
                .or(() -> EngineRegistry.load().find(genesis.engine()));
        this.contracts = List.copyOf(builder.contracts);
        this.hasSeparateOperators = builder.hasSeparateOperators;
        this.timeout = builder.timeout;
        this.ports = ports;
        this.started = new StartedNodes(file.names(), timeout);
        this.settings = ClusterSettings.load(directory);
        if (isNew) {
            unusedKeys.addAll(file.names());
        }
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
        return new LocalCluster(new Builder(directory), new PortReservations(), false);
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
        Ledger ledger = change.apply(builder(index)).open();
        started.add(index, new StartedNode.Embedded(ledger));
        return ledger;
    }

    /**
     * Starts a node in a separate process and returns immediately, stopping it first if it is running. The node logs to
     * {@code node.log} in its directory. It requires an engine that {@link EngineRegistry#load()} finds, and accepts all
     * code that the governors release.
     */
    @Experimental
    public ChildJvm spawn(int index) {
        stop(index);
        markUnusedKeys(index);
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

    /** Stops all nodes and releases the ports. The files are retained, so {@link Builder#found()} can resume the cluster. */
    @Override
    public void close() {
        try {
            started.close();
        } finally {
            ports.close();
        }
    }

    /**
     * Returns a node running in this JVM.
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
     * Returns a new, fully configured builder for a node that the caller opens and closes itself. If the genesis lists the
     * {@code attachments} contract, the node stores attachments in the {@code attachments} subdirectory. If the cluster has
     * {@linkplain Builder#setting settings}, the node has its extensions and gateway.
     */
    public LedgerBuilder builder(int index) {
        markUnusedKeys(index);
        List<InetSocketAddress> peers = IntStream.range(0, size())
                .filter(peer -> peer != index)
                .mapToObj(this::address)
                .toList();
        LedgerBuilder builder = new LedgerBuilder()
                .genesis(genesis)
                .identity(identity(index))
                .storage(storage(index))
                .watermarks(directory(index).resolve("watermarks"))
                .transport(NettyTransport.listen(address(index)).bootstrap(peers));
        engine.ifPresent(builder::engine);
        contracts.forEach(builder::contract);
        if (!hasSeparateOperators) {
            builder.acceptDecidedCode();
        }
        if (genesis.lists(AttachmentsContract.ID)) {
            builder.attachments(FileAttachmentStore.at(directory(index).resolve("attachments")), vault(index));
        }
        settings.installInto(builder, contracts, directory(index), () -> organisationKey(index));
        return builder;
    }

    /** Tells a new node that its keys have never signed, so that a quorum suffices for the first start. */
    private void markUnusedKeys(int index) {
        if (unusedKeys.remove(name(index)) && !Files.exists(directory(index))) {
            new FileWatermarkStore(directory(index).resolve("watermarks"))
                    .write(GenesisCodec.chainId(genesis), SigningWatermark.UNUSED);
        }
    }

    private PrivateKey organisationKey(int index) {
        int governor = file.governors().indexOf(name(index));
        return governor < 0 ? accountKey(name(index)) : governorKey(governor);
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

    /** Returns a node's data directory, which does not exist until the node first starts. */
    public Path directory(int index) {
        return directory.resolve(name(index));
    }

    /**
     * Returns a node's store, in the {@code store} subdirectory, for use with {@link org.tallystick.api.bootstrap.LedgerStores} while the
     * node is stopped.
     */
    public RocksDbStorage storage(int index) {
        return RocksDbStorage.at(directory(index).resolve("store"));
    }

    /** Returns the vault holding a node's attachment root key, stored in the file {@code vault}. */
    public KeyVault vault(int index) {
        return FileKeyVault.at(directory(index).resolve("vault"), file.keys().vaultPassphrase(index));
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
        return file.keys().identity(Objects.checkIndex(index, size()));
    }

    /** Returns a node's validator entry, for use in the genesis or a proposal. */
    public Validator validator(int index) {
        return identity(index).validator(name(index));
    }

    /**
     * Exports a node's keys to a new file, so that an application can open its own node using {@link Identity#openOrCreate}.
     *
     * @throws org.tallystick.crypto.KeyFileException if the file exists or cannot be written
     */
    public void exportIdentity(int index, Path keyFile, char[] passphrase) {
        Identity identity = identity(index);
        KeyFile.create(
                keyFile,
                Map.of(
                        "node",
                        identity.nodeKey(),
                        "validator",
                        identity.validatorKey().orElseThrow()),
                passphrase);
    }

    /** Returns a governor's account key. Governor indexes start at 0. */
    public PrivateKey governorKey(int governor) {
        return file.keys()
                .governor(Objects.checkIndex(governor, file.governors().size()));
    }

    /** Returns a governor's key for signing recoveries. */
    public PrivateKey recoveryKey(int governor) {
        return file.keys()
                .recovery(Objects.checkIndex(governor, file.governors().size()));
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
        private final Path directory;
        private final ClusterPlan plan = new ClusterPlan();
        private final List<Contract<?>> contracts = new ArrayList<>();
        private final Map<Setting, String> settings = new HashMap<>();
        private boolean hasSeparateOperators;
        private Duration timeout = DEFAULT_TIMEOUT;

        private Builder(Path directory) {
            this.directory = directory.toAbsolutePath();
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

        /** Adds version 1 of the given built-in contracts, such as {@code TokenContract.ID}, to the genesis. */
        public Builder builtInContracts(ContractId... ids) {
            return genesis(genesis -> List.of(ids).forEach(id -> genesis.contract(id, 1)));
        }

        /** Adds a genesis customiser, such as {@code Genesis.Builder::closedNetwork}. Customisers apply in the order added. */
        public Builder genesis(Consumer<Genesis.Builder> change) {
            plan.genesisChanges.add(change);
            return this;
        }

        /**
         * Sets a setting of an extension or of the gateway on all nodes, including spawned ones. A cluster with any setting
         * installs the {@link org.tallystick.node.NodeExtension}s on the class path, and a new one has their contracts in its
         * genesis. A node's account is that of the governor with its name, and otherwise {@link LocalCluster#accountKey} of its
         * name. Give {@link Setting#GATEWAY_LISTEN} the port 0, and look the gateway up with {@link Ledger#service}.
         *
         * @throws IllegalArgumentException for any other setting of the node, which the cluster controls
         */
        public Builder setting(Setting setting, String value) {
            if (Setting.builtIn().contains(setting) && !setting.key().startsWith("gateway.")) {
                throw new IllegalArgumentException(
                        "a cluster takes only settings of extensions and of the gateway, not " + setting);
            }
            settings.put(setting, Objects.requireNonNull(value, "value"));
            return this;
        }

        /** Makes each node in this JVM run only code that its own operator consents to. By default, nodes run all released code. */
        public Builder separateOperators() {
            hasSeparateOperators = true;
            return this;
        }

        /** Sets the timeout for the {@code await} methods and for each governance call. Default: two minutes. */
        public Builder timeout(Duration limit) {
            timeout = limit;
            return this;
        }

        /**
         * Creates the network and reserves the ports, without starting any node. An existing cluster in the directory is
         * resumed with its genesis and keys, and with its previous ports where they are free.
         *
         * @throws IllegalArgumentException if the names do not fit the numbers of nodes or the cluster in the directory
         * @throws UncheckedIOException if the directory cannot be written
         */
        public LocalCluster found() {
            PortReservations ports = new PortReservations();
            try {
                ClusterSettings chosen = new ClusterSettings(settings);
                plan.extensionContracts = chosen.contractsBesides(contracts, directory);
                boolean isNew = !ClusterFile.existsIn(directory);
                plan.createOrResume(directory, ports);
                chosen.save(directory);
                return new LocalCluster(this, ports, isNew);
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
