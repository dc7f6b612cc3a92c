package org.tallystick.internal.node.sync;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.tallystick.api.ProofRequest;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.internal.common.merkle.MerkleFrontier;
import org.tallystick.internal.node.chain.AncestryVerifier;
import org.tallystick.internal.node.chain.Snapshot;
import org.tallystick.internal.node.chain.SnapshotStagingArea;
import org.tallystick.internal.node.sync.SyncCodec.OfferMessage;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.proof.EpochTransition;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult;
import org.tallystick.proof.VerificationResult.Verified;

/**
 * How far snapshot sync has verified the epoch transitions. They are staged on disk, so memory is independent of their number.
 *
 * @param client trusts the epoch that was reached
 * @param staged the id of the last staged transition; zero if there is none
 * @param window the number of epochs to request next. It starts small, because all peers get the first request, and doubles
 */
record EpochCursor(LightClient client, Hash staged, int window) {
    private static final int INITIAL_WINDOW = 8;

    EpochCursor(LightClient client) {
        this(client, Hash.ZERO, INITIAL_WINDOW);
    }

    long epoch() {
        return client.trusted().config().epoch();
    }

    /** Treats every validly signed recovery as accepted, so that the caller can check the operator's consent to each. */
    Verified verify(OfferMessage message) throws MalformedException {
        Proof proof = Proof.read(message.proof());
        List<Hash> recoveries = new ArrayList<>();
        for (EpochTransition step : proof.steps()) {
            if (RecoveryCertificate.isRecoveryBlock(step.last())) {
                RecoveryCertificate certificate = RecoveryCertificate.decode(step.certificate());
                recoveries.add(certificate.statement().id(client.trusted().chainId()));
            }
        }
        // This copy remembers no blocks, so one peer's forged branch cannot invalidate another peer's offer.
        VerificationResult verdict = client.acceptingRecoveries(recoveries).verify(proof);
        if (!(verdict instanceof Verified verified) || proof.ancestor().isPresent()) {
            throw new MalformedException(verdict.toString());
        }
        if (message.isEpochProof() && verified.proof().steps().isEmpty()) {
            throw new MalformedException("an epoch proof without a new epoch");
        }
        return verified;
    }

    /** Whether a proof from this cursor has more transitions than every peer should send. */
    boolean isFarBelow(Verified offer) {
        return offer.proof().steps().size() > 2 * INITIAL_WINDOW;
    }

    /** Stages the transitions of a proof, and returns the cursor after them. */
    EpochCursor advance(Verified epochs, SnapshotStagingArea stage) {
        return new EpochCursor(
                client.movedTo(epochs.checkpoint()),
                stage.putSteps(staged, epochs.proof().steps()),
                Math.min(2 * window, ProofRequest.Subject.Epochs.MAX_STEPS));
    }

    /** Reads an offer. Staged transitions within the range of its headers are loaded, so that they are checked against those. */
    Snapshot snapshot(Verified offer, OfferMessage message, SnapshotStagingArea stage) throws MalformedException {
        Proof proof = offer.proof();
        List<BlockHeader> below = new ArrayList<>();
        for (Bytes header : message.headers()) {
            below.add(HeaderCodec.decode(header));
        }
        Deque<EpochTransition> steps = new ArrayDeque<>(proof.steps());
        Hash earlier = staged;
        while (!earlier.equals(Hash.ZERO)) {
            SnapshotStagingArea.StagedStep last = stage.step(earlier);
            if (last.step().last().height() < proof.attested().height() - Snapshot.HEADERS_BELOW - 1) {
                break;
            }
            steps.addFirst(last.step());
            earlier = last.previous();
        }
        return new Snapshot(
                proof.attested(),
                proof.certificate(),
                MerkleFrontier.decode(message.history()),
                below,
                List.copyOf(steps),
                earlier,
                AncestryVerifier.encode(proof));
    }
}
