package org.tallystick.internal.common.codec;

import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Evidence;
import org.tallystick.model.Hash;

/** Canonical encoding of evidence for storage, gossip and export. Its hash is the evidence id. */
public final class EvidenceCodec {
    /** The maximum size of encoded evidence, in bytes. */
    public static final int MAX_BYTES = 2 * Evidence.MAX_MESSAGE + 512;

    private static final int VERSION = 1;
    private static final Bytes ID_TAG = Bytes.utf8("tallystick/evidn");

    private EvidenceCodec() {}

    /** The evidence's id: SHA-256 of the ASCII text {@code tallystick/evidn} and the encoded evidence. */
    public static Hash id(Evidence evidence) {
        return id(encode(evidence));
    }

    /** The id of already encoded evidence. */
    public static Hash id(Bytes encoded) {
        return Sha256.hash(new CanonicalWriter(16 + encoded.size())
                .raw(ID_TAG)
                .raw(encoded)
                .toArray());
    }

    public static Bytes encode(Evidence evidence) {
        return new CanonicalWriter(512)
                .u8(VERSION)
                .hash(evidence.chainId())
                .text(evidence.engine())
                .u64(evidence.epoch())
                .publicKey(evidence.validator())
                .text(evidence.kind())
                .bytes32(evidence.first())
                .bytes32(evidence.second())
                .toBytes();
    }

    /** Decodes evidence, rejecting trailing bytes. Does not verify it. */
    public static Evidence decode(Bytes encoded) throws MalformedException {
        return CanonicalReader.whole(encoded, "evidence", in -> {
            in.version("evidence", VERSION);
            return new Evidence(
                    in.hash("chain id"),
                    in.text("engine", 32),
                    in.u64("epoch"),
                    in.publicKey("validator"),
                    in.text("kind", 64),
                    in.bytes32("first message", Evidence.MAX_MESSAGE),
                    in.bytes32("second message", Evidence.MAX_MESSAGE));
        });
    }
}
