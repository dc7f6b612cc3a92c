package org.tallystick.internal.engine;

import java.util.concurrent.Executor;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.block.BlockCommitter;
import org.tallystick.internal.block.BlockProcessor;
import org.tallystick.internal.block.ParallelSignatureVerifier;
import org.tallystick.internal.mempool.TransactionAdmission;
import org.tallystick.internal.mempool.TransactionBroadcaster;
import org.tallystick.internal.sync.ChainSynchronizer;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;

/** Executes an engine's effects. */
public record EffectHandler(
        SignatureVerifier verifier,

        CompactSender compactor,
        ConsensusDriver driver,
        BlockProcessor processor,
        BlockCommitter committer,
        ChainSynchronizer syncer,
        TransactionAdmission admission,
        TransactionBroadcaster broadcaster,
        ParallelSignatureVerifier signatures,
        EvidencePool evidence,
        Executor parallel) {
    private static final int MAX_INLINE_SIGNATURES = 4;

    /** Executes effects from the {@link DurableEffectQueue}, in order. */
    public void ordered(Effect effect) {
        if (effect instanceof Effect.Send send) {
            compactor.send(send);
        } else if (effect instanceof Effect.Broadcast broadcast) {
            compactor.broadcast(broadcast, broadcaster.otherValidators());
        } else if (effect instanceof Effect.Finalize decided) {
            processor.onLedgerThread(() -> committer.finalizeBlock(decided.block(), decided.certificate()));
        } else {
            throw new IllegalStateException("not an ordered effect: " + effect);
        }
    }

    /**
     * Under light load, verifies a few signatures inline, since a hand-off would roughly double the cost. Otherwise uses
     * another thread, so that a flood cannot block the engine.
     */
    private void verify(Effect.Verify verify) {
        if (verify.checks().size() <= MAX_INLINE_SIGNATURES && driver.isLightlyLoaded()) {
            driver.postResult(new EngineEvent.Verified(verify.request(), verifier.allValid(verify.checks())));
        } else {
            signatures.checkAll(
                    verify.checks(),
                    verifier::allValid,
                    good -> driver.post(new EngineEvent.Verified(verify.request(), good)));
        }
    }

    /** Executes unordered effects. */
    public void immediate(Effect effect) {
        if (effect instanceof Effect.Verify verify) {
            verify(verify);
        } else if (effect instanceof Effect.Check check) {
            processor.check(
                    check.block(),
                    check.certified(),
                    result -> driver.post(new EngineEvent.Checked(check.block().hash(), result)));
        } else if (effect instanceof Effect.Build build) {
            processor.build(build, driver::post);
        } else if (effect instanceof Effect.DiscardBlock given) {
            processor.abandon(given.block(), admission::requeue);
        } else if (effect instanceof Effect.Compute compute) {
            parallel.execute(() -> driver.post(
                    new EngineEvent.Computed(compute.request(), compute.work().get())));
        } else if (effect instanceof Effect.CatchUp catchUp) {
            syncer.catchUp(catchUp.from(), catchUp.height());
        } else if (effect instanceof Effect.RebroadcastPending) {
            admission.reannouncePending(broadcaster.otherValidators());
        } else if (effect instanceof Effect.SetNextLeaders route) {
            broadcaster.setNextLeaders(route.leaders());
        } else if (effect instanceof Effect.ReportEquivocation accuse) {
            evidence.onEquivocation(accuse, driver.epoch());
        } else if (effect instanceof Effect.KeepCertificate keep) {
            evidence.forks().retain(keep);
        } else {
            throw new IllegalStateException("unknown effect: " + effect);
        }
    }
}
