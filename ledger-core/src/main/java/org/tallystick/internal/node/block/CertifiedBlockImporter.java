package org.tallystick.internal.node.block;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.tallystick.api.Health.Finding;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.KeyWrite;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.execution.trie.TriePrefix;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.chain.RecoveryBlock;
import org.tallystick.internal.node.chain.Snapshot;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.internal.node.lifecycle.LedgerThread;
import org.tallystick.internal.node.sync.BlockImporter;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.CheckResult;
import org.tallystick.spi.consensus.ProposedBlock;

/**
 * Executes certified blocks in order and finalizes the last one. Pipelined: while one range is written, the next is executed if
 * it has arrived.
 *
 * <p>Small blocks can change a lot of state, which stays in memory until it is written. A part with large results is therefore
 * written in several steps, each up to a certificate.
 */
public final class CertifiedBlockImporter implements BlockImporter {
    /** The estimated size of results from which the next certificate is used. */
    private static final long STEP_BYTES = 16 << 20;

    /** The estimated heap for one change without its value: map entries, trie nodes and rows. */
    private static final int CHANGE_OVERHEAD = 1 << 10;

    private final FinalChain chain;
    private final Consumer<Finding> onFork;
    private final BlockProcessor processor;
    private final BlockCommitter committer;
    private final GovernanceRecovery recoverer;
    private final LedgerThread thread;
    private final Queue<Part> waiting = new ArrayDeque<>(); // confined to the ledger thread
    private boolean executing; // on the ledger thread; true while a part is executing or waiting to be written
    private Hash beingWritten = Hash.ZERO; // confined to the ledger thread
    private long unwrittenBytes; // on the ledger thread; the results of the executing part
    private long refusedBytes; // on the ledger thread; unwrittenBytes at the last refusal, until a write

    /** Blocks finalized by one certificate. */
    private record Part(List<ProposedBlock> blocks, Bytes certificate, Certificates earlier, Consumer<Result> done) {
        ProposedBlock last() {
            return blocks.get(blocks.size() - 1);
        }

        boolean follows(Hash block) {
            return blocks.get(0).header().parent().equals(block) && !RecoveryBlock.isRecovery(last().header());
        }
    }

    /** @param onFork fails the node when a certified block conflicts with a final one */
    public CertifiedBlockImporter(
            FinalChain chain,
            Consumer<Finding> onFork,
            BlockProcessor processor,
            LedgerThread thread,
            BlockCommitter committer,
            GovernanceRecovery recoverer) {
        this.thread = thread;
        this.chain = chain;
        this.onFork = onFork;
        this.processor = processor;
        this.committer = committer;
        this.recoverer = recoverer;
    }

    @Override
    public void importFinal(
            List<ProposedBlock> blocks, Bytes certificate, Certificates earlier, Consumer<Result> done) {
        thread.executePipelined(() -> {
            waiting.add(new Part(blocks, certificate, earlier, done));
            startNext();
        });
    }

    @Override
    public void onFork(Finding failure) {
        processor.onLedgerThread(() -> onFork.accept(failure));
    }

    @Override
    public void prepare(ProposedBlock block) {
        processor.prepare(block);
    }

    @Override
    public boolean canReplayUpTo(StateReads later) {
        return processor.canReplayUpTo(chain.head(), later);
    }

    @Override
    public void install(Snapshot snapshot, List<TriePrefix> prefixes, Consumer<Result> done) {
        processor.onLedgerThread(() -> {
            // otherwise the chain has caught up in the meantime
            if (snapshot.header().height() > chain.head().height()) {
                BlockState head = chain.head(); // it may have advanced since the offer was verified
                chain.ancestorAtHead(snapshot)
                        .filter(ancestor -> !ancestor.equals(head.hash()))
                        .ifPresentOrElse(
                                ancestor -> onFork.accept(
                                        Findings.diverged(head.height(), "history", ancestor, head.hash())),
                                () -> committer.install(snapshot, prefixes));
            }
            done.accept(new Result.Done());
        });
    }

    /** Executes the next part, unless another is executing or it does not extend the part being written. */
    private void startNext() {
        if (executing
                || waiting.isEmpty()
                || (thread.isWriting() && !waiting.peek().follows(beingWritten))) {
            return;
        }
        executing = true;
        unwrittenBytes = 0;
        execute(waiting.remove(), 0);
    }

    private void complete(Part part, Result result) {
        executing = false;
        part.done().accept(result);
        startNext();
    }

