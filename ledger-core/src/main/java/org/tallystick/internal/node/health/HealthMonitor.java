package org.tallystick.internal.node.health;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.tallystick.api.BlockRange;
import org.tallystick.api.Health;
import org.tallystick.api.Health.Cause;
import org.tallystick.api.Health.Finding;
import org.tallystick.api.Health.State;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.MissingVersion;
import org.tallystick.internal.node.block.BlockProcessor;
import org.tallystick.internal.node.block.DivergedResults;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.chain.RecoveryConsent;
import org.tallystick.internal.node.engine.ConsensusDriver;
import org.tallystick.internal.node.engine.ForkDetector;
import org.tallystick.internal.node.health.findings.ApprovalThresholds;
import org.tallystick.internal.node.health.findings.ExecutionFindings;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.internal.node.lifecycle.LedgerClock;
import org.tallystick.internal.node.lifecycle.NodeLifecycle;
import org.tallystick.internal.node.peers.PeerNetwork;
import org.tallystick.internal.node.repair.StoreCorruptionTracker;
import org.tallystick.internal.node.sync.ChainSynchronizer;
import org.tallystick.internal.node.sync.SnapshotProgress;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.consensus.EngineStatus;
import org.tallystick.spi.consensus.EngineStatus.Role;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.support.TaskWarnings;

/**
 * Derives a node's health from its components, and sends its status and report to peers. The findings about peers are
 * added by {@link DiagnosisCollector}. Thread-safe; never blocks.
 */
public final class HealthMonitor {
    /** What the monitor needs of the task that follows pending releases. No method blocks. */
    public interface Releases {
        /** Returns the pending versions that this node will not run. */
        List<MissingVersion> missingVersions();

        /** Returns a finding for each pending release that some validator has not announced. */
        List<Finding> pendingReleases();

        /** Called twice per second, and when the versions have changed. */
        void round(BooleanSupplier isSynced);
    }

    /** What the monitor needs of this validator's signing watermark. No method blocks. */
    public interface Watermark {
        /** Returns the code with which the operator declares a loss. */
        String lossCode();

        /** Called in every round, with the reason why this validator does not vote. */
        void logSuspension(Optional<String> current, boolean isSettled);
    }

    private static final long ROUND_MS = 500;

    /** Clock skew is rounded to this step, so that jitter does not change the health status. */
    private static final Duration CLOCK_STEP = Duration.ofSeconds(10);

    private static final long MIN_STALL_TIMEOUT_MS = 3_000;
    /** With random block intervals, a block may take many times longer than average. */
    private static final int MAX_BLOCK_TIMES = 20;

    private static final long STUCK_NANOS = 1_000_000_000;
    private static final int BLOCKS_BEHIND = 8;
    private static final int MAX_GAPS = 8;

    private final NodeLifecycle lifecycle;
    private final NodeId self;
    private final ConsensusEngine engine;
    private final ConsensusDriver driver;
    private final Watermark watermark;
    private final FinalChain chain;
    private final ChainSynchronizer synchronizer;
    private final BlockProcessor processor;
    private final LedgerClock clock;
    private final PeerNetwork peerNetwork;
    private final StoreCorruptionTracker corruption;
    private final RecoveryConsent recoveries;
    private final ForkDetector forkDetector;
    private final Releases releases;
    private final ReportExchange reports;
    private final ChainProgress blocks;
    private final TaskWarnings taskWarnings = new TaskWarnings();
    private final AtomicReference<byte[]> lastSentStatus = new AtomicReference<>(new byte[0]);
    private volatile List<Finding> stakeFindings = List.of();
    private volatile Optional<NodeCondition> healthCondition = Optional.empty(); // as of the last round

