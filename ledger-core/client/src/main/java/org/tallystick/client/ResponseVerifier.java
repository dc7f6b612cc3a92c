package org.tallystick.client;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tallystick.api.ProofResult;
import org.tallystick.client.RemoteProofs.CheckedProof;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.LedgerConfig;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.EpochTransition;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.ProofFetcher;
import org.tallystick.proof.VerificationResult;
import org.tallystick.proof.VerificationResult.Verified;

/**
 * Verifies the proof in a gateway's response, which must continue a light client's checkpoint.
 *
 * @param first the configuration of the genesis
 */
record ResponseVerifier(LedgerConfig first, LightClient.EpochProofSource epochs) {
    /** Blocks only for a proof that starts thousands of epochs after the trusted one. */
    CheckedProof check(ProofResult result, LightClient client, Predicate<Proof> isWanted) throws AttemptFailure {
        if (!(result instanceof ProofResult.Created created)) {
            return new CheckedProof(result, Optional.empty());
        }
        VerificationResult verdict = verify(created.proof(), client);
        if (verdict instanceof VerificationResult.Rejected rejected) {
            throw invalid(rejected);
        } else if (!isWanted.test(created.proof())) {
            throw AttemptFailure.invalid("the proof has another subject than the one requested, or is out of date");
        }
        return new CheckedProof(result, Optional.of((Verified) verdict));
    }

    private VerificationResult verify(Proof proof, LightClient client) throws AttemptFailure {
        Checkpoint trusted = client.trusted();
        BlockHeader attested = proof.attested();
        if (attested.height() == trusted.height()
                && trusted.height() > 0
                && !attested.configHash().equals(attested.nextConfigHash())) {
            return verifyEpochEnd(proof, client);
        } else if (proof.steps().isEmpty()) { // no gap to close, so the proof need not be encoded again
            return client.requiringContinuity().verify(proof);
        }
        try {
            return new ProofFetcher(client).fetch(from -> proof.toBytes(), epochs);
        } catch (IOException e) {
            throw AttemptFailure.unfinished("UNREACHABLE", e.getMessage());
        }
    }

    /**
     * A node's checkpoint of the last block of an epoch has the next configuration. The block's own comes from the proof; it is
     * authentic if the proof verifies, since the trusted hash commits to it. It never becomes trusted for another block.
     */
    private VerificationResult verifyEpochEnd(Proof proof, LightClient client) {
        Checkpoint trusted = client.trusted();
        LedgerConfig ending = Stream.concat(
                        Stream.of(trusted.config(), first),
                        proof.steps().stream().map(EpochTransition::next))
                .filter(config ->
                        ConfigCodec.hash(config).equals(proof.attested().configHash()))
                .findFirst()
                .orElse(trusted.config());
        VerificationResult verdict = client.movedTo(
                        new Checkpoint(trusted.chainId(), trusted.height(), trusted.block(), ending, trusted.trust()))
                .verify(proof);
        return verdict instanceof Verified valid
                ? new Verified(valid.proof(), valid.attested(), valid.subject(), valid.attestors(), trusted, List.of())
                : verdict;
    }

    static AttemptFailure invalid(VerificationResult.Rejected rejected) {
        String remedy = rejected.reason() == VerificationResult.Reason.RECOVERY_NOT_ACCEPTED
                ? " (see RemoteLedger.Builder.acceptRecovery)"
                : "";
        return AttemptFailure.invalid(
                "the proof is invalid, " + rejected.reason() + remedy + ": " + rejected.message());
    }
}
