package org.tallystick.testkit.sim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.crypto.Signer;
import org.tallystick.model.ContractId;
import org.tallystick.model.Economy;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.spi.storage.SigningWatermark;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.UncheckedContract;
import org.tallystick.testkit.store.InMemoryStorage;

/**
 * A cluster of nodes simulated on one thread. Machines 0 to n−1 are the validators, followed by observers and then twins:
 * duplicate machines that hold the keys of validators 0, 1, … and thereby make them faulty. The Byzantine validators follow the
 * validators that have twins. All nodes are initially down.
 */
public final class SimCluster {
    /**
     * The composition of a cluster.
     *
     * @param validators number of validators
     * @param observers number of nodes that only follow
     * @param twins number of validators whose keys two machines hold
     * @param byzantine names of the ways in which further validators are faulty on purpose, see {@link SimEngine}
     * @param parameters the ledger's settings
     * @param engine the engine's name
     */
    public record Shape(
            int validators, int observers, int twins, List<String> byzantine, Parameters parameters, String engine) {
        /** Copies the list. */
        public Shape {
            byzantine = List.copyOf(byzantine);
            if (twins + byzantine.size() > validators) {
                throw new IllegalArgumentException("more faulty validators than validators");
            }
        }

        /** Returns the number of deliberately faulty validators. */
        public int faulty() {
            return twins + byzantine.size();
        }

        /** The number of validators, observers and twins. */
        public int machines() {
            return validators + observers + twins;
        }
    }

    private static final int FIRST_SPARE_KEY = 100_000;
    private static final long RESPONSE_TIMEOUT = 120_000_000_000L;
    private static final long HEALTH_CHECK_INTERVAL = 512; // steps per machine

    private final Shape shape;
    private final SimCrypto crypto;
    private final SimNodes nodes;
    private final SimScheduler scheduler = new SimScheduler();
    private final SimTrace trace = new SimTrace();
    private final SplittableRandom random;
    private final SimNetwork network;
    private final SimChecks checks;
    private final List<SimMachine> machines = new ArrayList<>();
    private final Genesis genesis;
    private List<ContractId> faultyContracts = List.of(UncheckedContract.ID);
    private long maxSteps = 20_000_000;
    private long nextHealthCheck;
    private SimProbe probe;
    private SimCosts costs = SimCosts.NONE;
    private SimGovernors governors;
    private final long governorsSeed;

    /** Creates a cluster whose behaviour is determined by the seed. */
    public SimCluster(Shape shape, SimCrypto crypto, SimNodes nodes, long seed) {
        this(shape, crypto, nodes, seed, 0);
    }

    /** Creates a cluster. If {@code members} is positive, the network is permissioned and admits that many client accounts. */
    public SimCluster(Shape shape, SimCrypto crypto, SimNodes nodes, long seed, int members) {
        this(shape, crypto, nodes, seed, SimGenesis.of(shape, crypto, members));
    }

    /** An open network with fees; see {@link SimFees#economy}. */
    public SimCluster(Shape shape, SimCrypto crypto, SimNodes nodes, long seed, Economy economy) {
        this(
                shape,
                crypto,
                nodes,
                seed,
                SimGenesis.builder(shape, crypto, 0).economy(economy).build());
    }

    /** Creates a cluster whose ledger also has the {@link UncheckedContract}; it is permissioned if {@code members} is positive. */
    public static SimCluster withUncheckedContract(
            Shape shape, SimCrypto crypto, SimNodes nodes, long seed, int members) {
        return new SimCluster(
                shape,
                crypto,
                nodes,
                seed,
                SimGenesis.builder(shape, crypto, members)
                        .contract(UncheckedContract.ID, 1)
                        .build());
    }

    /** Creates a cluster from a genesis that has the validators and observers of the shape. */
    public SimCluster(Shape shape, SimCrypto crypto, SimNodes nodes, long seed, Genesis genesis) {
        this.shape = shape;
        this.crypto = crypto;
        this.nodes = nodes;
        this.random = new SplittableRandom(seed);
        this.governorsSeed = ~seed;
        this.genesis = genesis;
        boolean[] honest = new boolean[shape.machines()];
        for (int i = 0; i < honest.length; i++) {
            honest[i] = identityOf(i) == i && i >= shape.faulty();
        }
        Hash chainId = GenesisCodec.chainId(genesis);
        checks = new SimChecks(scheduler, honest);
        network = new SimNetwork(shape.machines(), scheduler, trace, random.nextLong());
        for (int i = 0; i < shape.machines(); i++) {
            int identity = identityOf(i);
            SimDisk disk = new SimDisk(i, scheduler, trace, random.nextLong(), checks);
            disk.watermarks().write(chainId, SigningWatermark.UNUSED); // the keys were created on this machine
            machines.add(new SimMachine(i, identity, disk, new SimClock()));
            if (!honest[i]) {
                network.disableRelay(i);
            }
            voteKeys(identityOf(i)).forEach(key -> checks.identify(key.publicKey(), identity));
        }
    }