    public HealthMonitor(
            NodeLifecycle lifecycle,
            NodeId self,
            ConsensusEngine engine,
            ConsensusDriver driver,
            Watermark watermark,
            FinalChain chain,
            ChainSynchronizer synchronizer,
            BlockProcessor processor,
            LedgerClock clock,
            PeerNetwork peerNetwork,
            StoreCorruptionTracker corruption,
            RecoveryConsent recoveries,
            ForkDetector forkDetector,
            Releases releases,
            ReportExchange reports) {
        this.lifecycle = lifecycle;
        this.self = self;
        this.engine = engine;
        this.driver = driver;
        this.watermark = watermark;
        this.chain = chain;
        this.synchronizer = synchronizer;
        this.processor = processor;
        this.clock = clock;
        this.peerNetwork = peerNetwork;
        this.corruption = corruption;
        this.recoveries = recoveries;
        this.forkDetector = forkDetector;
        this.releases = releases;
        this.reports = reports;
        this.blocks = new ChainProgress(chain.head().height());
    }

    public ReportExchange reports() {
        return reports;
    }

    /** Returns the warnings of background tasks that end with this node, not with its supervisor. */
    public TaskWarnings taskWarnings() {
        return taskWarnings;
    }

    /** Replaces the findings about this validator's stake. */
    public void setStakeFindings(List<Finding> findings) {
        stakeFindings = findings;
    }

    /**
     * Called twice per second, and rarely while the ledger is idle. Sends status changes to peers, and a validator's heartbeat
     * every second. An idle node reports that once, and then stops sending.
     */
    public void round(boolean isIdle) {
        long round = synchronizer.liveness().nextRound();
        EngineStatus now = driver.status();
        blocks.round(chain.head().height(), now.waiting() || isStuck(), now.role() == Role.CONFIRMING, isIdle);
        followReleases();
        forkDetector.compareReachedHeads();
        byte[] status = synchronizer.liveness().status(chain.head(), self, votes(), isIdle);
        boolean validates =
                chain.head().epochInfo().config().validators().indexOf(self).isPresent();
        if (!Arrays.equals(lastSentStatus.getAndSet(status), status) || (validates && !isIdle && round % 2 == 0)) {
            peerNetwork.peers().forEach(peer -> peerNetwork.send(peer.id(), MessageKind.STATUS, status));
        }
        clock.setValidatorLag(validatorLagMillis());
        if (areBlocksStale()) {
            clock.forgetBlocks();
        }
        healthCondition = health().reason().flatMap(NodeCondition::of);
        reports.round(ownState(), isIdle);
    }

    /** Reports this node's condition to a new peer. */
    public void sendFirstReport(NodeId peer) {
        reports.sendFirst(peer, ownState());
    }

    /** Reports this node's condition at once, before it leaves the network after a failure. */
    public void sendReports() {
        reports.sendChanges(ownState());
    }

    private ReportExchange.OwnState ownState() {
        Optional<Finding> failure = lifecycle.failure();
        ValidatorSet validators = chain.head().epochInfo().config().validators();
        return new ReportExchange.OwnState(
                failure.flatMap(NodeCondition::of).or(() -> healthCondition).orElseGet(() -> condition(validators)),
                failure.isPresent(),
                validators,
                synchronizer.liveness()::isAlive);
    }

    private NodeCondition condition(ValidatorSet validators) {
        if (isBehind()) {
            return NodeCondition.BEHIND;
        } else if (isStuck()) {
            return NodeCondition.BLOCKED;
        }
        EngineStatus status = driver.status();
        boolean shouldVote = driver.hasStarted()
                && status.epoch() == validators.epoch()
                && validators.indexOf(self).isPresent();
        return switch (status.role()) {
            case CONFIRMING -> blocks.isStarting() ? NodeCondition.NORMAL : NodeCondition.CONFIRMING;
            case LOST_JOURNAL -> NodeCondition.LOST_JOURNAL;
            case BELOW_WATERMARK -> NodeCondition.BELOW_WATERMARK;
            case OBSERVER -> shouldVote ? NodeCondition.NO_VOTING_KEY : NodeCondition.NORMAL;
            case VALIDATOR ->
                releases.missingVersions().stream()
                        .findFirst()
                        .flatMap(missing -> NodeCondition.of(ExecutionFindings.of(missing)))
                        .orElse(NodeCondition.NORMAL);
        };
    }

    /** Returns why this validator does not vote, if it is suspended. The short wait after every start does not count. */
    Optional<Finding> suspension() {
        EngineStatus status = driver.status();
        return switch (status.role()) {
            case VALIDATOR, OBSERVER -> Optional.empty();
            case CONFIRMING ->
                Optional.of(suspension(status)).filter(suspended -> !blocks.isStarting() || suspended.needsAttention());
            case LOST_JOURNAL, BELOW_WATERMARK -> Optional.of(suspension(status));
        };
    }

