package org.tallystick.anchor;

import java.util.Objects;
import java.util.Optional;
import org.tallystick.anchor.AnchorEvidence.Lookup;
import org.tallystick.api.Ledger;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.proof.Proof;
import org.tallystick.support.Experimental;

/**
 * A proof file with an optional anchor. The anchor is appended to the unchanged proof, so it can be added or replaced years
 * later. This class verifies nothing: pass the proof to a {@link org.tallystick.proof.LightClient}, then pass the result and
 * the evidence to an {@link AnchorVerifier}.
 *
 * @param proof the bytes of a {@link Proof}; empty for a file that has only an anchor
 * @param evidence empty for a plain proof
 */
@Experimental
public record AnchoredProof(Bytes proof, Optional<AnchorEvidence> evidence) {
    /** Rejects null. */
    public AnchoredProof {
        Objects.requireNonNull(proof, "proof");
        Objects.requireNonNull(evidence, "evidence");
    }

    /**
     * Splits a file into its proof and its anchor. A file without an anchor is treated as a plain proof.
     *
     * @throws MalformedException if the file has an anchor trailer but the anchor cannot be parsed
     */
    public static AnchoredProof read(Bytes file) throws MalformedException {
        return AnchorEvidenceCodec.split(file);
    }

    /**
     * Looks up the earliest anchor of this proof, or the renewals of its existing anchor. Blocks on disk I/O. Finds nothing if
     * the ledger has a different block at that height or lacks part of this anchor; retain the file as evidence in that case.
     *
     * @throws MalformedException when this file is no proof
     */
    public Lookup findAnchor(Ledger ledger) throws MalformedException {
        return findAnchor(ledger, 0);
    }

    /** Finds an anchor {@linkplain AnchorEvidence#find(Ledger, long, long) among those that cover more blocks}. */
    public Lookup findAnchor(Ledger ledger, long above) throws MalformedException {
        BlockHeader block = Proof.read(proof).subject();
        if (!block.chainId().equals(ledger.chainId())) {
            return new Lookup.Unavailable(
                    "the proof is of the ledger " + block.chainId() + ", not " + ledger.chainId());
        }
        long ownSize = evidence.isPresent() ? evidence.get().history().size() : 0;
        Lookup lookup = AnchorEvidence.find(ledger, block.height(), Math.max(above, ownSize - 1));
        if (!(lookup instanceof Lookup.Found found)) {
            return lookup;
        }
        try {
            found.evidence().requireCovers(block);
        } catch (MalformedException e) {
            return new Lookup.Unavailable(e.getMessage() + " of this ledger; keep the file");
        }
        if (above < ownSize && !found.evidence().supersedes(evidence.orElseThrow())) {
            return new Lookup.Unavailable("this ledger does not have the anchor that the file has; keep the file");
        }
        return found;
    }

    /** Returns the same proof with this anchor, replacing any existing one. */
    public AnchoredProof with(AnchorEvidence other) {
        return new AnchoredProof(proof, Optional.of(other));
    }

    /** Encodes the file as specified in {@code ledger-core/docs/features/anchors.md}. */
    public Bytes toBytes() {
        return new CanonicalWriter(proof.size())
                .raw(proof)
                .raw(evidence.map(AnchorEvidence::toBytes).orElse(Bytes.EMPTY))
                .toBytes();
    }
}