    private int identityOf(int machine) {
        int others = shape.validators() + shape.observers();
        return machine < others ? machine : machine - others;
    }

    /** Returns the simulated governors, on a ledger that has them. They start without goals. */
    public SimGovernors governors() {
        if (governors == null) {
            governors = new SimGovernors(this, governorsSeed);
        }
        return governors;
    }

    /** Whether all governance goals, if any, are in effect on every running honest node. */
    public boolean areGoalsReached() {
        return governors == null || governors.areDone();
    }

    /** The number of governance goals that are not in effect yet. */
    public int pendingGoals() {
        return governors == null ? 0 : governors.pendingGoals();
    }

    /** Returns the genesis. */
    public Genesis genesis() {
        return genesis;
    }

    /** Returns the cluster's composition. */
    public Shape shape() {
        return shape;
    }

    /** The signature scheme in use. */
    public SimCrypto crypto() {
        return crypto;
    }

    /** Returns the scheduler, which controls simulated time. */
    public SimScheduler scheduler() {
        return scheduler;
    }

    /** The network. */
    public SimNetwork network() {
        return network;
    }

    /** The checks. */
    public SimChecks checks() {
        return checks;
    }

    /** Returns the event trace. */
    public SimTrace trace() {
        return trace;
    }

    /** Returns the machine with the given number. */
    public SimMachine machine(int number) {
        return machines.get(number);
    }

    /** All machines. */
    public List<SimMachine> machines() {
        return Collections.unmodifiableList(machines);
    }

    /** Machines whose nodes are honest and up. */
    public List<SimMachine> running() {
        return machines.stream()
                .filter(machine -> machine.isUp() && checks.isHonest(machine.number()))
                .toList();
    }

    /** Starts the node on a machine that is down; does nothing when it is up. */
    public void start(int number) {
        SimMachine machine = machine(number);
        if (machine.runtime() != null) {
            return;
        }
        SimRuntime life = new SimRuntime(
                number, scheduler, machine.clock(), random.nextLong(), trace, (node, fault) -> taskFailed(node, fault));
        life.setCosts(costs);
        machine.start(life);
        checks.starting(number, machine.retention());
        life.enter(SimTrace.Kind.START, machine.startCount(), () -> {
            try {
                machine.opened(life, open(machine, life));
            } catch (RuntimeException e) {
                machine.failedToOpen(e); // not always a violation: some faults damage the disk
                throw e;
            }
        });
        if (machine.isUp()
                && checks.isHonest(number)
                && machine.externalStorage().isEmpty()) {
            checks.opened(number, machine.ledger().head().height());
        } else if (!life.isAlive()) {
            crash(number);
        }
    }

    private Ledger open(SimMachine machine, SimRuntime life) {
        int keys = machine.identity();
        return nodes.open(new SimNodes.Parts(
                machine.number(),
                checks.isHonest(machine.number()),
                machine.consents(),
                genesis,
                SimCrypto.nodeKey(keys),
                voteKeys(keys),
                machine.externalStorage().orElse(machine.disk()),
                machine.disk().watermarks(),
                machine.declaredLosses(),
                machine.retention(),
                machine.checkpoint(),
                new SimTransport(network, machine.number(), life),
                life,
                crypto,
                behaviourOn(machine.number()),
                probe));
    }

    /** On a ledger with governors, an observer may become a validator and keys may be rotated. */
    private List<Signer> voteKeys(int identity) {
        Signer first = crypto.validator(identity);
        return genesis.governance().isPresent() ? List.of(first, spareKey(identity)) : List.of(first);
    }

    /** The spare key that alternates with a validator's initial key on rotation. */
    Signer spareKey(int identity) {
        return crypto.validator(FIRST_SPARE_KEY + identity);
    }

    /** Whether a machine follows the protocol and has no twin. */
    public boolean isHonest(int machine) {
        return checks.isHonest(machine);
    }

    /** The node that runs on a machine. */
    public NodeId nodeOf(int machine) {
        return new NodeId(SimCrypto.nodeKey(identityOf(machine)).publicKey());
    }

    private Optional<String> behaviourOn(int machine) {
        int behaviour = machine - shape.twins();
        return behaviour >= 0 && behaviour < shape.byzantine().size()
                ? Optional.of(shape.byzantine().get(behaviour))
                : Optional.empty();
    }

