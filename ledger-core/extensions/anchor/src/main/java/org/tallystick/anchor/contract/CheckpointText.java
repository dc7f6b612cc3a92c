package org.tallystick.anchor.contract;

import org.tallystick.model.Hash;

/** Formats checkpoint text (c2sp.org/tlog-checkpoint) using only APIs allowed in contract code. */
final class CheckpointText {
    private static final String BASE64 = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    private static final int BITS = Hash.SIZE * Byte.SIZE;
    private static final int BITS_PER_DIGIT = 6;

    private CheckpointText() {}

    static String of(Hash chainId, long size, Hash root) {
        return "tallystick/" + chainId.toHex() + "\n" + size + "\n" + base64(root) + "\n";
    }

    private static String base64(Hash hash) {
        StringBuilder text = new StringBuilder();
        for (int first = 0; first < BITS; first += BITS_PER_DIGIT) {
            int digit = 0;
            for (int bit = first; bit < first + BITS_PER_DIGIT; bit++) {
                digit = 2 * digit + (bit < BITS ? hash.bit(bit) : 0);
            }
            text.append(BASE64.charAt(digit));
        }
        return text.append('=').toString();
    }
}
