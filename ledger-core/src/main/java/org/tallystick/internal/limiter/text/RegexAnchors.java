package org.tallystick.internal.limiter.text;

/** The boundary matchers of regular expressions; each method is a {@link RegexProgram.Anchor}. */
final class RegexAnchors {
    private static final int STEPS_PER_WORD_BOUNDARY = 24;
    private static final CharClass WORD = CharClass.predefined('w', false);
    private static final CharClass UNICODE_WORD = CharClass.predefined('w', true);

    private RegexAnchors() {}

    static boolean isLineStart(CharSequence text, int position, int end) {
        return position < end
                && (position == 0
                        || (CharClass.LINE_TERMINATOR.contains(text.charAt(position - 1))
                                && !isInLineBreak(text, position)));
    }

    static boolean isLineEnd(CharSequence text, int position, int end) {
        return position == end
                || (CharClass.LINE_TERMINATOR.contains(text.charAt(position)) && !isInLineBreak(text, position));
    }

    static boolean isLastLineEnd(CharSequence text, int position, int end) {
        return position == end - 2
                ? isInLineBreak(text, position + 1)
                : position > end - 2 && isLineEnd(text, position, end);
    }

    private static boolean isInLineBreak(CharSequence text, int position) {
        return position > 0 && text.charAt(position - 1) == '\r' && text.charAt(position) == '\n';
    }

    static boolean isWordBoundary(CharSequence text, int position, int end, boolean isUnicode) {
        Metering.steps(STEPS_PER_WORD_BOUNDARY);
        int before = position > 0 ? Character.codePointBefore(text, position) : ' ';
        int after = position < end ? Character.codePointAt(text, position) : ' ';
        if (isUnicode) {
            return UNICODE_WORD.contains(before) != UNICODE_WORD.contains(after);
        }
        boolean isBoundary = WORD.contains(before) != WORD.contains(after);
        boolean hasMark = Unicode.isIn(before, Unicode.MARKS) || Unicode.isIn(after, Unicode.MARKS);
        if (hasMark || isBoundary != (isWordInJava17(before) != isWordInJava17(after))) {
            throw Metering.unsupported("tests \\b next to a letter outside ASCII, which Java's versions do differently;"
                    + " start the pattern with (?U)");
        }
        return isBoundary;
    }

    private static boolean isWordInJava17(int codePoint) {
        return codePoint == '_' || Characters.isLetterOrDigit(codePoint);
    }
}