    /** Sets a probe for the engines of nodes that start from now on. */
    public void setProbe(@Nullable SimProbe listener) {
        probe = listener;
        checks.setProbe(listener);
    }

    /** Sets the processor costs of nodes that start from now on; by default there are none. */
    public void setCosts(SimCosts processorCosts) {
        costs = processorCosts;
    }

    /** The probe, or null. */
    public @Nullable SimProbe probe() {
        return probe;
    }

    /** Starts every node that is down. */
    public void startAll() {
        machines.forEach(machine -> start(machine.number()));
    }

    /** Crashes the node on a machine; its disk is preserved. */
    public void crash(int number) {
        SimMachine machine = machine(number);
        if (machine.runtime() != null) {
            trace.record(scheduler.now(), number, SimTrace.Kind.CRASH, machine.startCount());
            machine.stop();
            network.closed(number);
        }
    }

    /** Arms a crash during a future write; see {@link SimDisk}. */
    public void crashDuring(int number, SimDisk.Target target, int writesToSkip) {
        machine(number).disk().crashDuring(target, writesToSkip, () -> crash(number));
    }

    /** Crashes a machine's node and wipes its disk. */
    public void wipe(int number) {
        crash(number);
        machine(number).disk().wipe();
        checks.wiped(number);
    }

    /** Backs up a machine's disk for {@link #restore}. */
    public void backUp(int number) {
        machine(number).disk().backUp();
        checks.backedUp(number);
    }

    /** Crashes a machine's node, and restores its disk from the backup, including the signing watermark. */
    public void restore(int number) {
        crash(number);
        machine(number).disk().restore();
        checks.restored(number);
    }

    /** Crashes a machine's node, and removes the newest records of its vote journal. */
    public void truncateJournal(int number, int records) {
        crash(number);
        machine(number).disk().truncateJournal(records);
    }

    /**
     * A copy of a machine's store, without its signing watermark.
     *
     * @param machine the machine's number
     * @param content the blocks, state and vote journal
     * @param height of the last final block
     */
    public record StoreCopy(int machine, InMemoryStorage content, long height) {}

    /** Copies an honest machine's store. */
    public StoreCopy copyStore(int number) {
        return new StoreCopy(number, machine(number).disk().copyStore(), checks.persisted(number));
    }

    /** Crashes a machine's node, and replaces its store by a copy. Its signing watermark is preserved. */
    public void replaceStore(StoreCopy copy) {
        crash(copy.machine());
        machine(copy.machine()).disk().replaceStore(copy.content());
        checks.storeReplaced(copy.machine(), copy.height());
    }

    /**
     * Crashes a machine's node, and restores a copy of its store as a backup, which has no vote journal.
     *
     * @param isNewMachine whether the signing watermark is lost too
     */
    public void restoreBackup(StoreCopy copy, boolean isNewMachine) {
        if (isNewMachine) {
            wipe(copy.machine());
        }
        InMemoryStorage content = copy.content().copy();
        content.loseJournal();
        replaceStore(new StoreCopy(copy.machine(), content, copy.height()));
    }

    /** Partitions the network into groups; machines in no group are isolated. */
    public void partition(boolean abrupt, int[]... groups) {
        int[] groupOf = new int[machines.size()];
        Arrays.setAll(groupOf, i -> -1 - i);
        for (int group = 0; group < groups.length; group++) {
            for (int machine : groups[group]) {
                groupOf[machine] = group;
            }
        }
        for (int a = 0; a < machines.size(); a++) {
            for (int b = 0; b < machines.size(); b++) {
                network.link(a, b).setBlocked(groupOf[a] != groupOf[b]);
            }
        }
        network.linksChanged(abrupt);
    }

    /**
     * Assigns every machine to one of two sides at random, with twins on different sides. Byzantine machines reach only their
     * own side, so each honest machine sees one twin of a pair. Call this after healing links, and periodically so that both
     * twins keep up with the ledger.
     *
     * @param apart whether honest machines on different sides are partitioned too
     */
    public void separateTwins(boolean apart) {
        if (shape.twins() == 0) {
            return;
        }
        int first = shape.validators() + shape.observers();
        boolean[] world = new boolean[machines.size()];
        boolean collude = random.nextInt(checks.expectsForks() ? 4 : 2) > 0; // all copies on one side
        for (int machine = 0; machine < world.length; machine++) {
            boolean drawn = random.nextBoolean() && !(collude && machine < shape.twins());
            world[machine] = machine >= first ? !world[machine - first] : drawn;
        }
        for (int a = 0; a < world.length; a++) {
            for (int b = 0; b < world.length; b++) {
                boolean honestPair = checks.isHonest(a) && checks.isHonest(b);
                if (world[a] != world[b] && (apart || !honestPair)) {
                    network.link(a, b).setBlocked(true);
                }
            }
        }
    }