    /**
     * Whether recent blocks imply an earlier time than the host's clock, although an honest validator's clock agrees with it.
     * Those blocks were then delayed, for example by an outage of the quorum.
     */
    private boolean areBlocksStale() {
        if (!clock.isAheadOfBlocks()) {
            return false;
        }
        ValidatorSet validators = chain.head().epochInfo().config().validators();
        IntPredicate agrees = i -> reports.observationOf(validators.get(i).node()).clockOffsetMillis().stream()
                .anyMatch(offset -> Math.abs(offset) <= LedgerClock.MAX_AHEAD_MS);
        return validators.powerOf(agrees) > validators.maxFaulty();
    }

    /** The largest lag behind the host's clock that more than f validators report, and so an honest one; 0 if there is none. */
    private long validatorLagMillis() {
        ValidatorSet validators = chain.head().epochInfo().config().validators();
        TreeMap<Long, Long> powerByOffset = new TreeMap<>();
        for (int i = 0; i < validators.size(); i++) {
            OptionalLong offset =
                    reports.observationOf(validators.get(i).node()).clockOffsetMillis();
            if (offset.isPresent()) {
                powerByOffset.merge(offset.getAsLong(), validators.power(i), Long::sum);
            }
        }
        long power = 0;
        for (Map.Entry<Long, Long> entry : powerByOffset.headMap(0L).entrySet()) {
            power += entry.getValue();
            if (power > validators.maxFaulty()) {
                return -entry.getKey();
            }
        }
        return 0;
    }

    /** Returns the cause and the remedy while this validator lacks a record of its votes, and logs them. */
    public Optional<String> reportSuspension() {
        Optional<String> suspension = Optional.of(driver.status())
                .filter(status ->
                        status.canDeclareLoss() && (status.role() == Role.BELOW_WATERMARK || isQuorumOnline()))
                .map(status -> suspension(status).describe());
        watermark.logSuspension(
                suspension, chain.head().epochInfo().config().validators().size() == 1);
        return suspension;
    }

    private Finding suspension(EngineStatus status) {
        LedgerConfig config = chain.head().epochInfo().config();
        ValidatorSet validators = config.validators();
        BitSet voting = present(validators);
        IntPredicate isOnline = i -> !isOffline(validators.get(i).node());
        return new SuspensionAdvisor(
                        config,
                        validators.indexOf(self).orElse(-1),
                        isOnline,
                        voting::get,
                        i -> isOnline.test(i)
                                && !voting.get(i)
                                && hasLostVotes(validators.get(i).node()),
                        selected -> isQuorum(validators, selected),
                        watermark.lossCode())
                .advise(status);
    }

    /** A validator that is only catching up or confirming its votes will vote again, so it is no reason for a recovery. */
    private boolean hasLostVotes(NodeId peer) {
        return reports.observationOf(peer)
                .report()
                .map(NodeReport::condition)
                .map(condition -> condition == NodeCondition.LOST_JOURNAL || condition == NodeCondition.BELOW_WATERMARK)
                .orElse(true);
    }

    /** Whether enough validators are connected, voting or not. */
    private boolean isQuorumOnline() {
        ValidatorSet validators = chain.head().epochInfo().config().validators();
        return isQuorum(validators, i -> !isOffline(validators.get(i).node()));
    }

    private boolean isQuorum(ValidatorSet validators, IntPredicate selected) {
        BitSet members = new BitSet();
        IntStream.range(0, validators.size()).filter(selected).forEach(members::set);
        return members.cardinality() >= needed(validators, members);
    }

    /** Triggers the loading and announcement of pending versions. */
    public void followReleases() {
        releases.round(() -> health().isRunning());
    }

    /** Returns the status message for a newly connected peer. */
    public byte[] status() {
        return synchronizer.liveness().status(chain.head(), self, votes(), /* isIdle= */ false);
    }

    /** Whether the node is waiting for a block or for disk I/O. */
    public boolean isWaiting() {
        return driver.status().waiting()
                || isStuck()
                || synchronizer.target() > chain.head().height();
    }

