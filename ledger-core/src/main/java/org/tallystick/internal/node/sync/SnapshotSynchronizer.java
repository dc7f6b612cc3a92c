package org.tallystick.internal.node.sync;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.tallystick.api.Retention;
import org.tallystick.internal.execution.trie.TriePrefix;
import org.tallystick.internal.node.chain.Snapshot;
import org.tallystick.model.NodeId;
import org.tallystick.model.ValidatorSet;
import org.tallystick.support.Backoff;
import org.tallystick.support.ThrottledLogger;

/**
 * Decides when a node seeks a snapshot, and runs one attempt at a time. A peer's claim can start an attempt, but cannot pause
 * block sync: only the node's own knowledge or a completely verified snapshot does. Confined to the sync thread, except for the
 * methods that report its state.
 *
 * <p>A snapshot leaves a gap in the key history. For a node that {@linkplain SyncLimits#executesAll executes all blocks} it is
 * therefore the last resort, and any progress of block sync cancels the attempt.
 */
final class SnapshotSynchronizer {
    private static final ThrottledLogger LOG = ThrottledLogger.of(SnapshotSynchronizer.class);
    private static final Backoff RETRY_BACKOFF = new Backoff(Duration.ofSeconds(4), Duration.ofMinutes(2));

    /** How long block sync is observed when only some peers have pruned the next block. */
    private static final Duration OBSERVATION = Duration.ofSeconds(20);

    /** How long a snapshot of last resort waits for a peer that has the blocks to connect. */
    private static final Duration INSTALL_DELAY = Duration.ofSeconds(10);

    private final ChainSynchronizer.Dependencies dependencies;
    private final Executor thread;
    private final PeerHeights claims;
    private final Optional<CheckpointAncestry> ancestry;
    private final BooleanSupplier isImportIdle;
    private final Runnable onChange;
    private final long heightAtOpen;

    /** The number of responses that each peer owes during an attempt. */
    private final Map<NodeId, Integer> outstanding = new ConcurrentHashMap<>();

    private boolean mayJoin; // a new node makes one attempt without waiting for block sync to fail
    private boolean hasStagedJoin;
    private boolean isNew; // until it has first caught up
    private volatile boolean isNewAndFarBehind;
    private boolean isObserving;
    private boolean isBlockSyncStuck;
    private boolean inBackoff;
    private int failures;
    private volatile boolean blocksRemoved;
    private volatile long unreproducedHeight; // of the last final block that only a snapshot can pass
    private long rejoinHeight; // equals unreproducedHeight once its delay has passed
    private long retryHeight; // equals unreproducedHeight once that block may be imported again
    private volatile Optional<String> lastProblem = Optional.empty(); // of an attempt that is being repeated
    private volatile Attempt attempt; // null between attempts

    /** @param onChange continues block sync, which calls {@link #update} */
    SnapshotSynchronizer(
            ChainSynchronizer.Dependencies dependencies,
            Executor thread,
            PeerHeights claims,
            Optional<CheckpointAncestry> ancestry,
            BooleanSupplier isImportIdle,
            Runnable onChange) {
        this.dependencies = dependencies;
        this.thread = thread;
        this.claims = claims;
        this.ancestry = ancestry;
        this.isImportIdle = isImportIdle;
        this.onChange = onChange;
        this.heightAtOpen = height();
        this.hasStagedJoin = heightAtOpen > 0 && dependencies.stage().isJoining(heightAtOpen);
        this.isNew = heightAtOpen == 0 || hasStagedJoin;
        this.mayJoin = (isNew && !executesAll()) || dependencies.limits().lacksVersion();
    }

    private boolean executesAll() {
        return dependencies.limits().executesAll();
    }

    /** Grows with each step of block sync. */
    private long blockSyncProgress() {
        return height() + ancestry.map(CheckpointAncestry::steps).orElse(0L);
    }

    private long height() {
        return dependencies.chain().head().height();
    }

    private ValidatorSet validators() {
        return dependencies.config().get().validators();
    }

    private void later(Duration delay, Runnable task) {
        dependencies.runtime().schedule(delay, () -> thread.execute(task));
    }

    /** See {@link ChainSynchronizer#skipBlock}. Thread-safe. */
    void skipBlock(long height, Duration delay, Optional<Duration> retryAfter) {
        unreproducedHeight = height;
        retryAfter.ifPresent(wait -> later(wait, () -> retryHeight = Math.max(retryHeight, height)));
        later(delay, () -> {
            rejoinHeight = Math.max(rejoinHeight, height);
            onChange.run();
        });
    }

