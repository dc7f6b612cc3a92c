package org.tallystick.ballot.internal.record;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** A file header in an old-style tar archive, in exactly the format that Belenios writes. */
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

    /** Parses a block. Returns empty unless it round-trips exactly, so that other tools cannot see different files in the archive. */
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
        put(block, CHECKSUM, "        0"); // spaces while computing the checksum, then the regular-file type flag
        int sum = 0;
        for (byte value : block) {
            sum += value;
        }
        put(block, CHECKSUM, octal(sum, CHECKSUM_DIGITS) + '\0');
        return block;
    }

    /** The number of zero bytes that pad the file's last block. */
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
