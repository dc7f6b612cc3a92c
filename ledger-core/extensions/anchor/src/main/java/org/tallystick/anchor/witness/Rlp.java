package org.tallystick.anchor.witness;

import java.math.BigInteger;
import java.util.List;
import org.bouncycastle.util.Arrays;
import org.bouncycastle.util.BigIntegers;

/** Writes Ethereum's recursive length prefix encoding (Yellow Paper, appendix B). */
final class Rlp {
    private static final int STRING = 0x80;
    private static final int LIST = 0xc0;
    private static final int MAX_SHORT_LENGTH = 55;

    private Rlp() {}

    static byte[] string(byte[] bytes) {
        boolean isSingleByte = bytes.length == 1 && Byte.toUnsignedInt(bytes[0]) < STRING;
        return isSingleByte ? bytes.clone() : prefixed(STRING, bytes);
    }

    /** Numbers are encoded without leading zeros, so zero is the empty string. */
    static byte[] number(BigInteger number) {
        if (number.signum() < 0) {
            throw new IllegalArgumentException("RLP has no negative numbers");
        }
        return string(number.signum() == 0 ? new byte[0] : BigIntegers.asUnsignedByteArray(number));
    }

    static byte[] number(long number) {
        return number(BigInteger.valueOf(number));
    }

    /** Encodes a list of already encoded items. */
    static byte[] list(List<byte[]> items) {
        return prefixed(LIST, Arrays.concatenate(items.toArray(byte[][]::new)));
    }

    private static byte[] prefixed(int base, byte[] content) {
        if (content.length <= MAX_SHORT_LENGTH) {
            return Arrays.prepend(content, (byte) (base + content.length));
        }
        byte[] length = BigIntegers.asUnsignedByteArray(BigInteger.valueOf(content.length));
        return Arrays.concatenate(new byte[] {(byte) (base + MAX_SHORT_LENGTH + length.length)}, length, content);
    }
}