    boolean isRejoining() {
        return unreproducedHeight > height();
    }

    boolean isBelowCheckpoint() {
        return dependencies.limits().checkpointHeight() > height();
    }

    boolean blocksRemoved() {
        return blocksRemoved;
    }

    boolean isJoining() {
        Attempt now = attempt;
        return executesAll() ? isNewAndFarBehind : (now != null && now.isJoin && now.isPlausible);
    }

    /** Returns whether the node cannot execute or trust its next block, or is about to install a snapshot. */
    boolean pausesImport() {
        Attempt now = attempt;
        return isRejoining()
                || (isBelowCheckpoint()
                        && ancestry.filter(CheckpointAncestry::isComplete).isEmpty())
                || (now != null
                        && (now.isDownloaded
                                || (now.isJoin && dependencies.limits().lacksVersion())));
    }

    /** An attempt that rests on a contradicted claim is not reported, so a liar cannot make a node appear unhealthy. */
    Optional<SnapshotProgress> progress() {
        Attempt now = attempt;
        return now != null && (now.isPlausible || blocksRemoved || pausesImport())
                ? Optional.of(now.downloader.progress())
                : Optional.empty();
    }

    /** Returns why the node lacks a snapshot that it cannot do without. A failed attempt is reported until another finds one. */
    Optional<String> problem() {
        Attempt now = attempt;
        if (now == null) {
            return lastProblem.filter(problem -> blocksRemoved);
        }
        return now.downloader
                .problem()
                .or(() ->
                        lastProblem.filter(problem -> now.downloader.progress().height() == 0))
                .filter(problem -> blocksRemoved || pausesImport());
    }

    /** Starts, continues or cancels an attempt after the head or the peers' claims have changed. */
    void update() {
        blocksRemoved = claims.heightIfPruned(height() + 1, validators()) > 0;
        if (executesAll() && isNew) {
            trackJoin();
        }
        if (attempt == null) {
            startIfDue();
        }
        if (attempt != null) {
            attempt.update();
        }
    }

    /** A node that restarts before it has caught up is still new. */
    private void trackJoin() {
        long own = height();
        boolean isBehind = !claims.atLeast(own + 1).isEmpty();
        long credible = claims.credible(validators());
        long far = Math.max(dependencies.limits().snapshotGap(), own + PeerHeights.PRUNED_DISTANCE);
        isNewAndFarBehind = isBehind && (credible >= far || claims.haveAllReached(far));
        isNew = isBelowCheckpoint()
                || (credible > 0
                        ? own < credible
                        : (isBehind || claims.atLeast(1).isEmpty()));
        if (isNew && isBehind && !hasStagedJoin) {
            hasStagedJoin = true;
            dependencies.stage().markJoining();
        }
    }

    private void startIfDue() {
        long own = height();
        long gap = dependencies.limits().snapshotGap();
        mayJoin &= own == heightAtOpen;
        if (isRejoining()) {
            if (rejoinHeight >= unreproducedHeight && isImportIdle.getAsBoolean()) {
                start(unreproducedHeight, /* isJoin= */ false);
            }
        } else if (executesAll()) {
            startIfUnavoidable(own);
        } else if (isBelowCheckpoint()) {
            start(dependencies.limits().checkpointHeight(), /* isJoin= */ false);
        } else if (mayJoin && claims.greatest(own) > Math.max(own, gap)) {
            start(Math.max(own + 1, gap), /* isJoin= */ true);
        } else if (gap < Long.MAX_VALUE && !inBackoff && (blocksRemoved || isBlockSyncStuck)) {
            start(own + PeerHeights.PRUNED_DISTANCE, /* isJoin= */ false);
        } else if (gap < Long.MAX_VALUE && claims.isPrunedByAny(own + 1)) {
            observeBlockSync(own);
        } else if (hasStagedJoin && !mayJoin) {
            discardStage();
        }
    }

    private void startIfUnavoidable(long own) {
        long checkpoint = dependencies.limits().checkpointHeight();
        boolean isAllowed = dependencies.limits().snapshotGap() < Long.MAX_VALUE || isBelowCheckpoint();
        boolean lacksAncestry = isBelowCheckpoint()
                && ancestry.filter(CheckpointAncestry::isStalled).isPresent();
        if (mayJoin && claims.greatest(own) > own) {
            start(Math.max(own + 1, checkpoint), /* isJoin= */ true);
        } else if (lacksAncestry || (isAllowed && !inBackoff && (blocksRemoved || isBlockSyncStuck))) {
            start(isBelowCheckpoint() ? checkpoint : own + PeerHeights.PRUNED_DISTANCE, /* isJoin= */ false);
        } else if (isBelowCheckpoint() || (isAllowed && claims.isPrunedByAny(own + 1))) {
            awaitProgress();
        } else if (hasStagedJoin && !isNew && !mayJoin) {
            discardStage();
        }
    }

