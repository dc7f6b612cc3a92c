package org.tallystick.proof;

import java.io.IOException;
import java.util.Objects;
import org.tallystick.model.Bytes;
import org.tallystick.proof.LightClient.EpochProofSource;
import org.tallystick.proof.VerificationResult.Verified;
import org.tallystick.support.Experimental;

/**
 * Fetches proofs from untrusted sources and verifies them, following one branch of the ledger.
 *
 * <p>Each proof must continue the trusted block, and then advances it. A proof from another branch is rejected as
 * {@code CONTRADICTION}, and one without the requested link as {@code NOT_LINKED}. Thread-safe; requests run one at a time.
 */
@Experimental
public final class ProofFetcher {
    private LightClient client; // guarded by this

    /** Creates a fetcher that starts from what a client trusts. */
    public ProofFetcher(LightClient client) {
        this.client = Objects.requireNonNull(client, "client");
    }

    /** Supplies the proof of one subject, from a node or a gateway. */
    @FunctionalInterface
    public interface LinkedProofSource {
        /** Returns the proof file for {@code request.continuing(trusted)}. May block. */
        Bytes continuing(Checkpoint trusted) throws IOException;
    }

    /**
     * Fetches and verifies a proof, on this thread. Save the result's checkpoint to stay on the branch after a restart.
     *
     * @param epochs called only if the proof starts after the trusted epoch
     * @throws IOException if a source does
     */
    public synchronized VerificationResult fetch(LinkedProofSource source, EpochProofSource epochs) throws IOException {
        VerificationResult result = client.verifyContinuing(source.continuing(client.trusted()), epochs);
        if (result instanceof Verified verified) {
            client = client.movedTo(verified.checkpoint());
        }
        return result;
    }
}
