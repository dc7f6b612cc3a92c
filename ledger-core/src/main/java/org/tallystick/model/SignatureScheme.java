package org.tallystick.model;

/** A signature algorithm. Each key or signature carries a one-byte scheme tag, so new schemes need no format changes. */
public enum SignatureScheme {
    /** Ed25519 (RFC 8032), cofactored verification; 32-byte keys, 64-byte signatures. */
    ED25519(1, 32, 64);

    private final int tag;
    private final int keySize;
    private final int signatureSize;

    SignatureScheme(int tag, int keySize, int signatureSize) {
        this.tag = tag;
        this.keySize = keySize;
        this.signatureSize = signatureSize;
    }

    /** Returns the byte that identifies this scheme in all encodings. */
    public int tag() {
        return tag;
    }

    /** Returns the public key size in bytes. */
    public int keySize() {
        return keySize;
    }

    /** Returns the signature size in bytes. */
    public int signatureSize() {
        return signatureSize;
    }

    /**
     * Looks up a scheme by tag.
     *
     * @throws IllegalArgumentException if the tag is unknown
     */
    public static SignatureScheme ofTag(int tag) {
        if (tag == ED25519.tag) {
            return ED25519;
        }
        throw new IllegalArgumentException("unknown signature scheme " + tag);
    }
}
