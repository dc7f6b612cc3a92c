package org.tallystick.contract.governance;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.CallContext;
import org.tallystick.crypto.Signer;
import org.tallystick.crypto.SigningDomain;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;

/**
 * A new validator's signed, short-lived statement that its node has caught up. It references a recent final block to prove that
 * the node follows the ledger.
 *
 * @param key the voting key
 * @param node the validator's node
 * @param height the height of a final block on that node, at most {@code CallContext.MAX_LOOK_BACK} below the block that
 *     includes this statement
 * @param block that block's hash
 * @param validUntil the expiry, in block time
 * @param signature the voting key's signature over {@link #message}
 */
public record Readiness(
        PublicKey key,
        NodeId node,
        long height,
        Hash block,
        Instant validUntil,
        @MaxBytes(64) Bytes signature) {
    /** The maximum time from the block that includes the readiness statement to {@code validUntil}. */
    public static final Duration MAX_VALIDITY = Duration.ofHours(1);

    private static final int MESSAGE_VERSION = 1;

    /** Rejects a negative height. */
    public Readiness {
        if (height < 0) {
            throw new IllegalArgumentException("a height is at least 0, not " + height);
        }
    }

    /** Signs a readiness statement for the given chain id. The signer must hold the new validator's voting key. */
    public static Readiness sign(
            Hash chainId, Signer signer, NodeId node, long height, Hash block, Instant validUntil) {
        Readiness unsigned = new Readiness(signer.publicKey(), node, height, block, validUntil, Bytes.EMPTY);
        Bytes signature = signer.sign(unsigned.message(chainId).toArray());
        return new Readiness(signer.publicKey(), node, height, block, validUntil, signature);
    }

    /** Returns the full signing message: purpose, chain id, version, key, node, height, block and expiry time. */
    public Bytes message(Hash chainId) {
        CanonicalWriter content = new CanonicalWriter(128)
                .u8(MESSAGE_VERSION)
                .publicKey(key)
                .publicKey(node.key())
                .u64(height)
                .hash(block)
                .u64(validUntil.toEpochMilli());
        return Bytes.wrap(SigningDomain.READINESS.message(chainId, content.toArray()));
    }

    boolean isValid(CallContext context) {
        Duration left = Duration.between(context.timestamp(), validUntil);
        boolean isCurrent = !left.isNegative() && left.compareTo(MAX_VALIDITY) <= 0;
        boolean namesOwnBlock = context.blockHash(height).equals(Optional.of(block));
        return isCurrent && namesOwnBlock && context.verify(key, message(context.chainId()), signature);
    }
}
