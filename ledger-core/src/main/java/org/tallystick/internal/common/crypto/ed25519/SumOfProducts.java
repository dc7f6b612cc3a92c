package org.tallystick.internal.common.crypto.ed25519;

import java.util.Arrays;

/**
 * Multi-scalar multiplication (Straus 1964): all terms share the doublings, and each adds from a table of odd multiples, digit
 * by digit. Digits are signed, with at most one non-zero among any {@code width} consecutive ones. Has a fixed capacity; not
 * thread-safe.
 */
final class SumOfProducts {
    private static final int POSITIONS = 257;

    private final Curve curve;
    private final Addend addend = new Addend();
    private final int[] first = new int[POSITIONS]; // heads of the zero-terminated digit lists, one per position
    private final int[] next;
    private final byte[] digits;
    private final Multiples[] tables;

    @SuppressWarnings("unused") // see Multiples.touch
    private long touched;

    private int used;
    private int length;

    /** @param capacity the maximum number of non-zero digits */
    SumOfProducts(Curve curve, int capacity) {
        this.curve = curve;
        this.next = new int[capacity + 1];
        this.digits = new byte[capacity + 1];
        this.tables = new Multiples[capacity + 1];
    }

    /** The maximum number of non-zero digits of a scalar. */
    static int digits(int bits, int width) {
        return bits / width + 2;
    }

    void clear() {
        Arrays.fill(first, 0, length, 0);
        used = 0;
        length = 0;
    }

    /**
     * Adds a term.
     *
     * @param table the odd multiples of the point; determines the digit width
     * @param scalar the scalar's words, least significant first
     * @param from the first word to read
     * @param bits the number of bits to read; higher bits are treated as zero
     * @param minus whether to subtract the term
     */
    void add(Multiples table, long[] scalar, int from, int bits, boolean minus) {
        touched ^= table.touch();
        int full = 4 * table.size();
        int width = Integer.numberOfTrailingZeros(full);
        int carry = 0;
        int position = 0;
        while (position <= bits) {
            long window = window(scalar, from, position, bits);
            if ((window & 1) == carry) {
                // Skip the run of equal bits, up to the end of the window.
                long run = carry == 0 ? window : ~window;
                position += Math.min(Long.numberOfTrailingZeros(run), Math.max(1, 64 - (position & 63)));
                continue;
            }
            int digit = (int) (window & (full - 1)) + carry;
            carry = digit >>> (width - 1);
            push(table, position, minus ? carry * full - digit : digit - carry * full);
            position += width;
        }
    }

    /** Returns at least eight bits starting at the given position. */
    private static long window(long[] scalar, int from, int position, int bits) {
        if (position >= bits) {
            return 0;
        }
        int index = from + (position >>> 6);
        int shift = position & 63;
        long window = scalar[index] >>> shift;
        int last = from + ((bits - 1) >>> 6);
        if (shift > 56 && index < last) {
            window |= scalar[index + 1] << (64 - shift);
        }
        return window;
    }

    private void push(Multiples table, int position, int digit) {
        used++;
        tables[used] = table;
        digits[used] = (byte) digit;
        next[used] = first[position];
        first[position] = used;
        length = Math.max(length, position + 1);
    }

    /** Sets a point to the sum; its t is stale. */
    void sum(Point result) {
        result.setNeutral();
        for (int position = length - 1; position >= 0; position--) {
            int node = first[position];
            curve.twice(result, node != 0);
            while (node != 0) {
                int digit = digits[node];
                tables[node].get(Math.abs(digit) >>> 1, addend);
                node = next[node];
                curve.add(result, addend, digit < 0, node != 0);
            }
        }
    }
}
