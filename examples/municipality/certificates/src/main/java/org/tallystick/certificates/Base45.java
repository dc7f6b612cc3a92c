package org.tallystick.certificates;

import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;

/** Base45 (RFC 9285): encodes bytes in the 45 characters of the compact QR alphanumeric mode, which include the space. */
final class Base45 {
    private static final String ALPHABET = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:";
    private static final int BASE = 45;

    private Base45() {}

    static String encode(Bytes bytes) {
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < bytes.size(); i += 2) {
            boolean isPair = i + 1 < bytes.size();
            int first = bytes.get(i) & 0xff;
            int value = isPair ? first * 256 + (bytes.get(i + 1) & 0xff) : first;
            for (int digit = 0; digit < (isPair ? 3 : 2); digit++) {
                out.append(ALPHABET.charAt(value % BASE));
                value /= BASE;
            }
        }
        return out.toString();
    }

    static Bytes decode(String text) throws MalformedException {
        CanonicalWriter out = new CanonicalWriter(text.length());
        for (int i = 0; i < text.length(); i += 3) {
            String group = text.substring(i, Math.min(i + 3, text.length()));
            int value = valueOf(group);
            if (group.length() == 3 && value <= 0xffff) {
                out.u16(value);
            } else if (group.length() == 2 && value <= 0xff) {
                out.u8(value);
            } else {
                throw new MalformedException("the group at character " + i + " is not valid Base45");
            }
        }
        return out.toBytes();
    }

    private static int valueOf(String group) throws MalformedException {
        int value = 0;
        for (int i = group.length() - 1; i >= 0; i--) {
            int digit = ALPHABET.indexOf(group.charAt(i));
            if (digit < 0) {
                throw new MalformedException("Base45 has only digits, capitals, the space and $%*+-./:");
            }
            value = value * BASE + digit;
        }
        return value;
    }
}