    /** Executes the blocks of a part, starting at the given index. */
    private void execute(Part part, int index) {
        if (index == part.blocks().size()) {
            finalizePart(part);
            return;
        }
        ProposedBlock block = part.blocks().get(index);
        if (index == part.blocks().size() - 1 && RecoveryBlock.isRecovery(block.header())) {
            recover(part);
            return;
        }
        BlockState head = chain.head();
        if (block.header().height() <= head.height()) {
            execute(part, index + 1);
        } else if (block.header().height() == head.height() + 1
                && !block.header().parent().equals(head.hash())) {
            onFork.accept(Findings.diverged(
                    head.height(), "final block", block.header().parent(), head.hash()));
            complete(part, new Result.Invalid("a different block is final on this node"));
        } else if (index > 0 && processor.lacksVersionAfter(block.header().parent())) {
            thread.execute(() -> {
                finalizeBefore(part, index);
                check(part, index); // stops the node, unless its operator has just consented
            });
        } else if (unwrittenBytes >= STEP_BYTES) {
            thread.execute(() -> writeStep(part, index)); // after the write in progress
        } else {
            check(part, index);
        }
    }

    /**
     * Writes the blocks before an index if the last has a certificate, and continues. A peer could omit certificates to exhaust
     * the heap, so a long run without one is refused, and requested again. Each retry gets further, since honest peers may lack
     * them too.
     */
    private void writeStep(Part part, int index) {
        ProposedBlock previous = part.blocks().get(index - 1);
        Optional<Bytes> certificate = part.earlier().verified(previous);
        if (certificate.isPresent()) {
            committer.finalizeBlock(previous.hash(), certificate.get());
            unwrittenBytes = 0;
            refusedBytes = 0;
            execute(part, index);
        } else if (unwrittenBytes > Math.max(2 * STEP_BYTES, refusedBytes) + STEP_BYTES) {
            refusedBytes = unwrittenBytes;
            complete(part, new Result.Invalid("too many state changes between two certificates"));
        } else {
            check(part, index);
        }
    }

    private static long resultBytes(BlockState block) {
        long bytes = block.encodedReceipts().size();
        for (Optional<Bytes> value : block.changes().values()) {
            bytes += CHANGE_OVERHEAD + value.orElse(Bytes.EMPTY).size();
        }
        for (KeyWrite write : block.writes()) { // includes overwritten values
            bytes += write.value().orElse(Bytes.EMPTY).size();
        }
        return bytes;
    }

    /** Stores the executed blocks of a part, so that a stalled node has the release for its governor to review and approve. */
    private void finalizeBefore(Part part, int index) {
        for (int i = index - 1; i >= 0; i--) {
            ProposedBlock block = part.blocks().get(i);
            Optional<Bytes> certificate = part.earlier().verified(block);
            if (certificate.isPresent()) {
                committer.finalizeBlock(block.hash(), certificate.get());
                return;
            }
        }
    }

    private void check(Part part, int index) {
        ProposedBlock block = part.blocks().get(index);
        processor.checkPipelined(block, result -> {
            if (result instanceof CheckResult.Valid) {
                committer.toWrite(block.hash()).ifPresent(state -> unwrittenBytes += resultBytes(state));
                execute(part, index + 1);
            } else if (result instanceof CheckResult.UnknownParent) {
                complete(part, new Result.Done()); // consensus was faster; the synchronizer rechecks
            } else {
                complete(part, new Result.Invalid(result.toString()));
            }
        });
    }

    private void finalizePart(Part part) {
        if (thread.isWriting()) {
            thread.execute(() -> finalizePart(part)); // after the tasks already queued
            return;
        }
        refusedBytes = 0;
        Optional<BlockState> target = committer.toWrite(part.last().hash());
        if (target.isEmpty() || waiting.isEmpty()) { // nothing to write, or nothing to execute concurrently
            target.ifPresent(block -> committer.notifyListeners(committer.write(block, part.certificate())));
            complete(part, new Result.Done());
            return;
        }
        beingWritten = part.last().hash();
        AtomicReference<BlockCommitter.Step> step = new AtomicReference<>();
        thread.write(() -> step.set(committer.write(target.get(), part.certificate())), () -> {
            committer.notifyListeners(step.get());
            part.done().accept(new Result.Done());
            startNext();
        });
        executing = false;
        startNext();
    }

    /** The recovery certificate references the parent block, and finalizes it if the validators' certificate has not. */
    private void recover(Part part) {
        long height = part.last().header().height();
        if (chain.head().height() < height - 1) {
            complete(part, new Result.Invalid("the block that the recovery continues from is not final here"));
        } else if (chain.head().height() >= height) {
            complete(part, new Result.Done());
        } else {
            Optional<String> objection = recoverer.apply(part.certificate());
            complete(part, objection.<Result>map(Result.Invalid::new).orElseGet(Result.Done::new));
        }
    }
}
