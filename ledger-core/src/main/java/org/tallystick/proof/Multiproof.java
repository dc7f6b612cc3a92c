package org.tallystick.proof;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.merkle.KeyProofs;
import org.tallystick.model.Hash;
import org.tallystick.model.KeyProof;

/**
 * The Merkle paths of several existing state rows as one tree, which has each hash once and none that the rows imply. The format is
 * in {@code ledger-core/docs/reference/formats.md}.
 */
final class Multiproof {
    private static final int LEAF = 0;
    private static final int EMPTY_SIBLING = 1;
    private static final int SIBLING = 2;

    private Multiproof() {}

    /** Writes the paths of rows, by their hashed keys. */
    static void write(Map<Hash, KeyProof> paths, CanonicalWriter out) {
        write(List.copyOf(paths.keySet()), 0, paths, out);
    }

    private static void write(List<Hash> keys, int depth, Map<Hash, KeyProof> paths, CanonicalWriter out) {
        List<Hash> siblings = paths.get(keys.get(0)).siblings();
        if (siblings.size() == depth) {
            out.u8(LEAF);
            return;
        }
        List<List<Hash>> sides = split(keys, depth);
        if (sides.size() == 1) {
            Hash sibling = siblings.get(siblings.size() - 1 - depth);
            if (sibling.equals(Hash.ZERO)) {
                out.u8(EMPTY_SIBLING);
            } else {
                out.u8(SIBLING).hash(sibling);
            }
        }
        sides.forEach(side -> write(side, depth + 1, paths, out));
    }

    /**
     * Reads the paths of rows, and returns the state root that they imply.
     *
     * @param values the SHA-256 of each row's value, by its hashed key; at least one
     */
    static Hash root(Map<Hash, Hash> values, CanonicalReader in) throws MalformedException {
        return root(List.copyOf(values.keySet()), 0, values, in);
    }

    private static Hash root(List<Hash> keys, int depth, Map<Hash, Hash> values, CanonicalReader in)
            throws MalformedException {
        List<List<Hash>> sides = split(keys, depth);
        if (sides.size() == 2) {
            Hash zeros = root(sides.get(0), depth + 1, values, in);
            return KeyProofs.branch(zeros, root(sides.get(1), depth + 1, values, in));
        }
        Hash key = keys.get(0);
        int tag = in.u8("node of a Merkle path");
        if (tag == LEAF && keys.size() == 1) {
            return KeyProofs.leaf(key, values.get(key));
        }
        Hash sibling = tag == SIBLING ? in.hash("sibling") : Hash.ZERO;
        if (tag != (sibling.equals(Hash.ZERO) ? EMPTY_SIBLING : SIBLING) || depth == KeyProof.MAX_SIBLINGS) {
            throw new MalformedException("a Merkle path has an invalid node at depth " + depth);
        }
        Hash own = root(keys, depth + 1, values, in);
        return key.bit(depth) == 0 ? KeyProofs.branch(own, sibling) : KeyProofs.branch(sibling, own);
    }

    /** Returns the keys with a 0 at a bit, and those with a 1, unless there are none. */
    private static List<List<Hash>> split(List<Hash> keys, int bit) {
        if (keys.size() == 1) {
            return List.of(keys);
        }
        List<List<Hash>> sides = List.of(new ArrayList<>(), new ArrayList<>());
        keys.forEach(key -> sides.get(key.bit(bit)).add(key));
        return sides.get(0).isEmpty() || sides.get(1).isEmpty() ? List.of(keys) : sides;
    }
}
