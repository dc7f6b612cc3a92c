package org.tallystick.anchor;

import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.anchor.SignedNote.VerifierKey;
import org.tallystick.anchor.witness.WitnessTrust;
import org.tallystick.anchor.witness.WitnessTrust.Confirmed;
import org.tallystick.anchor.witness.WitnessTrust.Finding;
import org.tallystick.anchor.witness.WitnessTrust.Refuted;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.BlockHeader;
import org.tallystick.proof.Claim;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult.Verified;
import org.tallystick.support.Experimental;

/**
 * Verifies the anchor of a proof against the witnesses that the caller trusts. Immutable and thread-safe.
 *
 * <pre>{@code
 * AnchoredProof file = AnchoredProof.read(bytes);
 * if (lightClient.verify(file.proof()) instanceof Verified verified && file.evidence().isPresent()) {
 *     AnchorVerdict verdict = AnchorVerifier.trusting(witnesses).verify(verified, file.evidence().get(), now);
 * }
 * }</pre>
 */
public final class AnchorVerifier {
    private final WitnessTrust witnesses;
    private final List<VerifierKey> signers;

    /** The result of comparing an older anchor's history with a later proof. */
    public enum Continuity {
        /** The anchored history is a prefix of the ledger, as of the proof's block. */
        EXTENDED,
        /** The ledger has different blocks at those heights. If the anchor is genuine, the history was rewritten. */
        DIFFERS,
        /** The proof belongs to another ledger, or makes no claim about that number of blocks. */
        NOT_SHOWN
    }

    private AnchorVerifier(WitnessTrust witnesses, Collection<VerifierKey> signers) {
        this.witnesses = Objects.requireNonNull(witnesses, "witnesses");
        this.signers = List.copyOf(signers);
    }

    /** Returns a verifier that trusts these witnesses and does not check who signed the checkpoint. */
    public static AnchorVerifier trusting(WitnessTrust witnesses) {
        return new AnchorVerifier(witnesses, List.of());
    }

    /**
     * Returns a verifier that also requires a checkpoint signature from each of these keys, such as a node's Ed25519 and ML-DSA
     * keys. The confirmed time does not depend on this. It authenticates the checkpoint, since anyone can have a root
     * time-stamped.
     */
    @Experimental
    public AnchorVerifier signedBy(Collection<VerifierKey> keys) {
        return new AnchorVerifier(witnesses, keys);
    }

    /**
     * Verifies that the proof's block is in the anchored history, and checks the witnesses' receipts. Never throws on invalid
     * evidence. Works offline, except for blocking requests to a trusted Ethereum node.
     *
     * @param now a time stamp is accepted only until its certificates, or those of a timely renewal, expire
     */
    public AnchorVerdict verify(Verified proof, AnchorEvidence evidence, Instant now) {
        try {
            HistoryHead history = evidence.history();
            requireSigned(SignedNote.parse(evidence.checkpoint()));
            evidence.requireCovers(proof.proof().subject());
            return toVerdict(history, new ReceiptCheck(witnesses, evidence).findings(now));
        } catch (MalformedException e) {
            return new AnchorVerdict.Rejected(e.getMessage());
        }
    }

    private void requireSigned(SignedNote note) throws MalformedException {
        for (VerifierKey key : signers) {
            note.verify(List.of(key));
        }
    }

    /** An anchorer can add an invalid receipt next to valid ones; it must not invalidate them. */
    private static AnchorVerdict toVerdict(HistoryHead history, List<Finding> findings) {
        Optional<Confirmed> earliest = findings.stream()
                .filter(Confirmed.class::isInstance)
                .map(Confirmed.class::cast)
                .min(Comparator.comparing(Confirmed::time));
        if (earliest.isPresent()) {
            return new AnchorVerdict.Witnessed(history, earliest.get(), findings);
        }
        Optional<Finding> refuted =
                findings.stream().filter(Refuted.class::isInstance).findFirst();
        return refuted.isPresent()
                ? new AnchorVerdict.Rejected(refuted.get().describe())
                : new AnchorVerdict.Unconfirmed(history, findings);
    }

    /**
     * Compares the history of an older anchor with the ledger's current history.
     *
     * @param present verified, or from the caller's own node; request {@code ProofRequest.history(older.size())}. This
     *     method compares the root, so verify it with {@link org.tallystick.proof.LightClient#acceptingUnlinkedHistory}
     */
    public static Continuity compare(HistoryHead older, Proof present) {
        BlockHeader block = present.subject();
        if (block.chainId().equals(older.chainId())) {
            for (Claim claim : present.claims()) {
                if (claim instanceof Claim.Continues history && history.size() == older.size()) {
                    return history.root().equals(older.root()) ? Continuity.EXTENDED : Continuity.DIFFERS;
                }
            }
        }
        return Continuity.NOT_SHOWN;
    }
}
