package org.tallystick.examples.municipality.demo.story;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.model.Bytes;

/**
 * Multi-pattern search that counts occurrences of strings of at least eight bytes. Not thread-safe.
 *
 * <p>It reads the data once, and looks up the last eight bytes at each position among the endings of the texts. A table of bits
 * rules out nearly all positions before that lookup.
 */
final class TextSearch {
    private static final int SLOT_BITS = 22;

    /** 2^64 divided by the golden ratio. Multiplying by it spreads similar numbers over the highest bits. */
    private static final long FIBONACCI_MULTIPLIER = 0x9e3779b97f4a7c15L;

    /** Among millions of hashes and timestamps in text, some will contain a BSN's nine digits by coincidence. */
    private static final int DIGITS_OF_A_LONGER_NUMBER = 13;

    private final Map<Long, List<ByteBuffer>> byEnding = new HashMap<>();
    private final BitSet possible = new BitSet();

    TextSearch(Collection<String> texts) {
        Set.copyOf(texts).forEach(text -> add(Bytes.utf8(text)));
    }

    /** Adds a byte pattern to the search. */
    void add(Bytes sought) {
        ByteBuffer bytes = ByteBuffer.wrap(sought.toArray());
        long ending = bytes.getLong(bytes.limit() - Long.BYTES);
        byEnding.computeIfAbsent(ending, any -> new ArrayList<>()).add(bytes);
        possible.set(slot(ending));
    }

    private static int slot(long window) {
        return (int) ((window * FIBONACCI_MULTIPLIER) >>> (Long.SIZE - SLOT_BITS));
    }

    long count(String text) {
        return count(Bytes.utf8(text));
    }

    long count(Bytes data) {
        return count(ByteBuffer.wrap(data.toArray()));
    }

    /** Counts matches from the start of the buffer to its limit. */
    long count(ByteBuffer data) {
        long found = 0;
        long window = 0;
        for (int end = 1; end <= data.limit(); end++) {
            window = (window << Byte.SIZE) | (data.get(end - 1) & 0xff);
            if (possible.get(slot(window))) {
                for (ByteBuffer text : byEnding.getOrDefault(window, List.of())) {
                    int start = end - text.limit();
                    if (start >= 0
                            && data.slice(start, text.limit()).equals(text)
                            && !isInLongerNumber(data, start, end)) {
                        found++;
                    }
                }
            }
        }
        return found;
    }

    private static boolean isInLongerNumber(ByteBuffer data, int start, int end) {
        if (end - start >= DIGITS_OF_A_LONGER_NUMBER) {
            return false; // too long to be a coincidence
        }
        int first = end;
        while (first > 0 && HexFormat.isHexDigit(data.get(first - 1) & 0xff)) {
            first--;
        }
        int last = end;
        while (last < data.limit() && HexFormat.isHexDigit(data.get(last) & 0xff)) {
            last++;
        }
        return first <= start && last - first >= DIGITS_OF_A_LONGER_NUMBER;
    }
}
