package org.tallystick.internal.limiter.text;

import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;

/**
 * The prices of the memory that members take, which are part of protocol 3. Called by instrumented bytecode under every protocol,
 * since loaded code outlives a protocol upgrade. A {@code mark} is {@link ExecutionLimiter#allocated} before the member's charge.
 */
public final class GrowthPrices {
    /** A string or a {@link Bytes}, and the header of its array. */
    private static final int BYTES_PER_RESULT = 40;

    /** The node of a tree, or that of a list with a boxed number. */
    private static final int BYTES_PER_ELEMENT = 40;

    /** A buffer doubles, so it has up to twice its content, and the discarded ones had as much again. */
    private static final int BUFFER_FACTOR = 4;

    /** A writer charges for a larger buffer itself. */
    private static final int MAX_FREE_WRITER = 2 << 10;

    private static final char MAX_LATIN_1 = 0xFF;

    private GrowthPrices() {}

    /** Charges for a member's result, if it is a text or bytes. */
    public static void created(Object result, ExecutionLimiter limiter, long mark) {
        if (!limiter.chargesGrowth()) {
            return;
        }
        if (result instanceof String text) {
            long width = isLatin1(text) ? 1 : Character.BYTES;
            limiter.topUp(mark, text.length(), BYTES_PER_RESULT + width * text.length());
        } else if (result instanceof Bytes bytes) {
            limiter.topUp(mark, bytes.size(), (long) BYTES_PER_RESULT + bytes.size());
        } else if (result instanceof byte[] bytes) {
            limiter.topUp(mark, bytes.length, (long) BYTES_PER_RESULT + bytes.length);
        } else if (result instanceof char[] characters) {
            limiter.topUp(mark, characters.length, BYTES_PER_RESULT + (long) Character.BYTES * characters.length);
        }
    }

    private static boolean isLatin1(String text) {
        int all = 0;
        for (int i = 0; i < text.length(); i++) {
            all |= text.charAt(i);
        }
        return all <= MAX_LATIN_1;
    }

    /** Returns the length of a builder, or of what is copied into a buffer; 0 for null. */
    public static int length(Object content) {
        if (content instanceof StringBuilder text) {
            return text.length();
        } else if (content instanceof String text) {
            return text.length();
        } else if (content instanceof Bytes bytes) {
            return Math.min(bytes.size(), MAX_FREE_WRITER);
        } else if (content instanceof PublicKey key) {
            return 1 + length(key.encoded());
        }
        return content instanceof Hash ? Hash.SIZE : 0;
    }

    /** Charges for what a buffer has gained. Any later character can double the width of a builder's, so all count as wide. */
    public static void appended(Object content, int lengthBefore, ExecutionLimiter limiter, long mark) {
        if (limiter.chargesGrowth()) {
            long gained = (long) length(content) - lengthBefore;
            int width = content instanceof StringBuilder || content instanceof String ? Character.BYTES : 1;
            limiter.topUp(mark, gained, gained * width * BUFFER_FACTOR);
        }
    }

    /** Charges for an element of a collection, or a number in a writer. */
    public static void added(ExecutionLimiter limiter, long mark) {
        if (limiter.chargesGrowth()) {
            limiter.topUp(mark, 0, BYTES_PER_ELEMENT);
        }
    }
}