    private boolean votes() {
        return driver.status().role() == Role.VALIDATOR && !isStuck() && !isBehind();
    }

    private boolean isBehind() {
        return synchronizer.target() > chain.head().height() + BLOCKS_BEHIND
                || synchronizer.isBelowCheckpoint()
                || synchronizer.isRejoining();
    }

    /** Returns whether the engine's thread is blocked, for example by a hung disk. Its status is then stale. */
    private boolean isStuck() {
        return driver.busyFor() > STUCK_NANOS;
    }

    /** Returns whether this node could vote from the start of the next epoch if it were a validator. */
    public boolean votesNext() {
        return driver.status().votesNext();
    }

    /** Returns the state with its reason. It omits {@link #otherFindings}, which cost more. */
    Health health() {
        NodeLifecycle.Phase phase = lifecycle.phase();
        if (phase instanceof NodeLifecycle.Phase.Failed failed) {
            return Health.of(State.FAILED, failed.failure());
        } else if (phase instanceof NodeLifecycle.Phase.Closed) {
            return Health.of(State.CLOSED);
        } else if (phase instanceof NodeLifecycle.Phase.Starting || !driver.hasStarted()) {
            return Health.of(State.STARTING);
        }
        Health own = progress();
        return recoveries
                .pending(chain.head())
                .filter(recovery -> !own.isRunning() || !hasQuorumAtHead())
                .map(recovery -> Findings.of(
                        Cause.RECOVERY_PENDING,
                        "A peer offers the " + recovery.describe() + ".",
                        "id",
                        recovery.id().toHex()))
                .or(() -> fork().filter(fork -> !own.isRunning())) // the likely cause of the stall
                .map(HealthMonitor::stalled)
                .orElse(own);
    }

    /** Whether the node has no reason to assume that it lacks a final block. The only validator has none while it starts. */
    public boolean isInSync() {
        Health now = health();
        ValidatorSet validators = chain.head().epochInfo().config().validators();
        return now.isRunning()
                || (now.state() == State.STARTING
                        && validators.size() == 1
                        && validators.indexOf(self).isPresent());
    }

    private static Health stalled(Finding reason) {
        return Health.of(State.STALLED, reason);
    }

    private Optional<Finding> fork() {
        return forkDetector.evidence().map(found -> Findings.forked(found.epoch(), found.height()));
    }

    /** Excludes peers that have applied a recovery, since they report on the new validator set. */
    private boolean hasQuorumAtHead() {
        BlockState head = chain.head();
        ValidatorSet validators = head.epochInfo().config().validators();
        BitSet present = synchronizer.liveness().upTo(head.height()).present(validators, self, votes());
        return present.cardinality() >= needed(validators, present);
    }

    /**
     * Returns the number of validators needed for progress. With voting powers: those online, plus the minimum that completes a
     * quorum.
     */
    private int needed(ValidatorSet validators, BitSet present) {
        if (!validators.hasPowers()) {
            return engine.requiredOnline(validators);
        }
        long[] absent = IntStream.range(0, validators.size())
                .filter(i -> !present.get(i))
                .mapToLong(validators::power)
                .sorted()
                .toArray();
        long lacking = validators.quorum() - validators.powerOf(present::get);
        int further = 0;
        while (lacking > 0) {
            further++;
            lacking -= absent[absent.length - further];
        }
        return present.cardinality() + further;
    }

    private Health progress() {
        long height = chain.head().height();
        Optional<String> snapshotProblem = synchronizer.snapshotProblem();
        if (snapshotProblem.isPresent()) {
            return stalled(
                    peerNetwork.peers().isEmpty()
                            ? noPeers()
                            : Findings.of(Cause.CANNOT_SYNC, "This node cannot join: " + snapshotProblem.get() + "."));
        }
        Optional<SnapshotProgress> snapshot = synchronizer.snapshot();
        if (snapshot.isPresent()) {
            int percent = (int) (100 * snapshot.get().share());
            return catchingUp(
                    "The node is downloading a snapshot: " + percent + " % so far.",
                    "snapshot",
                    snapshot.get().height(),
                    "percent",
                    percent);
        }
        if (synchronizer.blocksRemoved()) {
            return stalled(Findings.of(Cause.CANNOT_SYNC, "No peer has block " + (height + 1) + " any more."));
        }
        if (synchronizer.isBelowCheckpoint() && peerNetwork.peers().isEmpty()) {
            return stalled(noPeers());
        }
        if (isBehind()) {
            long target = synchronizer.target();
            return catchingUp(
                    "The node is catching up: block " + height + " of " + target + ".",
                    "height",
                    height,
                    "target",
                    target);
        }
        return healthWhenSynced(driver.status(), chain.head().epochInfo().config());
    }

