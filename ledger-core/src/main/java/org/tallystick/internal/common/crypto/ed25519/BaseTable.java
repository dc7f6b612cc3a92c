package org.tallystick.internal.common.crypto.ed25519;

import java.util.Arrays;
import org.tallystick.model.Bytes;

/** Precomputed multiples of the base point B and of some of its doubles, so that the parts of a scalar are processed in parallel. */
final class BaseTable {
    /** Spacing of the tables in bits: table i holds multiples of 2^(64 i) B. */
    static final int STEP = 64;

    static final int PARTS = 4;

    /** The window width of the tables. */
    static final int WIDTH = 8;

    private static final Multiples[] TABLES = tables();

    private BaseTable() {}

    /** The multiples of 2^(64 i) B. */
    static Multiples part(int i) {
        return TABLES[i];
    }

    /** Returns all tables in order. Callers must not modify them. */
    static Multiples[] parts() {
        return TABLES;
    }

    private static Multiples[] tables() {
        Curve curve = new Curve();
        Point point = new Point();
        if (!curve.decode(point, Bytes.wrap(encoding()), 0)) {
            throw new IllegalStateException("cannot decode the base point");
        }
        return new Multiples.AffineBuilder(curve, 1 << (WIDTH - 2)).ofDoubles(point, PARTS, STEP);
    }

    /** The point with y = 4/5 and even x: the byte 0x58 followed by 31 bytes of 0x66. */
    static byte[] encoding() {
        byte[] encoding = new byte[FieldElement.SIZE];
        Arrays.fill(encoding, (byte) 0x66);
        encoding[0] = 0x58;
        return encoding;
    }
}