    /** Heals all network faults. */
    public void healNetwork() {
        for (int a = 0; a < machines.size(); a++) {
            for (int b = 0; b < machines.size(); b++) {
                network.link(a, b).heal();
            }
        }
        network.linksChanged(true);
    }

    /** Advances time; stops early at a violation. */
    public void run(long nanos) {
        runUntil(() -> false, nanos);
    }

    /**
     * Runs until a condition holds.
     *
     * @return whether it held within the time and without a violation
     */
    public boolean runUntil(BooleanSupplier condition, long nanos) {
        boolean held = scheduler.runUntil(() -> isOver() || condition.getAsBoolean(), nanos);
        return held && checks.violations().isEmpty();
    }

    /** Calls a running node as its application, and advances time until it responds. */
    public <T> T await(SimMachine machine, Function<Ledger, CompletableFuture<T>> request) {
        List<CompletableFuture<T>> response = new ArrayList<>();
        machine.asApplication(ledger -> response.add(request.apply(ledger)));
        if (!scheduler.runUntil(() -> !response.isEmpty() && response.get(0).isDone(), RESPONSE_TIMEOUT)) {
            throw new IllegalStateException(
                    "n" + machine.number() + " does not respond; violations: " + checks.violations());
        }
        return response.get(0).join();
    }

    private boolean isOver() {
        if (scheduler.steps() >= nextHealthCheck) {
            nextHealthCheck = scheduler.steps() + HEALTH_CHECK_INTERVAL * machines.size();
            checkHealth();
            if (scheduler.steps() > maxSteps) {
                checks.violation("the simulation does not terminate");
            }
        }
        return !checks.violations().isEmpty() || checks.isForked();
    }

    /** Sets the maximum number of steps before a run counts as non-terminating. */
    public void setMaxSteps(long steps) {
        maxSteps = steps;
    }

    /** Sets the only contracts whose calls may be quarantined; by default, the {@link UncheckedContract}. */
    public void setFaultyContract(ContractId... contracts) {
        faultyContracts = List.of(contracts);
    }

    /** An honest node may fail only if its disk failed, or if forks are possible and it encountered another branch. */
    public void checkHealth() {
        for (SimMachine machine : running()) {
            if (!checks.expectsForks()
                    && machine.ledger().operations().forkEvidence().isPresent()) {
                checks.violation("SAFETY: n" + machine.number() + " reports a fork: "
                        + machine.ledger().health());
            }

            Health health = machine.ledger().health();
            if (genesis.lists(UncheckedContract.ID)) {
                health.findings(Health.Cause.QUARANTINED_CALL).stream()
                        .filter(call -> Stream.of(
                                        call.details().get("contracts").split(", "))
                                .map(ContractId::new)
                                .noneMatch(faultyContracts::contains))
                        .forEach(call ->
                                checks.violation("n" + machine.number() + " quarantined an honest call: " + call));
            }
            if (health.state() == Health.State.FAILED && !machine.disk().hasFailed()) {
                Health.Finding failure = health.reason().orElseThrow();
                if (checks.expectsForks() && failure.cause() == Health.Cause.FORKED) {
                    checks.diverged(Long.parseLong(failure.details().get("height")));
                } else {
                    checks.violation("n" + machine.number() + " has failed: " + failure);
                }
            }
        }
    }

    /** Runs a healed network for some time. If its honest nodes differ in a final block, each of them must then report a fork. */
    public void checkForkIsReported(long nanos) {
        List<SimMachine> connected = running().stream()
                .filter(machine -> machine.ledger().health().isLive())
                .toList();
        scheduler.run(nanos);
        if (checks.haveConflictingBlocks(
                connected.stream().map(SimMachine::number).toList())) {
            connected.stream()
                    .filter(machine -> machine.isUp()
                            && machine.ledger()
                                    .health()
                                    .findings(Health.Cause.FORKED)
                                    .isEmpty())
                    .forEach(machine -> checks.violation("SAFETY: a fork, and n" + machine.number() + " reports "
                            + machine.ledger().health()));
        }
    }

    private void taskFailed(int node, Throwable fault) {
        if (!machine(node).disk().hasFailed()) {
            java.io.StringWriter text = new java.io.StringWriter();
            fault.printStackTrace(new java.io.PrintWriter(text));
            checks.violation("a task of n" + node + " threw " + text);
        }
    }
}
