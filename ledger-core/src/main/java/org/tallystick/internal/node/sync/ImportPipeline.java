package org.tallystick.internal.node.sync;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.internal.node.chain.RecoveryBlock;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.ProposedBlock;
import org.tallystick.support.ThrottledLogger;

/**
 * Feeds downloaded blocks to the importer in parts. Two parts are in flight: one is executed while the previous one is written.
 * The pipeline drains at an epoch boundary, since the next validators are known only once the epoch's last block is final. A
 * bounded number of signatures is verified ahead. Confined to the sync thread.
 */
final class ImportPipeline {
    private static final ThrottledLogger LOG = ThrottledLogger.of(ImportPipeline.class);
    private static final int MAX_IN_FLIGHT = 2;

    /** Size of the blocks whose signatures are verified ahead. */
    private static final long BYTES_AHEAD = 3 << 20;

    private final ChainSynchronizer.Dependencies dependencies;
    private final Executor thread;
    private final BiPredicate<Range.Part, LedgerConfig> isFinal;
    private final DownloadScheduler scheduler;
    private final BiConsumer<NodeId, String> onUnusablePeer;
    private final Runnable onPartCompleted;
    private Range active; // the range being imported incrementally
    private int inFlight;
    private long submittedHeight; // the last height in flight
    private boolean draining; // until nothing is in flight
    private boolean broken; // the parts in flight cannot be continued
    private long preparedTo;

    /**
     * @param thread the sync thread
     * @param onUnusablePeer receives a peer whose blocks are unusable, for backoff
     * @param onPartCompleted runs when a part has completed
     */
    ImportPipeline(
            ChainSynchronizer.Dependencies dependencies,
            Executor thread,
            BiPredicate<Range.Part, LedgerConfig> isFinal,
            DownloadScheduler scheduler,
            BiConsumer<NodeId, String> onUnusablePeer,
            Runnable onPartCompleted) {
        this.dependencies = dependencies;
        this.thread = thread;
        this.isFinal = isFinal;
        this.scheduler = scheduler;
        this.onUnusablePeer = onUnusablePeer;
        this.onPartCompleted = onPartCompleted;
    }

    boolean isIdle() {
        return inFlight == 0;
    }

    /** Whether a range directly follows the blocks in the pipeline, or the last final block if the pipeline is empty. */
    boolean isContinuedBy(Range range) {
        if (inFlight > 0 || active != null) {
            return range.first() == reach() + 1;
        }
        return range.blocks()
                .get(0)
                .header()
                .parent()
                .equals(dependencies.chain().head().hash());
    }

    /** Returns the height up to which all blocks are either final or in the pipeline. */
    long reach() {
        return active == null ? reached() : Math.max(reached(), active.last());
    }

    private long reached() {
        return Math.max(dependencies.chain().head().height(), submittedHeight);
    }

    /** Starts as many parts as possible. */
    void next() {
        while (inFlight < MAX_IN_FLIGHT && !broken && !draining && startPart()) {
            // start the next part
        }
    }

    private boolean startPart() {
        long from = reached();
        if (active == null || active.last() <= from) {
            active = scheduler.take(from).orElse(null);
        }
        if (active == null) {
            return false;
        }
        LedgerConfig activeConfig = dependencies.config().get();
        Optional<Range.Part> part = active.part(
                from, ConfigCodec.hash(activeConfig), dependencies.limits().batchBytes());
        if (part.isEmpty()) {
            drop("blocks that this node cannot verify");
        } else if (RecoveryBlock.isRecovery(part.get().last().header()) && inFlight > 0) {
            return false;
        } else if (!isFinal.test(part.get(), activeConfig)) {
            dependencies.sender().penalize(active.peer(), "an invalid certificate");
            drop("an invalid certificate");
        } else {
            submit(part.get(), from, activeConfig);
        }
        return true;
    }

    private void submit(Range.Part part, long from, LedgerConfig config) {
        Range range = active;
        NodeId peer = active.peer();
        BlockHeader last = part.last().header();
        inFlight++;
        submittedHeight = last.height();
        draining = RecoveryBlock.isRecovery(last) || !last.configHash().equals(last.nextConfigHash());
        prepareAhead(from);
        dependencies
                .importer()
                .importFinal(
                        part.blocks(),
                        part.certificate(),
                        block -> range.certificateOf(block)
                                .filter(certificate ->
                                        isFinal.test(new Range.Part(List.of(block), certificate), config)),
                        result -> thread.execute(() -> onImported(peer, last.height(), result)));
    }

    private void onImported(NodeId peer, long height, BlockImporter.Result result) {
        inFlight--;
        if (result instanceof BlockImporter.Result.Invalid bad) {
            LOG.warn("certified blocks from {} could not be imported: {}", peer, bad.reason());
            onUnusablePeer.accept(peer, bad.reason());
            broken = true;
        } else if (dependencies.chain().head().height() < height) {
            broken = true; // consensus was faster, or the node has stopped; recheck
        }
        if (inFlight == 0) {
            active = broken ? null : active;
            preparedTo = broken ? 0 : preparedTo;
            broken = false;
            draining = false;
            submittedHeight = 0;
        }
        onPartCompleted.run();
    }

    private void drop(String reason) {
        onUnusablePeer.accept(active.peer(), reason);
        active = null;
    }

    /** Starts verifying the signatures of upcoming blocks while earlier ones are executed. */
    private void prepareAhead(long from) {
        long bytes = 0;
        Optional<Range> range = Optional.of(active);
        while (range.isPresent()) {
            for (ProposedBlock block : range.get().blocks()) {
                long height = block.header().height();
                bytes += height > from ? block.body().size() : 0;
                if (bytes > BYTES_AHEAD) {
                    return;
                }
                if (height > Math.max(from, preparedTo)) {
                    dependencies.importer().prepare(block);
                    preparedTo = height;
                }
            }
            range = scheduler.bufferedAt(range.get().last() + 1);
        }
    }
}