    private static Health catchingUp(String text, Object... details) {
        return Health.of(State.CATCHING_UP, Findings.of(Cause.BEHIND, text, details));
    }

    private Finding noPeers() {
        List<String> attempts = peerNetwork.attempts();
        String text = attempts.isEmpty()
                ? "No peer is connected, and no bootstrap address is configured."
                : "No peer is connected. Last attempts: " + String.join("; ", attempts) + ".";
        return Findings.of(Cause.NO_PEERS, text);
    }

    private Health healthWhenSynced(EngineStatus status, LedgerConfig config) {
        ValidatorSet validators = config.validators();
        boolean alone = validators.powerOf(i -> validators.get(i).node().equals(self)) >= validators.quorum();
        if (peerNetwork.peers().isEmpty() && !alone) {
            return stalled(noPeers());
        }
        if (status.role() == Role.BELOW_WATERMARK) {
            return stalled(suspension(status));
        }
        BitSet present = present(validators);
        List<String> missing = names(validators, i -> !present.get(i));
        int needed = needed(validators, present);
        boolean suspended = status.role() == Role.LOST_JOURNAL || status.role() == Role.CONFIRMING;
        boolean onlySelfMissing = suspended && missing.size() == 1;
        long height = chain.head().height();
        if (status.role() == Role.CONFIRMING && blocks.hasJustStarted(height)) {
            return Health.of(State.STARTING); // the responses that confirmed the others are in flight to this node too
        }
        boolean tooFew = present.cardinality() < needed && !onlySelfMissing;
        if ((tooFew || status.role() == Role.CONFIRMING) && isBootstrapping(validators, height)) {
            blocks.restartWaiting();
            return Health.of(State.STARTING);
        }
        if (status.canDeclareLoss() && isQuorumOnline()) {
            blocks.restartWaiting();
            return stalled(suspension(status));
        }
        if (tooFew && blocks.isRecent(height) && !synchronizer.liveness().hasLostPeerRecently()) {
            // The block proves a quorum that the validators' status messages do not show yet.
            missing = names(validators, i -> isOffline(validators.get(i).node()));
        } else if (tooFew) {
            blocks.restartWaiting(); // no block is possible without a quorum
            List<String> gone = names(
                    validators,
                    i -> !present.get(i) && isOffline(validators.get(i).node()));
            String names = String.join(", ", gone.isEmpty() ? missing : gone);
            String text = "No quorum of validators: " + needed + " must vote. Missing: " + names + ".";
            return stalled(Findings.of(
                    Cause.NO_QUORUM, text, "present", present.cardinality(), "needed", needed, "validators", names));
        }
        if (suspended) {
            return suspension().map(HealthMonitor::stalled).orElse(Health.of(State.STARTING));
        }
        if (blocks.roundsWaited(height) * ROUND_MS > stallTimeout(config.parameters())) {
            return delayed(status, height);
        }
        String offline = String.join(", ", missing);
        return missing.isEmpty()
                ? Health.of(State.RUNNING)
                : Health.of(
                        State.RUNNING,
                        Findings.of(
                                Cause.VALIDATORS_OFFLINE,
                                "Validators are not voting: " + offline + ".",
                                "validators",
                                offline));
    }

