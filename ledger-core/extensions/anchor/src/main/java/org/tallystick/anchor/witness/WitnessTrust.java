package org.tallystick.anchor.witness;

import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;

/**
 * A verifier's trust store of witnesses, which verifies their receipts. Certificates embedded in a receipt add no trust.
 * Immutable and thread-safe.
 *
 * <pre>{@code
 * WitnessTrust trust = WitnessTrust.NONE.withAuthorities(Files.readString(roots)).withEthereum(ownNode);
 * }</pre>
 */
public final class WitnessTrust {
    /** The witness kind for time-stamp authorities. The evidence is a TimeStampToken with its certificates. */
    public static final String RFC_3161 = "rfc3161";

    /** The witness kind for Ethereum. The evidence identifies the chain, block and transaction. */
    public static final String ETHEREUM = "ethereum";

    /** Trusts no witness. */
    public static final WitnessTrust NONE = new WitnessTrust(AuthorityCertificates.NONE, List.of());

    private final AuthorityCertificates authorities;
    private final List<EthereumNode> nodes;

    /** The result of checking a receipt. */
    public sealed interface Finding {
        /** The finding as one line of English. */
        String describe();
    }

    /**
     * A trusted witness has attested the digest.
     *
     * @param witness the name in the authority's certificate, or the chain and block
     * @param time the time by which the digest existed; for a time stamp, its time plus its stated accuracy
     * @param validUntil the earliest expiry in a time stamp's certificate chain; the stamp must be renewed before then to stay
     *     valid
     */
    public record Confirmed(String witness, Instant time, Optional<Instant> validUntil) implements Finding {
        @Override
        public String describe() {
            return "existed no later than " + time + ", witnessed by " + witness;
        }
    }

    /** The receipt could not be verified because its witness is untrusted or unreachable. It proves nothing. */
    public record Unchecked(String reason) implements Finding {
        @Override
        public String describe() {
            return reason;
        }
    }

    /** The receipt is corrupt, forged, or for other data. */
    public record Refuted(String reason) implements Finding {
        @Override
        public String describe() {
            return reason;
        }
    }

    private WitnessTrust(AuthorityCertificates authorities, List<EthereumNode> nodes) {
        this.authorities = authorities;
        this.nodes = nodes;
    }

    /**
     * Returns a copy that also trusts the time-stamp authorities under the given PEM certificates: roots, complete chains, or
     * the authorities' own certificates.
     *
     * @throws IllegalArgumentException if the text has no certificate, or a corrupt one
     */
    public WitnessTrust withAuthorities(String pem) {
        return new WitnessTrust(authorities.with(pem), nodes);
    }

    /**
     * Returns a copy that also trusts an Ethereum node about its own chain. The node learns which anchors are verified.
     *
     * @throws IllegalArgumentException when the address is not of the scheme https or http
     */
    public WitnessTrust withEthereum(URI node) {
        Stream<EthereumNode> more = Stream.concat(nodes.stream(), Stream.of(Witnesses.ethereumNode(node)));
        return new WitnessTrust(authorities, more.toList());
    }

    /**
     * Verifies that a witness has time-stamped a SHA-256 digest. Never throws on invalid evidence.
     *
     * <p>A time stamp is checked offline and as of its own time; revocation lists are not read. An Ethereum receipt takes
     * four requests to each node, of at most 30 seconds each.
     */
    public Finding check(String kind, Bytes evidence, Hash digest) {
        return switch (kind) {
            case RFC_3161 -> new StampVerifier(authorities).check(evidence, digest);
            case ETHEREUM -> EthereumReceipt.check(evidence, digest, nodes);
            default -> new Unchecked("this verifier knows no witness of the kind " + SafeText.quote(kind));
        };
    }

    AuthorityCertificates authorities() {
        return authorities;
    }
}
