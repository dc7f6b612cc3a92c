package org.tallystick.examples.municipality.letters;

import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.tallystick.examples.municipality.letters.LetterOperations.DueLetters;

/**
 * Counts the letters that are due, at a bounded cost. Each call recounts the next few pages of households, so in a town with
 * more pages the count lags by some calls. Thread-safe; blocks.
 */
final class DueLetterCounter {
    static final int PAGES_PER_CALL = 4;

    private final LongFunction<DueLetters> pages;
    private final NavigableMap<Long, Integer> countsByCursor = new TreeMap<>();
    private long cursor;

    /** The function returns the page after a cursor; the first cursor is 0. */
    DueLetterCounter(LongFunction<DueLetters> pages) {
        this.pages = pages;
    }

    synchronized int count() {
        for (int read = 0; read < PAGES_PER_CALL; read++) {
            DueLetters page = pages.apply(cursor);
            countsByCursor.subMap(cursor, page.next().orElse(Long.MAX_VALUE)).clear();
            countsByCursor.put(cursor, page.letters().size());
            cursor = page.next().orElse(0L);
            if (page.next().isEmpty()) {
                break;
            }
        }
        return countsByCursor.values().stream().mapToInt(Integer::intValue).sum();
    }
}
