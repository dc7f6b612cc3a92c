package org.tallystick.ballot.internal.record;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** The header of a file in an old-style tar archive, in the one form that Belenios writes. */
record TarHeader(String name, long size, long seconds) {
    static final int BLOCK = 512;

    private static final int MODE = 100;
    private static final int SIZE = 124;
    private static final int TIME = 136;
    private static final int CHECKSUM = 148;
    private static final int NUMBER_DIGITS = 11;
    private static final int CHECKSUM_DIGITS = 6;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9.]{1,99}");
    private static final Pattern NUMBER = Pattern.compile("[0-7]{11}");

    /** Reads a block; empty unless writing gives the same bytes, so that no other program can see other files in it. */
    static Optional<TarHeader> read(byte[] block) {
        String text = new String(block, StandardCharsets.ISO_8859_1);
        String name = text.substring(0, Math.max(0, text.indexOf('\0')));
        String size = text.substring(SIZE, SIZE + NUMBER_DIGITS);
        String time = text.substring(TIME, TIME + NUMBER_DIGITS);
        if (!NAME.matcher(name).matches()
                || !NUMBER.matcher(size).matches()
                || !NUMBER.matcher(time).matches()) {
            return Optional.empty();
        }
        TarHeader header = new TarHeader(name, Long.parseLong(size, 8), Long.parseLong(time, 8));
        return Arrays.equals(header.toBlock(), block) ? Optional.of(header) : Optional.empty();
    }

    byte[] toBlock() {
        byte[] block = new byte[BLOCK];
        put(block, 0, name);
        put(block, MODE, String.join("\0", "0000644", "0000000", "0000000"));
        put(block, SIZE, octal(size, NUMBER_DIGITS));
        put(block, TIME, octal(seconds, NUMBER_DIGITS));
        put(block, CHECKSUM, "        0"); // spaces while the sum is taken; then the type of a plain file
        int sum = 0;
        for (byte value : block) {
            sum += value;
        }
        put(block, CHECKSUM, octal(sum, CHECKSUM_DIGITS) + '\0');
        return block;
    }

    /** The zeros that fill the file's last block. */
    int padding() {
        return Math.floorMod(-size, BLOCK);
    }

    private static String octal(long number, int digits) {
        String shortest = Long.toOctalString(number);
        return "0".repeat(digits - shortest.length()) + shortest;
    }

    private static void put(byte[] block, int offset, String text) {
        System.arraycopy(text.getBytes(StandardCharsets.US_ASCII), 0, block, offset, text.length());
    }
}
