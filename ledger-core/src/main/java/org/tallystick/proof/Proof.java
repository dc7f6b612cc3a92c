package org.tallystick.proof;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * A self-contained proof of facts about a ledger. A {@link LightClient} verifies it from a genesis or checkpoint.
 *
 * @param steps the epoch transitions from the trusted epoch to the attested block, at most {@link #MAX_STEPS}
 * @param attested the certified header
 * @param certificate the finality certificate of exactly that block
 * @param ancestor the older block that the claims refer to, if any
 * @param claims the claims about the block, at most {@link #MAX_CLAIMS}; if empty, only finality is proven
 */
public record Proof(
        List<EpochTransition> steps,
        BlockHeader attested,
        Bytes certificate,
        Optional<Ancestor> ancestor,
        List<Claim> claims) {
    /** The maximum number of epoch transitions. */
    public static final int MAX_STEPS = 4_096;

    /** The maximum number of claims. */
    public static final int MAX_CLAIMS = 1_000;

    public Proof {
        steps = List.copyOf(steps);
        claims = List.copyOf(claims);
        Objects.requireNonNull(attested, "attested");
        Objects.requireNonNull(certificate, "certificate");
        Objects.requireNonNull(ancestor, "ancestor");
        if (steps.size() > MAX_STEPS || claims.size() > MAX_CLAIMS) {
            throw new IllegalArgumentException("a proof has at most " + MAX_STEPS + " steps and " + MAX_CLAIMS
                    + " claims, not " + steps.size() + " and " + claims.size());
        }
    }

    /** The block that the claims are about. */
    public BlockHeader subject() {
        return ancestor.map(Ancestor::header).orElse(attested);
    }

    /** Returns the links among the claims. */
    public List<Claim.Link> links() {
        return claims.stream()
                .filter(Claim.Link.class::isInstance)
                .map(Claim.Link.class::cast)
                .toList();
    }

    /**
     * Returns the hash that the attested block's chain has at a height, if this proof shows it: as the attested block, the
     * ancestor or a link. It is reliable only after the proof is verified.
     */
    public Optional<Hash> blockAt(long height) {
        return Stream.of(attested, subject())
                .filter(header -> header.height() == height)
                .map(HeaderCodec::hash)
                .findFirst()
                .or(() -> links().stream()
                        .filter(link -> link.height() == height)
                        .map(Claim.Link::block)
                        .findFirst());
    }

    /** The proof as one self-contained file; see {@code ledger-core/docs/reference/formats.md}. */
    public Bytes toBytes() {
        return ProofCodec.encode(this);
    }

    /**
     * Reads a file, without verifying the proof.
     *
     * @throws org.tallystick.codec.MalformedException when it is not a canonical encoding
     */
    public static Proof read(Bytes file) throws org.tallystick.codec.MalformedException {
        return ProofCodec.decode(file);
    }

    /**
     * An ancestor of the attested block, with its Merkle inclusion proof.
     *
     * @param header the older block's
     * @param path RFC 6962 inclusion of its hash in the history root of the attested block, at most
     *     {@link Claim#MAX_PATH} hashes
     */
    public record Ancestor(BlockHeader header, List<Hash> path) {
        public Ancestor {
            Objects.requireNonNull(header, "header");
            path = Claim.checked(path);
        }
    }
}
