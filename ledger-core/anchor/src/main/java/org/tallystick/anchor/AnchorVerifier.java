package org.tallystick.anchor;

import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.anchor.SignedNote.VerifierKey;
import org.tallystick.anchor.WitnessTrust.Confirmed;
import org.tallystick.anchor.WitnessTrust.Finding;
import org.tallystick.anchor.WitnessTrust.Refuted;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.BlockHeader;
import org.tallystick.proof.Claim;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult.Verified;

/**
 * Verifies the anchor of a proof against the witnesses that the caller trusts. Immutable; any thread may call it.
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

    /** What a later proof says of the history in an older anchor. */
    public enum Continuity {
        /** The ledger begins with that history, as of the proof's block. */
        EXTENDED,
        /** The ledger has other blocks there. If the anchor is genuine, its history was rewritten. */
        DIFFERS,
        /** The proof is of another ledger, or does not speak of that many blocks. */
        NOT_SHOWN
    }

    private AnchorVerifier(WitnessTrust witnesses, Collection<VerifierKey> signers) {
        this.witnesses = Objects.requireNonNull(witnesses, "witnesses");
        this.signers = List.copyOf(signers);
    }

    /** A verifier that believes these witnesses, and does not ask who signed the checkpoint. */
    public static AnchorVerifier trusting(WitnessTrust witnesses) {
        return new AnchorVerifier(witnesses, List.of());
    }

    /**
     * The same, but each of these keys must have signed the checkpoint, such as a node's Ed25519 key and its ML-DSA key. A time
     * does not rest on this. It shows that the checkpoint is the ledger's own, since anyone can have a root stamped.
     */
    public AnchorVerifier signedBy(Collection<VerifierKey> keys) {
        return new AnchorVerifier(witnesses, keys);
    }

    /**
     * Checks that the block of a proof is in the anchored history, and what the witnesses say of that. Never throws on bad
     * evidence. Offline, except that it blocks while it asks a trusted Ethereum node.
     *
     * @param now a stamp counts only while its certificates, or those of a renewal that came in time, have not ended
     */
    public AnchorVerdict verify(Verified proof, AnchorEvidence evidence, Instant now) {
        try {
            HistoryHead history = evidence.history();
            requireSigned(SignedNote.parse(evidence.checkpoint()));
            evidence.requireCovers(proof.proof().subject());
            return judge(history, new ReceiptCheck(witnesses, evidence).findings(now));
        } catch (MalformedException e) {
            return new AnchorVerdict.Rejected(e.getMessage());
        }
    }

    private void requireSigned(SignedNote note) throws MalformedException {
        for (VerifierKey key : signers) {
            note.verify(List.of(key));
        }
    }

    /** An anchorer can file a false receipt beside good ones; that must not spoil them. */
    private static AnchorVerdict judge(HistoryHead history, List<Finding> findings) {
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
     * Compares the history of an older anchor with what the ledger says now.
     *
     * @param present verified, or from the caller's own node; ask for {@code ProofRequest.history(older.size())}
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
