package org.tallystick.internal.limiter.text;

/**
 * Chooses the lower case of the Greek capital sigma, which has its own form at the end of a word. Java finds words with a large
 * set of rules. This class has those for letters, accents, digits and punctuation, and aborts the call next to anything else.
 */
final class FinalSigma {
    static final char CAPITAL = 'Σ';

    private static final String JOINS_DIGITS = "\"',.";
    private static final int JOINS_LETTERS =
            Unicode.categories(Character.DASH_PUNCTUATION, Character.CONNECTOR_PUNCTUATION);

    private enum Kind {
        CASED,
        ACCENT,
        DIGIT,
        OTHER
    }

    private final String text;
    private final int direction;
    private int index;

    private FinalSigma(String text, int index, int direction) {
        this.text = text;
        this.index = index;
        this.direction = direction;
    }

    static char lowerCaseAt(String text, int index) {
        boolean isFinal =
                new FinalSigma(text, index, -1).findsLetter() && !new FinalSigma(text, index, 1).findsLetter();
        return isFinal ? 'ς' : 'σ';
    }

    /** Whether the word has another letter with case in this direction. */
    private boolean findsLetter() {
        Kind previous = Kind.CASED;
        while (true) {
            Kind kind = next();
            if (kind == Kind.OTHER) {
                int between = current();
                boolean joins = previous == Kind.DIGIT ? JOINS_DIGITS.indexOf(between) >= 0 : joinsLetters(between);
                if (!joins || next() != previous) {
                    return false;
                }
                kind = previous;
            }
            if (kind == Kind.CASED) {
                return true;
            }
            previous = kind;
        }
    }

    private static boolean joinsLetters(int codePoint) {
        return "\"'.".indexOf(codePoint) >= 0 || Unicode.isIn(codePoint, JOINS_LETTERS);
    }

    /** Moves to the next character that is not an accent. Accents must belong to a letter. */
    private Kind next() {
        boolean followsLetter = kindOf(current()) == Kind.CASED;
        boolean hasAccents = false;
        Kind kind;
        do {
            Metering.steps(16);
            index += direction;
            kind = kindOf(current());
            hasAccents |= kind == Kind.ACCENT;
        } while (kind == Kind.ACCENT);
        if (hasAccents && !(direction > 0 ? followsLetter : kind == Kind.CASED)) {
            throw unsupported();
        }
        return kind;
    }

    private int current() {
        return index < 0 || index >= text.length() ? ' ' : text.charAt(index);
    }

    private static Kind kindOf(int character) {
        if (Unicode.isIn(character, Unicode.CASED_LETTERS)) {
            return Kind.CASED;
        } else if (character >= '0' && character <= '9') {
            return Kind.DIGIT;
        } else if (character >= 0x300 && character <= 0x344) {
            return Kind.ACCENT;
        } else if (character < 128 || "\u00a0«»·\u0387\u037e–—‘’“”…€".indexOf(character) >= 0) {
            return Kind.OTHER;
        }
        throw unsupported();
    }

    private static Error unsupported() {
        return Metering.unsupported("converts a Greek capital sigma to lower case where the end of its word is unclear;"
                + " use toUpperCase or equalsIgnoreCase");
    }
}
