package org.tallystick.application;

import java.util.Arrays;
import org.tallystick.application.internal.system.SystemAdapter;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.Signer;
import org.tallystick.crypto.SigningDomain;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Derives secrets from one signature, so that no secret is stored and the key can stay in an HSM. Ed25519 is deterministic, so
 * another process with the same key derives the same secrets. Immutable and thread-safe.
 */
public final class Secrets {
    private static final int BLOCK_BYTES = 64;
    private static final int INNER_PAD = 0x36;
    private static final int OUTER_PAD = 0x5c;

    private final byte[] root;

    Secrets(byte[] root) {
        this.root = Arrays.copyOf(root, BLOCK_BYTES);
    }

    /**
     * Derives the secrets by signing a message that no other part of Tallystick accepts or exposes. Blocks if the signer
     * blocks.
     *
     * @throws IllegalArgumentException if two signatures of the message differ
     */
    public static Secrets of(Signer key, Hash chainId) {
        byte[] message = SigningDomain.SECRETS.message(chainId, new byte[0]);
        Hash root = Sha256.hash(key.sign(message));
        if (!root.equals(Sha256.hash(key.sign(message)))) {
            throw new IllegalArgumentException("the signatures of " + key.publicKey() + " are not deterministic");
        }
        return new Secrets(root.toArray());
    }

    /** A random value, for an id or a salt. */
    public static Hash random() {
        return SystemAdapter.randomHash();
    }

    /** Returns the HMAC-SHA256 (RFC 2104) of a text. Prefix the text with its purpose; the prefix {@code kit } is reserved. */
    public Hash derive(String use) {
        return padded(OUTER_PAD, padded(INNER_PAD, Bytes.utf8(use)).toBytes());
    }

    private Hash padded(int pad, Bytes content) {
        byte[] input = new byte[BLOCK_BYTES + content.size()];
        for (int i = 0; i < BLOCK_BYTES; i++) {
            input[i] = (byte) (root[i] ^ pad);
        }
        content.copyTo(input, BLOCK_BYTES);
        return Sha256.hash(input);
    }
}
