package org.tallystick.consensus.pow;

import java.util.Optional;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.consensus.internal.forkchoice.ForkContext;
import org.tallystick.consensus.internal.forkchoice.ForkTimers;
import org.tallystick.consensus.internal.forkchoice.ForkTree;
import org.tallystick.consensus.internal.forkchoice.Producer;
import org.tallystick.consensus.internal.forkchoice.SealedBlock;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.EngineStatus.Role;
import org.tallystick.spi.consensus.ProposedBlock;
import org.tallystick.spi.storage.SigningWatermark;

/**
 * Mines while transactions are pending or not yet final. It has a block template built on the head, then searches nonces in
 * batches off the engine's thread, with a delay after each. At most one template and one batch are active.
 */
final class Miner implements Producer {
    private static final int PAUSE = ForkTimers.FIRST_ENGINE_TIMER;
    private static final int REFRESH = ForkTimers.FIRST_ENGINE_TIMER + 1;

    private final ForkContext core;
    private final ForkTree tree;
    private final PowRules rules;
    private final PowSettings settings;
    private final PowMining mining;
    private Hash idleHead = Hash.ZERO; // the head on which there was nothing to build
    private Hash foundOn = Hash.ZERO; // the parent of a mined block that is still being validated
    private Hash buildingOn; // null when nothing is being built
    private boolean hasNewWork; // since then
    private long request;
    private ProposedBlock template; // null when not mining
    private Work work;
    private long nextNonce;
    private boolean computing;
    private boolean pausing;
    private boolean stale; // the template needs refreshing

    Miner(ForkContext core, PowRules rules, PowSettings settings, PowMining mining) {
        this.core = core;
        this.tree = core.tree();
        this.rules = rules;
        this.settings = settings;
        this.mining = mining;
    }

    @Override
    public void started(SigningWatermark watermark) {}

    @Override
    public Role role() {
        return core.self() >= 0 ? Role.VALIDATOR : Role.OBSERVER;
    }

    @Override
    public void workChanged() {
        idleHead = Hash.ZERO;
        foundOn = Hash.ZERO;
        hasNewWork = true;
    }

    @Override
    public void headChanged(boolean extended) {
        // update() discards a template for a stale head
    }

    @Override
    public void update() {
        if (core.self() < 0) {
            return;
        }
        if (template != null && (stale || !template.header().parent().equals(tree.headHash()))) {
            abandonTemplate();
        }
        if (template != null) {
            searchBatch();
        } else if (buildingOn == null && isWanted()) {
            build();
        }
    }

    private boolean isWanted() {
        return !idleHead.equals(tree.headHash())
                && !foundOn.equals(tree.headHash())
                && (core.readyTransactions() > 0 || rules.mayBeEmpty(tree.headHeader()));
    }

    private void build() {
        Optional<Work> due = rules.forChildOf(tree.headHeader());
        if (due.isPresent()) {
            buildingOn = tree.headHash();
            hasNewWork = false;
            work = due.get();
            core.out()
                    .emit(new Effect.Build(++request, buildingOn, work.encode(), rules.mayBeEmpty(tree.headHeader())));
        }
    }

    @Override
    public void rejected(Hash block) {
        core.abandon(block);
        workChanged();
    }

    @Override
    public void built(EngineEvent.Built built) {
        if (buildingOn == null || built.request() != request) {
            return;
        }
        Hash parent = buildingOn;
        buildingOn = null;
        if (built.block().isEmpty()) {
            idleHead = hasNewWork ? Hash.ZERO : parent;
            return;
        }
        template = built.block().get();
        nextNonce = 0;
        stale = false;
        core.out().timer(REFRESH, Math.max(250, settings.intervalMs()));
    }

    /** Stops the current search, and discards the block and its state. */
    private void abandonTemplate() {
        core.out().cancel(REFRESH);
        core.out().emit(new Effect.DiscardBlock(template.hash()));
        template = null;
        stale = false;
    }

    private void searchBatch() {
        if (!computing && !pausing) {
            computing = true;
            core.out()
                    .emit(new Effect.Compute(
                            request,
                            new NonceSearch(
                                    template.header(), Target.decode(work.target()), nextNonce, mining.batchSize())));
            nextNonce += mining.batchSize();
        }
    }

    @Override
    public void computed(long of, Bytes nonce) {
        computing = false;
        if (template != null && of == request && nonce.size() > 0) {
            found(nonce.toBuffer().getLong());
        }
        if (mining.pauseMs() > 0) {
            pausing = true;
            core.out().timer(PAUSE, mining.pauseMs());
        }
    }

    private void found(long nonce) {
        ProposedBlock mined = withNonce(template, work.with(nonce));
        boolean current = template.header().parent().equals(tree.headHash());
        abandonTemplate();
        if (current) {
            foundOn = tree.headHash();
            SealedBlock block = new SealedBlock(mined, Bytes.EMPTY);
            core.publish(block);
            core.offer(block);
        }
    }

    private static ProposedBlock withNonce(ProposedBlock template, Work work) {
        BlockHeader header = template.header();
        BlockHeader mined = new BlockHeader(
                header.chainId(),
                header.height(),
                header.parent(),
                header.timestamp(),
                header.proposer(),
                header.transactionCount(),
                header.transactionRoot(),
                header.receiptRoot(),
                header.stateRoot(),
                header.historyRoot(),
                header.configHash(),
                header.nextConfigHash(),
                work.encode());
        return new ProposedBlock(mined, HeaderCodec.hash(mined), template.body());
    }

    @Override
    public void onTimer(int timer) {
        if (timer == PAUSE) {
            pausing = false;
        } else if (timer == REFRESH) {
            stale = true; // rebuild with a later timestamp and new transactions
        } else {
            throw new IllegalArgumentException("timer " + timer + " was never set");
        }
    }

    @Override
    public String detail() {
        return template == null
                ? "nothing to mine"
                : "mining height " + template.header().height();
    }
}
