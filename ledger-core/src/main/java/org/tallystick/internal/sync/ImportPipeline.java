package org.tallystick.internal.sync;

import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.internal.chain.RecoveryBlock;
import org.tallystick.internal.codec.ConfigCodec;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.ProposedBlock;

/**
 * Passes downloaded blocks to the importer, part by part. One part is executed while the one before it is written, so two
 * are under way at a time; at the end of an epoch the next waits, as who judges it is known only when the last block is
 * final. Signatures are checked ahead of that, up to a bound. All on the syncer's thread.
 */
final class ImportPipeline {
    private static final Logger LOG = LoggerFactory.getLogger(ImportPipeline.class);
    private static final int MAX_IN_FLIGHT = 2;

    /** Of this many bytes of blocks signatures are checked ahead. */
    private static final long BYTES_AHEAD = 3 << 20;

    private final ChainSynchronizer.Tools tools;
    private final Executor thread;
    private final BiPredicate<Range.Part, LedgerConfig> isFinal;
    private final DownloadScheduler plan;
    private final BiConsumer<NodeId, String> useless;
    private final Runnable then;
    private Range active; // what is being imported, part by part
    private int underWay;
    private long handed; // the last height of what is under way
    private boolean waits; // until nothing is under way
    private boolean broken; // what is under way leads nowhere
    private long preparedTo;

    /**
     * @param thread the syncer's
     * @param useless receives a peer whose blocks are not usable, to be skipped for a while
     * @param then is run when a part has ended
     */
    ImportPipeline(
            ChainSynchronizer.Tools tools,
            Executor thread,
            BiPredicate<Range.Part, LedgerConfig> isFinal,
            DownloadScheduler plan,
            BiConsumer<NodeId, String> useless,
            Runnable then) {
        this.tools = tools;
        this.thread = thread;
        this.isFinal = isFinal;
        this.plan = plan;
        this.useless = useless;
        this.then = then;
    }

    boolean isIdle() {
        return underWay == 0;
    }

    /** Whether some blocks come next: after those in this pipeline, or after the last final one if it is empty. */
    boolean isContinuedBy(Range range) {
        if (underWay > 0 || active != null) {
            return range.first() == reach() + 1;
        }
        return range.blocks()
                .get(0)
                .header()
                .parent()
                .equals(tools.chain().head().hash());
    }

    /** Up to this height blocks are final or in this pipeline, without a gap. */
    long reach() {
        return active == null ? reached() : Math.max(reached(), active.last());
    }

    private long reached() {
        return Math.max(tools.chain().head().height(), handed);
    }

    /** Begins with what can be begun. */
    void next() {
        while (underWay < MAX_IN_FLIGHT && !broken && !waits && begin()) {
            // and another
        }
    }

    private boolean begin() {
        long from = reached();
        if (active == null || active.last() <= from) {
            active = plan.take(from).orElse(null);
        }
        if (active == null) {
            return false;
        }
        LedgerConfig inForce = tools.config().get();
        Optional<Range.Part> part =
                active.part(from, ConfigCodec.hash(inForce), tools.limits().bytesAPart());
        if (part.isEmpty()) {
            drop("blocks that this node cannot verify");
        } else if (RecoveryBlock.is(part.get().last().header()) && underWay > 0) {
            return false;
        } else if (!isFinal.test(part.get(), inForce)) {
            tools.sender().penalize(active.peer(), "an invalid certificate");
            drop("an invalid certificate");
        } else {
            hand(part.get(), from);
        }
        return true;
    }

    private void hand(Range.Part part, long from) {
        NodeId peer = active.peer();
        BlockHeader last = part.last().header();
        underWay++;
        handed = last.height();
        waits = RecoveryBlock.is(last) || !last.configHash().equals(last.nextConfigHash());
        prepareAhead(from);
        tools.importer()
                .importFinal(
                        part.blocks(),
                        part.certificate(),
                        result -> thread.execute(() -> ended(peer, last.height(), result)));
    }

    private void ended(NodeId peer, long height, BlockImporter.Result result) {
        underWay--;
        if (result instanceof BlockImporter.Result.Bad bad) {
            LOG.warn("certified blocks from {} could not be imported: {}", peer, bad.reason());
            useless.accept(peer, bad.reason());
            broken = true;
        } else if (tools.chain().head().height() < height) {
            broken = true; // consensus was faster, or the node has stopped; look again
        }
        if (underWay == 0) {
            active = broken ? null : active;
            preparedTo = broken ? 0 : preparedTo;
            broken = false;
            waits = false;
            handed = 0;
        }
        then.run();
    }

    private void drop(String reason) {
        useless.accept(active.peer(), reason);
        active = null;
    }

    /** Has the signatures of what comes next checked while blocks before it are executed. */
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
                    tools.importer().soon(block);
                    preparedTo = height;
                }
            }
            range = plan.heldAt(range.get().last() + 1);
        }
    }
}
