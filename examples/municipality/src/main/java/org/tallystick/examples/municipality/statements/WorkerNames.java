package org.tallystick.examples.municipality.statements;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.tallystick.examples.municipality.shops.LookAlikes;
import org.tallystick.examples.municipality.shops.LookAlikes.PlainName;

/** Exact and fuzzy matching of worker names. */
final class WorkerNames {
    /** Maximum name length in characters. */
    static final int MAX_LENGTH = 80;

    private static final Pattern WORD_SEPARATOR = Pattern.compile("[^\\p{L}\\p{N}]+");

    /** Time-tracking systems omit, abbreviate or reorder these prefixes. */
    private static final Set<String> PREFIXES =
            Set.of("de", "den", "der", "van", "vd", "het", "te", "ten", "ter", "dhr", "mw", "mevr", "mr", "ms");

    private WorkerNames() {}

    /**
     * Normalises a name so that "José de Vries" equals "VRIES, Jose de". Part of a work statement's subject, so it must never
     * change.
     */
    static String key(String name) {
        return String.join(" ", words(name));
    }

    /** The normalised forms of a name. Precomputed, because all names in a period are compared pairwise. */
    record ComparedName(String key, List<String> tellingWords, PlainName asTyped, PlainName ofKey) {
        static ComparedName of(String name) {
            String key = WorkerNames.key(name);
            return new ComparedName(key, WorkerNames.tellingWords(name), PlainName.of(name), PlainName.of(key));
        }

        /**
         * Whether names with different keys may be the same person, allowing for initials, a missing prefix, a typo or a
         * homoglyph.
         */
        boolean mayBeOneWith(ComparedName other) {
            if (key.equals(other.key)) {
                return false;
            }
            return abbreviates(tellingWords, other.tellingWords)
                    || abbreviates(other.tellingWords, tellingWords)
                    || asTyped.resembles(other.asTyped)
                    || ofKey.resembles(other.ofKey);
        }
    }

    /** Whether each word of one name matches a word of the other or its initial, with at least one full-word match. */
    private static boolean abbreviates(List<String> shorter, List<String> longer) {
        List<String> unused = new ArrayList<>(longer);
        boolean hasWholeWord = false;
        for (String word : shorter) {
            String match = unused.stream()
                    .filter(other -> word.length() == 1 ? other.startsWith(word) : other.equals(word))
                    .findFirst()
                    .orElse("");
            if (!unused.remove(match)) {
                return false;
            }
            hasWholeWord |= word.length() > 1;
        }
        return hasWholeWord;
    }

    /** Longest first, so that an initial does not consume the match of a full word. */
    private static List<String> tellingWords(String name) {
        return words(name.replaceAll("(?i)\\bv[./] ?d\\b", "vd")).stream()
                .filter(word -> !PREFIXES.contains(word))
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
    }

    private static List<String> words(String name) {
        String plain = LookAlikes.withoutAccents(name).toLowerCase(Locale.ROOT);
        return WORD_SEPARATOR
                .splitAsStream(plain)
                .filter(word -> !word.isEmpty())
                .sorted()
                .toList();
    }
}