    private void awaitProgress() {
        long before = blockSyncProgress();
        observe(() -> blockSyncProgress() == before
                && isImportIdle.getAsBoolean()
                && (isBelowCheckpoint() || claims.isPrunedByAny(height() + 1)));
    }

    /** Checks after the observation period whether block sync is stuck, unless such a check is pending. */
    private void observe(BooleanSupplier isStuck) {
        if (isObserving) {
            return;
        }
        isObserving = true;
        later(OBSERVATION, () -> {
            isObserving = false;
            isBlockSyncStuck = isStuck.getAsBoolean();
            onChange.run();
            isBlockSyncStuck = false;
        });
    }

    /**
     * Executed blocks give a complete key history, so block sync is preferred while any peer claims to have them. That peer may
     * withhold them, or send them just fast enough to avoid a timeout.
     */
    private void observeBlockSync(long from) {
        long networkBefore = claims.credible(validators());
        observe(() -> {
            long network = claims.credible(validators());
            long gained = height() - from - (networkBefore == 0 ? 0 : network - networkBefore);
            boolean isFarBehind =
                    claims.heightOfPruning(from + 1, validators()) >= height() + PeerHeights.PRUNED_DISTANCE;
            return isFarBehind ? gained < Retention.MIN_BLOCKS : (height() == from && claims.isPrunedByAny(from + 1));
        });
    }

    private void start(long minHeight, boolean isJoin) {
        if (!dependencies
                .finality()
                .apply(dependencies.config().get().parameters())
                .supportsLightClients()) {
            return;
        }
        mayJoin = false;
        if (isJoin) {
            hasStagedJoin = true;
            dependencies.stage().markJoining();
        }
        // From an older snapshot the node might need another. Below a checkpoint, its validators may be former ones.
        long recent = isBelowCheckpoint() ? 0 : claims.credible(validators()) - Retention.MIN_BLOCKS;
        attempt = new Attempt(Math.max(minHeight, recent), isJoin);
        attempt.downloader.run();
    }

    private void end(boolean hasFailed) {
        boolean needsSnapshot = isRejoining() || isBelowCheckpoint();
        lastProblem = attempt.downloader
                .problem()
                .filter(problem -> needsSnapshot || (blocksRemoved && problem.equals(SnapshotTrust.UNPROVEN_HISTORY)));
        boolean hasStaged = hasStagedJoin || attempt.downloader.progress().bytes() > 0;
        attempt = null;
        outstanding.clear();
        if (hasStaged && !needsSnapshot && !claims.isPrunedByAny(height() + 1)) {
            discardStage();
        }
        failures = hasFailed ? failures + 1 : 0;
        inBackoff = hasFailed;
        if (hasFailed) {
            later(RETRY_BACKOFF.delay(failures), () -> {
                inBackoff = false;
                onChange.run();
            });
        }
        onChange.run();
    }

    private void discardStage() {
        hasStagedJoin = false;
        dependencies.stage().clear();
    }

    /** Records a request of either kind of sync, since their responses are told apart only once they are parsed. */
    void expectResponse(NodeId peer) {
        if (attempt != null) {
            outstanding.merge(peer, 1, Integer::sum);
        }
    }

    /** Counts a response, and returns whether the peer owed one. Thread-safe. */
    boolean takeExpected(NodeId peer) {
        boolean isOwed = outstanding.containsKey(peer);
        outstanding.computeIfPresent(peer, (by, responsesLeft) -> responsesLeft > 1 ? responsesLeft - 1 : null);
        return isOwed;
    }

    void onResponse(NodeId peer, SyncCodec.Response response) {
        if (attempt == null) {
            return;
        }
        if (response instanceof SyncCodec.OfferMessage offer) {
            attempt.downloader.onOffer(peer, offer);
        } else if (attempt.historyDownloader != null && response instanceof SyncCodec.PartMessage page) {
            attempt.historyDownloader.onResponse(peer, page);
        } else if (response instanceof SyncCodec.PartMessage part) {
            attempt.downloader.onResponse(peer, part);
        }
    }

