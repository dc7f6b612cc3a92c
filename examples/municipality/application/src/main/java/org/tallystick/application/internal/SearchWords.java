package org.tallystick.application.internal;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Tokenises text for searching, folding case and accents. */
final class SearchWords {
    /** The lengths of the prefixes that are indexed in addition to the word. More would slow down imports. */
    private static final List<Integer> PREFIX_LENGTHS = List.of(3, 6);

    private static final int MAX_WORDS = 200;
    private static final Pattern MARKS = Pattern.compile("\\p{M}+");
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");

    private SearchWords() {}

    static List<String> of(List<String> texts) {
        String decomposed = Normalizer.normalize(String.join(" ", texts), Normalizer.Form.NFKD);
        String plain = MARKS.matcher(decomposed).replaceAll("").toLowerCase(Locale.ROOT);
        return WORD.matcher(plain)
                .results()
                .map(match -> match.group())
                .distinct()
                .limit(MAX_WORDS)
                .toList();
    }

    /** Returns the indexed prefixes of a word, shortest first. */
    static List<String> prefixes(String word) {
        return PREFIX_LENGTHS.stream()
                .filter(length -> length <= word.length())
                .map(length -> word.substring(0, length))
                .toList();
    }

    /** Whether each search word is a prefix of one of the words. */
    static boolean match(List<String> wanted, List<String> words) {
        return wanted.stream().allMatch(start -> words.stream().anyMatch(word -> word.startsWith(start)));
    }
}
