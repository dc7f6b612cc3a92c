package org.tallystick.internal.common.codec;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.KeyProof;

/**
 * Canonical encoding of state key proofs. The path to a contract's subtree passes many empty subtrees, so a bitmap indicates
 * which siblings are present; the others are {@link Hash#ZERO}.
 */
public final class KeyProofCodec {
    /** The maximum size of an encoded proof, in bytes. */
    public static final int MAX_BYTES =
            1 + 2 + KeyProof.MAX_SIBLINGS / Byte.SIZE + (KeyProof.MAX_SIBLINGS + 2) * Hash.SIZE;

    private static final int NOTHING = 0;
    private static final int FOUND = 1;
    private static final int OTHER = 2;

    private KeyProofCodec() {}

    public static Bytes encode(KeyProof proof) {
        CanonicalWriter out = new CanonicalWriter(3 + (proof.siblings().size() + 2) * Hash.SIZE);
        if (proof.end() instanceof KeyProof.Other other) {
            out.u8(OTHER).hash(other.key()).hash(other.valueHash());
        } else {
            out.u8(proof.end() instanceof KeyProof.Found ? FOUND : NOTHING);
        }
        out.u16(proof.siblings().size());
        out.raw(bitmapOf(proof.siblings()));
        proof.siblings().stream().filter(sibling -> !sibling.equals(Hash.ZERO)).forEach(out::hash);
        return out.toBytes();
    }

    /** Decodes a proof, rejecting trailing bytes. */
    public static KeyProof decode(Bytes encoded) throws MalformedException {
        return CanonicalReader.whole(encoded, "key proof", KeyProofCodec::read);
    }

    /** Reads a proof from an enclosing encoding. */
    public static KeyProof read(CanonicalReader in) throws MalformedException {
        int tag = in.u8("end of a key's path");
        KeyProof.End end = switch (tag) {
            case NOTHING -> new KeyProof.Nothing();
            case FOUND -> new KeyProof.Found();
            case OTHER -> new KeyProof.Other(in.hash("other key"), in.hash("other key's value hash"));
            default ->
                throw new MalformedException(
                        "the end of a key's path is 0 (nothing), 1 (the key) or 2 (another key)," + " not " + tag);
        };
        int count = in.u16("number of siblings");
        if (count > KeyProof.MAX_SIBLINGS) {
            throw new MalformedException(
                    "a key proof has at most " + KeyProof.MAX_SIBLINGS + " siblings, not " + count);
        }
        Bytes bitmap = in.raw("bitmap of siblings", bitmapSize(count));
        List<Hash> siblings = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            siblings.add((bitmap.get(i / Byte.SIZE) & maskOf(i)) == 0 ? Hash.ZERO : in.hash("sibling"));
        }
        if (!bitmap.equals(bitmapOf(siblings))) {
            throw new MalformedException("the bitmap of a key proof marks an empty sibling, or one beyond the last");
        }
        return new KeyProof(end, siblings);
    }

    private static Bytes bitmapOf(List<Hash> siblings) {
        byte[] bitmap = new byte[bitmapSize(siblings.size())];
        for (int i = 0; i < siblings.size(); i++) {
            if (!siblings.get(i).equals(Hash.ZERO)) {
                bitmap[i / Byte.SIZE] |= (byte) maskOf(i);
            }
        }
        return Bytes.wrap(bitmap);
    }

    private static int bitmapSize(int siblings) {
        return (siblings + Byte.SIZE - 1) / Byte.SIZE;
    }

    private static int maskOf(int sibling) {
        return 0x80 >>> (sibling % Byte.SIZE);
    }
}
