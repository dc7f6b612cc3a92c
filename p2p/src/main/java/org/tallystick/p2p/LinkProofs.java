package org.tallystick.p2p;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.crypto.SigningDomain;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignatureScheme;

/**
 * The proofs of possession of node keys on one link. A proof is a node's key and its signature over the link's binding: the
 * TLS-authenticated port keys and a nonce from each side, the signer's first. It cannot be replayed on another link or in the
 * other direction. It is independent of the ledger, so one signature serves all ledgers with that key. For a channel it is
 * masked with a value derived from the chain id, which hides it and shows that the sender knows the chain id.
 *
 * <p>I/O thread only, except for {@link #verifies}.
 */
final class LinkProofs {
    /** The size of a proof: an Ed25519 key and signature. */
    static final int SIZE = 96;

    private static final int KEY_SIZE = SignatureScheme.ED25519.keySize();

    private final Hash outgoing;
    private final Hash incoming;
    private final Map<PublicKey, Bytes> own = new HashMap<>();
    private final Set<NodeId> proven = new HashSet<>();
    private final Map<Bytes, Set<Hash>> beingChecked = new HashMap<>(); // maps each proof to the tags waiting for it
    private final Set<Hash> barredTags = new HashSet<>();

    LinkProofs(PublicKey ownPort, Hash ownNonce, PublicKey otherPort, Hash otherNonce) {
        outgoing = binding(ownPort, ownNonce, otherPort, otherNonce);
        incoming = binding(otherPort, otherNonce, ownPort, ownNonce);
    }

    private static Hash binding(PublicKey sender, Hash senderNonce, PublicKey receiver, Hash receiverNonce) {
        return hash(
                "tallystick/binds",
                sender.encoded(),
                senderNonce.toBytes(),
                receiver.encoded(),
                receiverNonce.toBytes());
    }

    /** A ledger's identifier in offers to a port. It reveals nothing without the chain id. */
    static Hash tag(Hash chainId, PublicKey receivingPort) {
        return hash("tallystick/offer", chainId.toBytes(), receivingPort.encoded());
    }

    /** The node identity that a proof claims. */
    static NodeId nodeOf(Bytes proof) {
        return new NodeId(new PublicKey(SignatureScheme.ED25519, proof.slice(0, KEY_SIZE)));
    }

    /** This side's proof for a channel, masked. */
    Bytes prove(PrivateKey nodeKey, Hash chainId, int channel) {
        return mask(prove(nodeKey), outgoing, chainId, channel);
    }

    /** This side's proof without a mask. */
    Bytes prove(PrivateKey nodeKey) {
        if (own.size() > PeerPort.MAX_LEDGERS) {
            own.clear();
        }
        return own.computeIfAbsent(
                nodeKey.publicKey(),
                key -> Bytes.wrap(ByteBuffer.allocate(SIZE)
                        .put(key.encoded().toBuffer())
                        .put(nodeKey.sign(signedMessage(outgoing)).toBuffer())
                        .array()));
    }

    /** Unmasks the peer's proof for a channel; yields garbage if the peer masked it with a different chain id. */
    Bytes unmask(Bytes masked, Hash chainId, int channel) {
        return mask(masked, incoming, chainId, channel);
    }

    /** Whether a proof from the peer is valid. Thread-safe. */
    boolean verifies(Bytes proof, SignatureVerifier verifier) {
        return verifier.verify(nodeOf(proof).key(), signedMessage(incoming), proof.slice(KEY_SIZE, SIZE - KEY_SIZE));
    }

    boolean isProven(NodeId node) {
        return proven.contains(node);
    }

    /** Returns an authenticated key of the peer that matches the predicate. */
    Optional<NodeId> findProven(Predicate<NodeId> rule) {
        return proven.stream().filter(rule).findAny();
    }

    void noteProven(NodeId node) {
        if (proven.size() > PeerPort.MAX_LEDGERS) {
            proven.clear();
        }
        proven.add(node);
    }

    /**
     * Whether to verify an offer's proof now. A ledger runs one verification at a time per link, and none after an invalid
     * proof. Otherwise an unknown peer could accumulate timing differences and detect the ledger.
     *
     * <p>A ledger whose proof is already being verified for another ledger adopts that result. If it were exempt from a
     * failure, its next response would reveal whether the other ledger is hosted here.
     */
    boolean startCheck(Hash tag, Bytes proof) {
        if (!barredTags.add(tag)) {
            return false;
        }
        Set<Hash> waiting = beingChecked.computeIfAbsent(proof, first -> new HashSet<>());
        waiting.add(tag);
        return waiting.size() == 1;
    }

    void endCheck(Bytes proof, boolean valid) {
        Set<Hash> waiting = beingChecked.remove(proof);
        if (valid) {
            barredTags.removeAll(waiting);
            noteProven(nodeOf(proof));
        }
    }

    private static byte[] signedMessage(Hash binding) {
        return SigningDomain.LINK.message(binding, new byte[0]);
    }

    /** Masks are never reused, because channel numbers are not. TLS protects the result against tampering. */
    private static Bytes mask(Bytes proof, Hash binding, Hash chainId, int channel) {
        byte[] result = proof.toArray();
        for (int block = 0; block < SIZE / Hash.SIZE; block++) {
            Bytes position = Bytes.wrap(ByteBuffer.allocate(2 * Integer.BYTES)
                    .putInt(channel)
                    .putInt(block)
                    .array());
            byte[] mask = hash("tallystick/masks", chainId.toBytes(), binding.toBytes(), position)
                    .toArray();
            for (int i = 0; i < Hash.SIZE; i++) {
                result[block * Hash.SIZE + i] ^= mask[i];
            }
        }
        return Bytes.wrap(result);
    }

    private static Hash hash(String purpose, Bytes... parts) {
        MessageDigest digest = Sha256.digest();
        digest.update(purpose.getBytes(StandardCharsets.US_ASCII));
        for (Bytes part : parts) {
            part.updateDigest(digest);
        }
        return Hash.of(digest.digest());
    }
}