    /** Calls are pending and a quorum is participating, but no new block becomes final. */
    private Health delayed(EngineStatus status, long height) {
        Optional<Finding> divergence =
                processor.diverged().filter(other -> other.height() > height).map(DivergedResults::finding);
        Optional<MissingVersion> missing = processor.missingVersion().filter(version -> version.height() > height);
        if (divergence.isEmpty() && missing.isPresent()) {
            return stalled(ExecutionFindings.of(missing.get()));
        }
        String silent =
                status.silent().isEmpty() ? "" : " No vote yet from: " + String.join(", ", status.silent()) + ".";
        Finding delay = Findings.of(
                Cause.CONSENSUS_DELAYED,
                "Calls are pending, but no new block is final (" + status.detail() + ")." + silent);
        return divergence.map(other -> Health.of(State.STALLED, delay, other)).orElse(stalled(delay));
    }

    /** Returns the findings of this node's components that a result of {@link #health} does not have yet. */
    List<Finding> otherFindings(Health health) {
        List<Finding> findings = new ArrayList<>();
        fork().filter(fork -> !health.has(Cause.FORKED)).ifPresent(findings::add);
        long corrupt = corruption.now().count();
        if (corrupt > 0) {
            findings.add(Findings.of(
                    Cause.STORE_CORRUPT, "The store has " + corrupt + " corrupt records.", "records", corrupt));
        }
        List<BlockRange> gaps = chain.gaps();
        for (BlockRange gap : gaps.subList(Math.max(0, gaps.size() - MAX_GAPS), gaps.size())) {
            String text =
                    "This node lacks the transactions and receipts of " + gap + ", which it skipped with a snapshot.";
            findings.add(Findings.of(Cause.HISTORY_GAP, text, "from", gap.from(), "to", gap.to()));
        }
        if (health.reason().flatMap(NodeCondition::of).isEmpty() && health.state() != State.STARTING) {
            findings.addAll(findingsAtHead(health)); // otherwise the last block may be long outdated
        }
        findings.addAll(processor.findings());
        findings.addAll(Findings.notices(taskWarnings.list()));
        findings.addAll(Findings.notices(peerNetwork.warnings()));
        return findings;
    }

    private List<Finding> findingsAtHead(Health health) {
        List<Finding> findings = new ArrayList<>();
        long steps = Math.round(clock.skewMillis() / (double) CLOCK_STEP.toMillis());
        if (steps < 0) {
            findings.add(Findings.ledgerTimeAhead(CLOCK_STEP.multipliedBy(-steps)));
        } else if (steps > 0 && health.isRunning() && !areBlocksStale()) {
            findings.add(Findings.clockSkew(CLOCK_STEP.multipliedBy(steps), "the ledger's time"));
        }
        releases.missingVersions().forEach(missing -> findings.add(ExecutionFindings.of(missing)));
        findings.addAll(releases.pendingReleases());
        findings.addAll(stakeFindings);
        chain.head()
                .epochInfo()
                .config()
                .governance()
                .flatMap(ApprovalThresholds::finding)
                .ifPresent(findings::add);
        recoveries
                .pending(chain.head())
                .ifPresent(recovery -> findings.add(Findings.notice("A quorum is active, but a peer has followed the "
                        + recovery.describe() + ". This node does not follow. Notify the governors.")));
        return findings;
    }

    /** Before the first block, validators vote only once they have confirmed one another's empty journals. */
    private boolean isBootstrapping(ValidatorSet validators, long height) {
        return height == 0
                && validators.validators().stream()
                        .map(Validator::node)
                        .anyMatch(synchronizer.liveness()::hasJustConnected)
                && validators.validators().stream().noneMatch(validator -> isOffline(validator.node()));
    }

    private boolean isOffline(NodeId validator) {
        return !validator.equals(self) && !synchronizer.liveness().isAlive(validator);
    }

    private static List<String> names(ValidatorSet validators, IntPredicate which) {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < validators.size(); i++) {
            if (which.test(i)) {
                names.add(validators.get(i).name());
            }
        }
        return List.copyOf(names);
    }

    private long stallTimeout(Parameters parameters) {
        long ofBlocks = (long) MAX_BLOCK_TIMES * engine.blockIntervalMillis(parameters);
        return Math.max(MIN_STALL_TIMEOUT_MS, Math.max(ofBlocks, 3L * parameters.viewTimeoutMs()));
    }

    BitSet present(ValidatorSet validators) {
        return synchronizer.liveness().present(validators, self, votes());
    }
}