    void disconnected(NodeId peer) {
        outstanding.remove(peer);
        if (attempt != null) {
            attempt.downloader.disconnected(peer);
        }
    }

    /** Downloads the state, then the hashes of the skipped blocks, and installs the snapshot. */
    private final class Attempt implements SnapshotDownloader.Port {
        private final long lowest;
        private final boolean isJoin;
        private final SnapshotDownloader downloader;
        private HistoryDownloader historyDownloader; // null until the state is downloaded
        private final long progressAtStart = blockSyncProgress();
        private Runnable pendingInstall; // waits for the blocks that are being imported
        private volatile boolean isDownloaded;
        private volatile boolean isPlausible;

        Attempt(long lowest, boolean isJoin) {
            SnapshotTrust trust =
                    new SnapshotTrust(dependencies, dependencies.chain().head());
            this.lowest = lowest;
            this.isJoin = isJoin;
            this.downloader = new SnapshotDownloader(trust.fromHead(), trust, dependencies.stage(), this);
        }

        void update() {
            long certain = Math.max(
                    claims.credible(validators()), downloader.progress().height());
            isPlausible = certain >= minHeight() || claims.haveAllReached(minHeight());
            boolean hasCaughtUp = height() >= lowest && !isPlausible && !isRejoining();
            if (pendingInstall != null && isImportIdle.getAsBoolean()) {
                Runnable install = pendingInstall;
                pendingInstall = null;
                install.run();
            } else if (hasCaughtUp && historyDownloader == null) {
                cancel();
            } else if (isLastResort() && !isDownloaded && blockSyncProgress() > progressAtStart) {
                cancel();
            }
        }

        private boolean isLastResort() {
            return executesAll() && !isJoin && !isRejoining();
        }

        private void cancel() {
            downloader.cancel();
            if (historyDownloader != null) {
                historyDownloader.cancel();
            }
            end(/* hasFailed= */ false);
        }

        /** A few blocks ahead of a working block sync are not worth a gap in the key history. */
        @Override
        public long minHeight() {
            long lead = pausesImport() ? 1 : Math.min(dependencies.limits().snapshotGap(), PeerHeights.PRUNED_DISTANCE);
            return isRejoining() ? unreproducedHeight : Math.max(lowest, height() + lead);
        }

        @Override
        public Set<NodeId> ahead() {
            return claims.atLeast(minHeight());
        }

        @Override
        public void send(NodeId to, byte[] request) {
            expectResponse(to);
            dependencies.sender().request(to, request);
        }

        @Override
        public void penalize(NodeId peer, String reason) {
            dependencies.sender().penalize(peer, reason);
        }

        @Override
        public long bulkBytesReceived(NodeId peer) {
            return dependencies.sender().bulkBytesReceived(peer);
        }

        /** Consensus also moves the head, and block sync does not hear of that. */
        @Override
        public void later(Duration delay, Runnable task) {
            SnapshotSynchronizer.this.later(delay, () -> {
                task.run();
                if (attempt == this) {
                    update();
                }
            });
        }

        @Override
        public void complete(Snapshot snapshot, List<TriePrefix> prefixes) {
            if (executesAll()
                    && isJoin
                    && dependencies
                            .importer()
                            .canReplayUpTo(dependencies.stage().state(prefixes))) {
                end(/* hasFailed= */ false);
                return;
            }
            historyDownloader = new HistoryDownloader(
                    snapshot, height() + 1, dependencies.stage().store(), this, () -> {
                        if (isLastResort()) {
                            later(INSTALL_DELAY, () -> install(snapshot, prefixes));
                        } else {
                            install(snapshot, prefixes);
                        }
                    });
            historyDownloader.run();
        }

        private void install(Snapshot snapshot, List<TriePrefix> prefixes) {
            if (attempt == this) {
                isDownloaded = true;
                pendingInstall = () -> dependencies
                        .importer()
                        .install(snapshot, prefixes, result -> thread.execute(() -> end(/* hasFailed= */ false)));
                update();
            }
        }

        @Override
        public void onNoOffer() {
            if (isRejoining() && retryHeight == unreproducedHeight) {
                unreproducedHeight = 0;
                retryHeight = 0;
            }
            LOG.info(
                    (isBelowCheckpoint() || isRejoining())
                            ? "no peer offers a snapshot that follows from the trusted block; retrying"
                            : "no peer serves a snapshot; block sync continues");
            end(/* hasFailed= */ true);
        }
    }
}
