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
        BlockProcessor worker,
        BlockCommitter finalizer,
        ChainSynchronizer syncer,
        TransactionAdmission admission,
        TransactionBroadcaster spreader,
        ParallelSignatureVerifier signatures,
        EvidencePool evidence,
        Executor parallel) {
    private static final int FEW = 4;

    /** Effects from the {@link DurableEffectQueue}, in order. */
    public void ordered(Effect effect) {
        if (effect instanceof Effect.Send send) {
            peerNetwork.send(send.to(), MessageKind.CONSENSUS, CompactSender.whole(send.message()));
        } else if (effect instanceof Effect.Broadcast broadcast) {
            broadcast(broadcast);
        } else if (effect instanceof Effect.Finalize decided) {
            worker.onLedgerThread(() -> finalizer.makeFinal(decided.block(), decided.certificate()));
        } else {
            throw new IllegalStateException("not an ordered effect: " + effect);
        }
    }

    /**
     * While hardly anything waits for the engine, a few signatures are checked on its own thread, as to hand them to
     * another and back costs about as much again. A flood of them is for the other thread, so that it holds up nothing.
     */
    private void verify(Effect.Verify verify) {
        if (verify.checks().size() <= FEW && driver.isCalm()) {
            driver.answer(new EngineEvent.Verified(verify.request(), verifier.allGood(verify.checks())));
        } else {
            signatures.checkAll(
                    verify.checks(),
                    verifier::allGood,
                    good -> driver.post(new EngineEvent.Verified(verify.request(), good)));
        }
    }

    /** Nodes that are not connected get the whole message through a relay, which could not serve missing transactions. */
    private void broadcast(Effect.Broadcast broadcast) {
        Optional<byte[]> compact = compactor.compact(broadcast);
        byte[] whole = CompactSender.whole(broadcast.message());
        Set<NodeId> connected = compact.isEmpty()
                ? Set.of()
                : peerNetwork.peers().stream().map(PeerInfo::id).collect(Collectors.toSet());
        for (NodeId node : spreader.otherValidators()) {
            peerNetwork.send(node, MessageKind.CONSENSUS, connected.contains(node) ? compact.get() : whole);
        }
    }

    /** Effects without an order. */
    public void immediate(Effect effect) {
        if (effect instanceof Effect.Verify verify) {
            verify(verify);
        } else if (effect instanceof Effect.Check check) {
            worker.check(
                    check.block(),
                    check.certified(),
                    result -> driver.post(new EngineEvent.Checked(check.block().hash(), result)));
        } else if (effect instanceof Effect.Build build) {
            worker.build(build, driver::post);
        } else if (effect instanceof Effect.DiscardBlock given) {
            worker.abandon(given.block(), admission::takeBack);
        } else if (effect instanceof Effect.Compute compute) {
            parallel.execute(() -> driver.post(
                    new EngineEvent.Computed(compute.request(), compute.work().get())));
        } else if (effect instanceof Effect.CatchUp catchUp) {
            syncer.catchUp(catchUp.from(), catchUp.height());
        } else if (effect instanceof Effect.RebroadcastPending) {
            admission.spreadHeld(spreader.otherValidators());
        } else if (effect instanceof Effect.SetNextLeaders route) {
            spreader.route(route.leaders());
        } else if (effect instanceof Effect.ReportEquivocation accuse) {
            evidence.accused(accuse, driver.epoch());
        } else if (effect instanceof Effect.KeepCertificate keep) {
            evidence.forks().keep(keep);
        } else {
            throw new IllegalStateException("an effect that is not known: " + effect);
        }
    }
}
