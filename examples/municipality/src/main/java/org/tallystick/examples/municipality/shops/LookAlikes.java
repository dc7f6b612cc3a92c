package org.tallystick.examples.municipality.shops;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Detects confusable names, erring towards a warning. */
public final class LookAlikes {
    /** Homoglyphs: Cyrillic and Greek letters, digits and symbols, each aligned with its Latin equivalent below. */
    private static final String HOMOGLYPHS = "АВЕЅІЈКМНОРСТУХавеѕіјкмнорстухԁԛԝһпΑΒΕΖΗΙΚΜΝΟΡΤΥΧαικνορτυχıłøđ01345|$@";

    private static final String ORIGINALS = "abesijkmhopctyxabesijkmhopctyxdqwhnabezhikmnoptyxaikvoptuxilodoleaslsa";

    private static final Set<String> LEGAL_FORMS = Set.of("bv", "nv", "vof", "stichting");

    /** Shorter names must match exactly; longer ones may differ by one letter, plus one per twelve letters. */
    private static final int SHORT_NAME = 6;

    private static final int LETTERS_PER_TYPO = 12;

    /** A name of at least this length also matches as a substring of another. */
    private static final int MIN_SUBSTRING_LENGTH = 10;

    /** Enough for 80 Korean syllables of three letters each. A single character can decompose into 18 letters. */
    private static final int MAX_DECOMPOSED = 256;

    private LookAlikes() {}

    /** A normalised name for repeated comparison: its words, and their concatenation. */
    public record PlainName(Set<String> words, String letters) {
        /** Normalises a name. */
        public static PlainName of(String name) {
            List<String> words = wordsOf(name);
            return new PlainName(Set.copyOf(words), String.join("", words));
        }

        /** Whether a reader could mistake one name for the other. */
        public boolean resembles(PlainName other) {
            int shortest = Math.min(letters.length(), other.letters.length());
            int slips = shortest < SHORT_NAME ? 0 : 1 + shortest / LETTERS_PER_TYPO;
            return words.equals(other.words)
                    || (Math.abs(letters.length() - other.letters.length()) <= slips
                            && distance(letters, other.letters, slips) <= slips)
                    || (shortest >= MIN_SUBSTRING_LENGTH
                            && (letters.contains(other.letters) || other.letters.contains(letters)));
        }
    }

    static boolean areAlike(String one, String other) {
        return PlainName.of(one).resembles(PlainName.of(other));
    }

    /** Whether a name has letters outside the common Latin range, which may be homoglyphs unknown to this class. */
    static boolean hasUnusualLetters(String name) {
        return decomposed(name).codePoints().anyMatch(point -> Character.isLetter(point) && point > 'ſ');
    }

    private static List<String> wordsOf(String name) {
        StringBuilder plain = new StringBuilder();
        withoutAccents(name).replace(".", "").codePoints().forEach(point -> {
            int disguise = HOMOGLYPHS.indexOf(point);
            plain.appendCodePoint(disguise < 0 ? Character.toLowerCase(point) : ORIGINALS.charAt(disguise));
        });
        return Pattern.compile("[^\\p{L}\\p{N}]+")
                .splitAsStream(plain)
                .filter(word -> !word.isEmpty() && !LEGAL_FORMS.contains(word))
                .map(word -> word.replace("rn", "m").replace("vv", "w").replace('i', 'l'))
                .toList();
    }

    /** Reduces a name to unaccented letters, truncated to 256 to bound the cost of a comparison. */
    public static String withoutAccents(String name) {
        String plain = decomposed(name);
        return plain.substring(0, Math.min(plain.length(), MAX_DECOMPOSED));
    }

    private static String decomposed(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFKD).replaceAll("[\\p{M}\\p{Cf}]", "");
    }

    /** Returns the Levenshtein distance. A result above {@code max} means only that the distance exceeds it. */
    private static int distance(String one, String other, int max) {
        int[] row = IntStream.rangeClosed(0, other.length()).toArray();
        int[] next = new int[row.length];
        for (int i = 0; i < one.length(); i++) {
            Arrays.fill(next, max + 1); // for letters too far apart to be compared
            next[0] = i + 1;
            for (int j = Math.max(0, i - max); j < Math.min(other.length(), i + max + 1); j++) {
                int replaced = row[j] + (one.charAt(i) == other.charAt(j) ? 0 : 1);
                next[j + 1] = Math.min(replaced, Math.min(row[j + 1], next[j]) + 1);
            }
            System.arraycopy(next, 0, row, 0, row.length);
        }
        return row[other.length()];
    }
}
