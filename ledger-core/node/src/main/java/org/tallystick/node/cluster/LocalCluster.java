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
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBuilder;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.KeyFile;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.ContractCode;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Validator;
import org.tallystick.node.internal.BuiltInEngines;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.storage.KeyVault;
import org.tallystick.storage.attachments.FileAttachmentStore;
import org.tallystick.storage.attachments.FileKeyVault;
import org.tallystick.storage.rocksdb.RocksDbStorage;

/**
 * A ledger with all its nodes on this machine: real stores, real connections on 127.0.0.1, and the keys of all governors.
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
 * <p>Nodes have indexes from 0: first the validators, then the observers, then the outsiders. Each runs in this JVM ({@link
 * #start}) or in a process of its own ({@link #spawn}), and keeps its keys, directory and port through restarts. Clusters in
 * any number of JVMs can run at the same time.
 *
 * <p>All keys follow from a secret that lies unencrypted in the cluster's directory, so this is not for production. Safe for use
 * by several threads, as long as they start and stop different nodes.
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

    private LocalCluster(Builder builder, PortReservations ports) {
        this.directory = builder.directory;
        this.file = ClusterFile.load(directory);
        this.genesis = GenesisFile.load(directory.resolve(ClusterPlan.GENESIS_FILE));
        this.engine = Optional.of(builder.plan.engine)
                .filter(chosen -> chosen.name().equals(genesis.engine()))
                .or(() -> BuiltInEngines.named(genesis.engine()));
        this.contracts = List.copyOf(builder.contracts);
        this.hasSeparateOperators = builder.hasSeparateOperators;
        this.timeout = builder.timeout;
        this.ports = ports;
        this.started = new StartedNodes(file.names(), timeout);
    }

    /** Begins to describe a cluster that keeps all its files in a directory. */
    public static Builder in(Path directory) {
        return new Builder(directory);
    }

    /** Whether a cluster has been founded in a directory. */
    public static boolean existsIn(Path directory) {
        return ClusterFile.existsIn(directory);
    }

    /**
     * The cluster in a directory as a spawned program sees it: the same genesis, keys and addresses. It changes no file, reserves
     * no port, knows only the nodes that it starts itself, and installs no contracts on them.
     *
     * @throws UncheckedIOException if the directory has no cluster
     */
    public static LocalCluster attach(Path directory) {
        return new LocalCluster(new Builder(directory), new PortReservations());
    }

    /**
     * Starts all nodes in this JVM, and returns this cluster; closes it after a failure. On a new ledger this blocks until the
     * validators run: they must all have met once before any of them can be missed.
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
            close(); // the caller's try-with-resources has not got the cluster yet
            throw e;
        }
    }

    /** Starts a node in this JVM; a node that runs is stopped first. Throws what {@link LedgerBuilder#open()} throws. */
    public Ledger start(int index) {
        return start(index, UnaryOperator.identity());
    }

    /** The same with changes for this start only, such as another clock, further contracts or a service. */
    public Ledger start(int index, UnaryOperator<LedgerBuilder> change) {
        stop(index);
        Ledger ledger = change.apply(builder(index)).open();
        started.add(index, new StartedNode.Embedded(ledger));
        return ledger;
    }

    /**
     * Starts a node in a process of its own, and returns at once; a node that runs is stopped first. The node logs to {@code
     * node.log} in its directory. It needs a built-in engine, and accepts all code that the governors release.
     */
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
     * The same with a program of the application. Its first two arguments are the cluster's directory, for {@link #attach}, and
     * the node's index. It should end when its standard input does. The {@code await} methods cannot see its progress.
     */
    public ChildJvm spawn(int index, ChildJvm.Command program) {
        stop(index);
        ChildJvm child = program.start(argumentsOf(index));
        started.add(index, new StartedNode.Spawned(child, Optional::empty));
        return child;
    }

    private List<String> argumentsOf(int index) {
        return List.of(directory.toString(), Integer.toString(index));
    }

    /** Stops a node in good order, if it runs, and blocks until it is gone. A process is killed after ten seconds. */
    public void stop(int index) {
        started.remove(index).ifPresent(StartedNode::stop);
    }

    /** Ends a spawned node with SIGKILL, and blocks until it is gone. A node in this JVM cannot be killed, and is stopped. */
    public void kill(int index) {
        started.remove(index).ifPresent(StartedNode::kill);
    }

    /** Stops all nodes. They can be started again. */
    public void stopAll() {
        started.stopAll();
    }

    /** Stops all nodes for good, and releases the ports. The files stay, so {@link Builder#found()} can resume the cluster. */
    @Override
    public void close() {
        try {
            started.close();
        } finally {
            ports.close();
        }
    }

    /**
     * A node that runs in this JVM.
     *
     * @throws IllegalStateException if it is stopped or spawned
     */
    public Ledger node(int index) {
        return started.ledger(index);
    }

    /** The nodes that run in this JVM, in the order of their indexes. */
    public List<Ledger> nodes() {
        return started.ledgers();
    }

    /**
     * Has the governors decide on calls through the first of {@link #nodes()}. The first governor proposes, and the others approve
     * in their order until there are enough. When this returns the calls have run on that node, unless they wait for the delay of
     * decisions or for a new validator to be ready.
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

    /** The same as {@link #decide}, through a given node. */
    public void decideThrough(Ledger node, Call<?>... calls) {
        decisions().decide(node, calls);
    }

    /**
     * Uploads a contract or a new version of one, has the governors release it, and blocks until it is in force on the first node
     * in this JVM. Throws as {@link #decide} and {@link LedgerGovernance#upload}.
     */
    public ContractCode release(Contract<?> contract) {
        return releaseThrough(firstNode(), contract);
    }

    /** The same as {@link #release}, through a given node. */
    public ContractCode releaseThrough(Ledger node, Contract<?> contract) {
        return decisions().release(node, contract);
    }

    private Decisions decisions() {
        return new Decisions(
                IntStream.range(0, file.governors().size())
                        .mapToObj(this::governorKey)
                        .toList(),
                timeout);
    }

    /**
     * Blocks until nodes have the final block at a height.
     *
     * @param indexes the nodes; none for all that are started
     * @throws IllegalStateException after the timeout, with the state of each node; at once if an awaited process has ended
     */
    public void awaitHeight(long height, int... indexes) {
        started.await("height " + height, indexes, all -> all.stream().allMatch(node -> node.height() >= height));
    }

    /** Blocks until nodes are synchronized and see a quorum; otherwise as {@link #awaitHeight}. */
    public void awaitRunning(int... indexes) {
        started.await("the nodes to run", indexes, all -> all.stream().allMatch(NodeProgress::running));
    }

    /** Blocks until nodes have the same last block, and so the same state; otherwise as {@link #awaitHeight}. */
    public void awaitSameHead(int... indexes) {
        started.await("the same last block", indexes, NodeProgress::haveTheSameHead);
    }

    /**
     * A new builder with all parts of a node, for a node that the caller opens and closes itself. If the genesis lists the
     * contract {@code attachments}, the node keeps them in the subdirectory {@code attachments}.
     */
    public LedgerBuilder builder(int index) {
        List<InetSocketAddress> peers = IntStream.range(0, size())
                .filter(peer -> peer != index)
                .mapToObj(this::address)
                .toList();
        LedgerBuilder builder = Ledger.builder()
                .genesis(genesis)
                .identity(identity(index))
                .storage(storage(index))
                .transport(NettyTransport.listen(address(index)).bootstrap(peers));
        engine.ifPresent(builder::engine);
        contracts.forEach(builder::contract);
        if (!hasSeparateOperators) {
            builder.acceptDecidedCode();
        }
        if (genesis.lists(AttachmentsContract.ID)) {
            builder.attachments(FileAttachmentStore.at(directory(index).resolve("attachments")), vault(index));
        }
        return builder;
    }

    /** The genesis, which is also in the file {@code genesis.json} of the cluster's directory. */
    public Genesis genesis() {
        return genesis;
    }

    /** The number of nodes, whether they run or not. */
    public int size() {
        return file.names().size();
    }

    /** The name of a node, which is also that of its directory and, for a validator, of its organisation. */
    public String name(int index) {
        return file.names().get(index);
    }

    /** The directory with the files of a node. It does not exist before the node's first start. */
    public Path directory(int index) {
        return directory.resolve(name(index));
    }

    /** The store of a node, in the subdirectory {@code store}; for {@link org.tallystick.api.LedgerStores} while it is stopped. */
    public RocksDbStorage storage(int index) {
        return RocksDbStorage.at(directory(index).resolve("store"));
    }

    /** The vault with the root key of a node's attachments, in the file {@code vault}. */
    public KeyVault vault(int index) {
        return FileKeyVault.at(directory(index).resolve("vault"), file.keys().vaultPassphrase(index));
    }

    /** Where a node listens for its peers. */
    public InetSocketAddress address(int index) {
        return PortReservations.addressOf(file.ports().get(index));
    }

    /** Reserves a further port of 127.0.0.1 until the cluster is closed, such as for a gateway. */
    public int reservePort() {
        return ports.reserve();
    }

    /** The same, and it is the preferred port if that is free. */
    public int reservePort(int preferred) {
        return ports.reserve(preferred);
    }

    /** The keys of a node. Observers and outsiders have a validator key too, so that the governors can promote them. */
    public Identity identity(int index) {
        return file.keys().identity(Objects.checkIndex(index, size()));
    }

    /** The entry that makes a node a validator, in the genesis or in a proposal. */
    public Validator validator(int index) {
        return identity(index).validator(name(index));
    }

    /**
     * Writes the keys of a node into a new file for {@link Identity#openOrCreate}, for an application that opens its own node.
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

    /** The key of a governor's account. Governors have indexes from 0. */
    public PrivateKey governorKey(int governor) {
        return file.keys()
                .governor(Objects.checkIndex(governor, file.governors().size()));
    }

    /** The key with which a governor signs recoveries. */
    public PrivateKey recoveryKey(int governor) {
        return file.keys()
                .recovery(Objects.checkIndex(governor, file.governors().size()));
    }

    /** The key of an account for any name: the same in every process of this cluster, and another in every other cluster. */
    public PrivateKey accountKey(String name) {
        return file.keys().account(name);
    }

    /** The health and height of each node, on one line. */
    @Override
    public String toString() {
        return started.toString();
    }

    /** Describes a cluster. Without further calls it has four validators that each govern. Not safe for use by several threads. */
    public static final class Builder {
        private final Path directory;
        private final ClusterPlan plan = new ClusterPlan();
        private final List<Contract<?>> contracts = new ArrayList<>();
        private boolean hasSeparateOperators;
        private Duration timeout = DEFAULT_TIMEOUT;

        private Builder(Path directory) {
            this.directory = directory.toAbsolutePath();
        }

        /** The number of nodes that vote, from 1. Without this call: 4. */
        public Builder validators(int count) {
            plan.validators = count;
            return this;
        }

        /** The number of nodes that the genesis admits and that do not vote. Without this call: 0. */
        public Builder observers(int count) {
            plan.observers = count;
            return this;
        }

        /** The number of nodes that the genesis does not name, to be admitted later or to be turned away. Without this call: 0. */
        public Builder outsiders(int count) {
            plan.outsiders = count;
            return this;
        }

        /** One name for each node, fit to name a directory. Without this call: {@code node-0}, {@code node-1}, and so on. */
        public Builder names(String... names) {
            plan.names = Optional.of(List.of(names));
            return this;
        }

        /**
         * The names of the governors, of which a majority decides; none for a ledger without governors. Without this call: the
         * names of the validators. A ledger whose engine cannot change its validators never has governors.
         */
        public Builder governors(String... names) {
            plan.governors = Optional.of(List.of(names));
            return this;
        }

        /** The name of the ledger. Without this call: {@code local}. */
        public Builder network(String name) {
            plan.network = name;
            return this;
        }

        /** The consensus engine of all nodes. Without this call: {@code bft}. */
        public Builder engine(ConsensusEngine engine) {
            plan.engine = engine;
            return this;
        }

        /** Puts a contract's code into the genesis of a new cluster, and gives all nodes its typed client. */
        public Builder contract(Contract<?> contract) {
            contracts.add(contract);
            return genesis(genesis -> genesis.contract(contract.ref()));
        }

        /** Lists the first version of built-in contracts in the genesis, such as {@code TokenContract.ID}. */
        public Builder builtInContracts(ContractId... ids) {
            return genesis(genesis -> List.of(ids).forEach(id -> genesis.contract(id, 1)));
        }

        /** Adds any change of the genesis, such as {@code Genesis.Builder::closedNetwork}. Changes apply in their order. */
        public Builder genesis(Consumer<Genesis.Builder> change) {
            plan.genesisChanges.add(change);
            return this;
        }

        /** Each node in this JVM runs only code to which its own operator consents. Without this call: all that is released. */
        public Builder separateOperators() {
            hasSeparateOperators = true;
            return this;
        }

        /** How long the {@code await} methods and each call of a governor may take. Without this call: two minutes. */
        public Builder timeout(Duration limit) {
            timeout = limit;
            return this;
        }

        /**
         * Founds the ledger and reserves the ports; starts no node. If the directory has a cluster already, this resumes it with
         * its own genesis and keys, and with its own ports as far as they are free.
         *
         * @throws IllegalArgumentException if the names do not fit the numbers of nodes or the cluster in the directory
         * @throws UncheckedIOException if the directory cannot be written
         */
        public LocalCluster found() {
            PortReservations ports = new PortReservations();
            try {
                plan.foundOrResume(directory, ports);
                return new LocalCluster(this, ports);
            } catch (IOException e) {
                ports.close();
                throw new UncheckedIOException("cannot found a cluster in " + directory, e);
            } catch (RuntimeException e) {
                ports.close();
                throw e;
            }
        }
    }
}
