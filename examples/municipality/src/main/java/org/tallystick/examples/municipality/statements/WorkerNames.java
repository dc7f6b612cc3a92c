package org.tallystick.examples.municipality.statements;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.tallystick.examples.municipality.shops.LookAlikes.PlainName;

/** Says when two names are those of one worker, and when they may be. */
final class WorkerNames {
    /** The most characters of a name. */
    static final int MAX_LENGTH = 80;

    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\p{N}]+");

    /** Time registrations leave these out, shorten them, or put them elsewhere. */
    private static final Set<String> PREFIXES =
            Set.of("de", "den", "der", "van", "vd", "het", "te", "ten", "ter", "dhr", "mw", "mevr", "mr", "ms");

    private WorkerNames() {}

    /** What is equal in "José de Vries" and "VRIES, Jose de". It goes into a statement's subject, so it must never change. */
    static String key(String name) {
        return String.join(" ", words(name));
    }

    /** Whether two names with different keys may be one person's: by initials, a missing prefix, a slip or a look-alike letter. */
    static boolean mayBeOne(String first, String second) {
        if (key(first).equals(key(second))) {
            return false;
        }
        return abbreviates(first, second)
                || abbreviates(second, first)
                || PlainName.of(first).resembles(PlainName.of(second))
                || PlainName.of(key(first)).resembles(PlainName.of(key(second)));
    }

    /** Whether each word of one name is a word of the other or its initial, and one of them is whole. */
    private static boolean abbreviates(String shorter, String longer) {
        List<String> unused = new ArrayList<>(tellingWords(longer));
        boolean hasWholeWord = false;
        for (String word : tellingWords(shorter)) {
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

    /** The longest first, so that an initial does not take the place of a whole word. */
    private static List<String> tellingWords(String name) {
        return words(name.replaceAll("(?i)\\bv[./] ?d\\b", "vd")).stream()
                .filter(word -> !PREFIXES.contains(word))
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
    }

    private static List<String> words(String name) {
        String plain = Normalizer.normalize(name, Normalizer.Form.NFKD)
                .replaceAll("[\\p{M}\\p{Cf}]", "")
                .toLowerCase(Locale.ROOT);
        return BETWEEN_WORDS
                .splitAsStream(plain)
                .filter(word -> !word.isEmpty())
                .sorted()
                .toList();
    }
}
