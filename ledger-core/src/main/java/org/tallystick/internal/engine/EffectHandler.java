package org.tallystick.internal.engine;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.block.BlockCommitter;
import org.tallystick.internal.block.BlockProcessor;
import org.tallystick.internal.block.ParallelSignatureVerifier;
import org.tallystick.internal.mempool.TransactionAdmission;
import org.tallystick.internal.mempool.TransactionBroadcaster;
import org.tallystick.internal.peers.PeerNetwork;
import org.tallystick.internal.sync.ChainSynchronizer;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.PeerInfo;

/** Executes an engine's effects. */
public record EffectHandler(
        SignatureVerifier verifier,
        PeerNetwork peerNetwork,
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
            peerNetwork.send(send.to(), MessageKind.CONSENSUS, CompactSender.encodeFull(send.message()));
        } else if (effect instanceof Effect.Broadcast broadcast) {
            broadcast(broadcast);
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

    /** Nodes without a direct connection get the full message through a relay, which could not serve missing transactions. */
    private void broadcast(Effect.Broadcast broadcast) {
        Optional<byte[]> compact = compactor.compact(broadcast);
        byte[] whole = CompactSender.encodeFull(broadcast.message());
        Set<NodeId> connected = compact.isEmpty()
                ? Set.of()
                : peerNetwork.peers().stream().map(PeerInfo::id).collect(Collectors.toSet());
        for (NodeId node : broadcaster.otherValidators()) {
            peerNetwork.send(node, MessageKind.CONSENSUS, connected.contains(node) ? compact.get() : whole);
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
            admission.pushPending(broadcaster.otherValidators());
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
