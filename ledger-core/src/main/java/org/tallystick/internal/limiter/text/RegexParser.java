package org.tallystick.internal.limiter.text;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import org.tallystick.internal.common.text.CallLimit;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.internal.limiter.text.CharClass.Case;
import org.tallystick.internal.limiter.text.RegexProgram.Fragment;
import org.tallystick.internal.limiter.text.RegexProgram.Operation;
import org.tallystick.model.SafeText;

/**
 * A recursive descent parser for the common part of the syntax of {@link Pattern}. It aborts the call for anything else, whether
 * or not Java would accept it. It also notes where Java's results depend on how its matcher is implemented.
 */
final class RegexParser {
    private static final int MAX_NESTING = 16;
    private static final int STEPS_PER_CHARACTER = 24;
    private static final int BYTES_PER_CHARACTER = 64;
    private static final int END = -1;
    private static final String FLAG_LETTERS = "imsuU";
    private static final List<Integer> FLAGS = List.of(
            Pattern.CASE_INSENSITIVE,
            Pattern.MULTILINE,
            Pattern.DOTALL,
            Pattern.UNICODE_CASE,
            Pattern.UNICODE_CHARACTER_CLASS | Pattern.UNICODE_CASE);
    private static final Fragment LINE_BREAK = Fragment.choice(List.of(
            Fragment.sequence(List.of(Fragment.of(CharClass.ranges("\r\r")), Fragment.of(CharClass.ranges("\n\n")))),
            Fragment.of(CharClass.ranges("\n\r\u0085\u0085\u2028\u2029"))));

    private final String source;
    private final String text;
    private final Map<String, Integer> names = new TreeMap<>();
    private final BitSet closed = new BitSet();
    private final BitSet referenced = new BitSet();
    private final BitSet unreliable = new BitSet();
    private final BitSet repeatedFixedGroups = new BitSet();
    private int flags;
    private int index;
    private int nesting;
    private int groups;
    private int lineBreaks;
    private int repeatedGroups;
    private boolean hasLookbehind;
    private boolean hasSupplementary;
    private boolean skipsPairs;
    private boolean movesOnFailure;

    /**
     * A compiled expression. Nothing in it is changed.
     *
     * @param groups the number of capturing groups, without group 0
     * @param unreliable the groups in which Java can leave what a failed attempt has captured
     * @param skipsPairs whether Java is known not to start a match between the halves of a surrogate pair
     * @param movesOnFailure whether a failed match can move the position at which Java's next {@code find} starts
     */
    record Regex(
            RegexProgram program,
            int groups,
            Map<String, Integer> names,
            BitSet unreliable,
            boolean skipsPairs,
            boolean movesOnFailure) {}

    private RegexParser(String source, int flags) {
        this.source = source;
        this.flags = (flags & Pattern.UNICODE_CHARACTER_CLASS) == 0 ? flags : flags | Pattern.UNICODE_CASE;
        this.text = has(Pattern.LITERAL) ? escaped(source) : withoutQuotes(source);
    }

    static Regex parse(String source, int flags) {
        Metering.steps((long) STEPS_PER_CHARACTER * (source.length() + 4));
        Metering.allocate((long) BYTES_PER_CHARACTER * source.length());
        return new RegexParser(source, flags).parse();
    }

    private Regex parse() {
        int supported = FLAGS.stream().reduce(Pattern.LITERAL, (all, flag) -> all | flag);
        require((flags & ~supported) == 0, "leave out the flags COMMENTS, UNIX_LINES and CANON_EQ");
        skipsPairs = source.codePoints().anyMatch(Character::isSupplementaryCodePoint);
        Fragment whole = alternatives();
        require(peek() == END, "write \\) for a parenthesis");
        require(!(hasLookbehind && hasSupplementary), "do not combine a lookbehind with characters beyond U+FFFF");
        require(!referenced.intersects(unreliable), "refer only to groups outside lookarounds and repetitions");
        RegexProgram program = new RegexProgram(whole, groups + 1, !referenced.isEmpty());
        return new Regex(program, groups, names, unreliable, skipsPairs, movesOnFailure);
    }

    /** Rewrites the characters between {@code \Q} and {@code \E} as escapes. */
    private static String withoutQuotes(String source) {
        StringBuilder result = new StringBuilder();
        int next = 0;
        while (next < source.length()) {
            if (source.startsWith("\\Q", next)) {
                int end = source.indexOf("\\E", next + 2);
                result.append(escaped(source.substring(next + 2, end < 0 ? source.length() : end)));
                next = end < 0 ? source.length() : end + 2;
            } else {
                int end = Math.min(next + (source.charAt(next) == '\\' ? 2 : 1), source.length());
                result.append(source, next, end);
                next = end;
            }
        }
        return result.toString();
    }

    private static String escaped(String literal) {
        StringBuilder result = new StringBuilder();
        literal.codePoints()
                .forEach(codePoint -> result.append("\\x{")
                        .append(Integer.toHexString(codePoint))
                        .append('}'));
        return result.toString();
    }

    private Fragment alternatives() {
        List<Fragment> options = new ArrayList<>();
        do {
            List<Fragment> parts = new ArrayList<>();
            while (peek() != END && peek() != '|' && peek() != ')') {
                parts.add(peek() == '(' ? group() : quantifiedAtom());
            }
            options.add(Fragment.sequence(parts));
        } while (accept("|"));
        return options.size() == 1 ? options.get(0) : Fragment.choice(options);
    }

    private Fragment quantifiedAtom() {
        if (accept("\\R")) {
            lineBreaks++;
            Quantifier quantifier = quantifier();
            movesOnFailure |= quantifier != null;
            return quantifier == null ? LINE_BREAK : quantifier.apply(LINE_BREAK.enclosed(Operation.ATOMIC));
        }
        Fragment atom = atom();
        Quantifier quantifier = quantifier();
        if (quantifier == null) {
            return atom;
        }
        movesOnFailure |= atom.minLength() == 0
                || quantifier.max() != RegexProgram.UNBOUNDED
                || quantifier.isLazy()
                || quantifier.isPossessive();
        return quantifier.apply(atom);
    }

    private record Quantifier(int min, int max, boolean isLazy, boolean isPossessive) {
        Fragment apply(Fragment body) {
            return isPossessive
                    ? body.enclosed(Operation.ATOMIC).repeated(min, max, true).enclosed(Operation.ATOMIC)
                    : body.repeated(min, max, !isLazy);
        }
    }

    /** Returns null if no quantifier follows. */
    private Quantifier quantifier() {
        int min = 0;
        int max = RegexProgram.UNBOUNDED;
        if (accept("+")) {
            min = 1;
        } else if (accept("?")) {
            max = 1;
        } else if (accept("{")) {
            min = number(10, 1, 9);
            max = !accept(",") ? min : peek() == '}' ? max : number(10, 1, 9);
            require(accept("}") && min <= max, "write a repetition as {2}, {2,} or {2,5}");
        } else if (!accept("*")) {
            return null;
        }
        boolean isLazy = accept("?");
        return new Quantifier(min, max, isLazy, !isLazy && accept("+"));
    }

    private Fragment group() {
        int outerFlags = flags;
        int firstGroup = groups + 1;
        int earlierLineBreaks = lineBreaks;
        boolean captures = !text.startsWith("(?", index) || (text.startsWith("(?<", index) && isLetterAt(index + 3));
        nest("groups");
        index++;
        Fragment body = captures ? capturingGroup() : specialGroup();
        nesting--;
        require(accept(")"), "close each group");
        if (body == null) {
            return Fragment.sequence(List.of()); // the flags last until the enclosing group ends
        }
        flags = outerFlags;
        Quantifier quantifier = quantifier();
        if (quantifier == null) {
            return body;
        }
        require(lineBreaks == earlierLineBreaks, "write \\r?\\n in a repeated group, instead of \\R");
        noteRepetition(body, quantifier, firstGroup, captures);
        return quantifier.apply(body);
    }

    /** Java repeats a deterministic group with a loop that restores and overwrites captures in its own way. */
    private void noteRepetition(Fragment body, Quantifier quantifier, int firstGroup, boolean captures) {
        repeatedGroups++;
        movesOnFailure = true;
        boolean isOptional = quantifier.min() == 0 && quantifier.max() == 1;
        for (int group = firstGroup; group <= groups; group++) {
            if (quantifier.isPossessive() || (!isOptional && repeatedFixedGroups.get(group))) {
                unreliable.set(group);
            } else if (!isOptional && body.isDeterministic()) {
                boolean isItself = captures && group == firstGroup && body.minLength() > 0;
                (isItself ? repeatedFixedGroups : unreliable).set(group);
            }
        }
    }

    private Fragment capturingGroup() {
        int group = ++groups;
        if (accept("?<")) {
            require(names.put(groupName(), group) == null, "give each group its own name");
        }
        Fragment body = alternatives().captured(group);
        closed.set(group);
        return body;
    }

    private String groupName() {
        require(isLetterAt(index), "start a group's name with a letter");
        String name = takeWhile(RegexParser::isAlphanumeric);
        require(accept(">"), "use only letters and digits in a group's name");
        return name;
    }

    /** Parses what follows an opening parenthesis; returns null if it only sets flags. */
    private Fragment specialGroup() {
        index++;
        if (accept(">")) {
            return enclosed(Operation.ATOMIC);
        } else if (accept("=")) {
            return enclosed(Operation.AHEAD);
        } else if (accept("!")) {
            return enclosed(Operation.NOT_AHEAD);
        } else if (accept("<=")) {
            return enclosed(Operation.BEHIND);
        } else if (accept("<!")) {
            return enclosed(Operation.NOT_BEHIND);
        }
        flags |= flagLetters();
        if (accept("-")) {
            flags &= ~flagLetters();
        }
        require(peek() == ':' || peek() == ')', "use only the flags i, m, s, u and U");
        return accept(":") ? alternatives() : null;
    }

    private int flagLetters() {
        return takeWhile(letter -> FLAG_LETTERS.indexOf(letter) >= 0)
                .chars()
                .map(letter -> FLAGS.get(FLAG_LETTERS.indexOf(letter)))
                .reduce(0, (all, flag) -> all | flag);
    }

    private Fragment enclosed(Operation operation) {
        int firstGroup = groups + 1;
        int earlierRepeatedGroups = repeatedGroups;
        Fragment body = alternatives();
        unreliable.set(firstGroup, groups + 1);
        movesOnFailure = true;
        if (operation == Operation.BEHIND || operation == Operation.NOT_BEHIND) {
            hasLookbehind = true;
            require(
                    body.maxLength() < RegexProgram.UNBOUNDED && repeatedGroups == earlierRepeatedGroups,
                    "give a lookbehind a maximum length, and repeat no group in it");
        }
        return body.enclosed(operation);
    }

    private Fragment atom() {
        boolean isMultiline = has(Pattern.MULTILINE);
        boolean isUnicode = has(Pattern.UNICODE_CHARACTER_CLASS);
        if (accept(".")) {
            return Fragment.of(has(Pattern.DOTALL) ? CharClass.ANY : CharClass.LINE_TERMINATOR.negated());
        } else if (isMultiline && accept("^")) {
            return Fragment.of(RegexAnchors::isLineStart);
        } else if (isMultiline && accept("$")) {
            return Fragment.of(RegexAnchors::isLineEnd);
        } else if (accept("^") || accept("\\A")) {
            return Fragment.of((input, position, end) -> position == 0);
        } else if (accept("$") || accept("\\Z")) {
            return Fragment.of(RegexAnchors::isLastLineEnd);
        } else if (accept("\\z")) {
            return Fragment.of((input, position, end) -> position == end);
        } else if (accept("\\b")) {
            return Fragment.of((input, at, end) -> RegexAnchors.isWordBoundary(input, at, end, isUnicode));
        } else if (accept("\\B")) {
            return Fragment.of((input, at, end) -> !RegexAnchors.isWordBoundary(input, at, end, isUnicode));
        } else if (accept("\\k<")) {
            return backReference(names.getOrDefault(groupName(), 0));
        } else if (peek() == '\\' && charAt(index + 1) >= '1' && charAt(index + 1) <= '9') {
            index++;
            return backReference(number(10, 1, 9));
        }
        require("*+?{".indexOf(peek()) < 0, "write \\" + (char) peek() + " for the character itself");
        CharClass named = peek() == '[' ? bracketClass() : escapedClass();
        return Fragment.of(named != null ? named : CharClass.of(literal(), caseMode()));
    }

    private Fragment backReference(int group) {
        require(closed.get(group), "refer only to a group that has ended");
        require(caseMode() == Case.EXACT, "do not ignore case in a back reference");
        referenced.set(group);
        return Fragment.backReference(group);
    }

    private CharClass bracketClass() {
        nest("classes");
        index++;
        boolean isNegated = accept("^");
        List<CharClass> members = new ArrayList<>();
        do {
            require(!text.startsWith("&&", index), "write an intersection as [a-z&&[^x]]");
            members.add(classMember());
        } while (peek() != ']' && !text.startsWith("&&[", index));
        CharClass all = CharClass.union(members);
        if (accept("&&")) {
            all = all.intersection(bracketClass());
        }
        require(accept("]"), "write an intersection as [a-z&&[^x]]");
        nesting--;
        return isNegated ? negated(all) : all;
    }

    private CharClass classMember() {
        CharClass named = peek() == '[' ? bracketClass() : escapedClass();
        if (named != null) {
            return named;
        }
        int first = literal();
        if (peek() != '-' || charAt(index + 1) == ']' || charAt(index + 1) == '[') {
            return CharClass.of(first, caseMode());
        }
        index++;
        int last = literal();
        require(first <= last, "put the lower end of a range first");
        return CharClass.range(first, last, caseMode());
    }

    /** Parses an escape that stands for a class; returns null if none follows. */
    private CharClass escapedClass() {
        if (peek() != '\\' || !isLetterAt(index + 1)) {
            return null;
        }
        int letter = charAt(index + 1);
        int lower = Character.toLowerCase(letter);
        CharClass named = CharClass.predefined(lower, has(Pattern.UNICODE_CHARACTER_CLASS));
        if (named == null && lower != 'p') {
            return null;
        }
        index += 2;
        CharClass characters = named == null ? property() : named;
        return letter == lower ? characters : negated(characters);
    }

    private CharClass property() {
        String name;
        if (accept("{")) {
            name = takeWhile(RegexParser::isAlphanumeric);
            require(accept("}"), "name a general category, as in \\p{Lu}");
        } else {
            name = Character.toString(next());
        }
        CharClass posix = has(Pattern.UNICODE_CHARACTER_CLASS) ? null : CharClass.posix(name, caseMode());
        CharClass characters = posix != null ? posix : CharClass.property(name, caseMode());
        require(characters != null, "use a general category such as \\p{L}, or a range of characters");
        skipsPairs |= posix == null;
        return characters;
    }

    private CharClass negated(CharClass characters) {
        skipsPairs = true;
        return characters.negated();
    }

    private int literal() {
        int codePoint = accept("\\") ? escapedLiteral() : next();
        require(
                Character.isValidCodePoint(codePoint) && (codePoint >> 11) != (Character.MIN_SURROGATE >> 11),
                "write a whole character, as in \\x{1F600}");
        hasSupplementary |= Character.isSupplementaryCodePoint(codePoint);
        return codePoint;
    }

    private int escapedLiteral() {
        int letter = next();
        int control = "tnrfae".indexOf(letter);
        if (control >= 0) {
            return "\t\n\r\f\007\033".charAt(control);
        } else if (letter == 'x' && accept("{")) {
            int codePoint = number(16, 1, 6);
            require(accept("}"), "write a character as \\x{1F600}");
            return codePoint;
        } else if (letter == 'x') {
            return number(16, 2, 2);
        } else if (letter == 'u') {
            char unit = (char) number(16, 4, 4);
            if (!Character.isHighSurrogate(unit) || !accept("\\u")) {
                return unit;
            }
            char low = (char) number(16, 4, 4);
            return Character.isLowSurrogate(low) ? Character.toCodePoint(unit, low) : unit;
        }
        require(!isAlphanumeric(letter), "write this escape in another way, such as \\x0B");
        return letter;
    }

    private int number(int radix, int minDigits, int maxDigits) {
        int start = index;
        while (index - start < maxDigits && isAlphanumeric(peek()) && Character.digit(peek(), radix) >= 0) {
            index++;
        }
        require(index - start >= minDigits, "complete the number, or write \\{ for a brace");
        return Integer.parseInt(text, start, index, radix);
    }

    private Case caseMode() {
        if (!has(Pattern.CASE_INSENSITIVE)) {
            return Case.EXACT;
        }
        return has(Pattern.UNICODE_CASE) ? Case.IGNORED : Case.IGNORED_IN_ASCII;
    }

    private boolean has(int flag) {
        return (flags & flag) != 0;
    }

    static boolean isAlphanumeric(int character) {
        return character >= 0 && character < 128 && Character.isLetterOrDigit(character);
    }

    private boolean isLetterAt(int position) {
        return isAlphanumeric(charAt(position)) && charAt(position) > '9';
    }

    private int charAt(int position) {
        return position < text.length() ? text.charAt(position) : END;
    }

    private int peek() {
        return charAt(index);
    }

    private int next() {
        require(peek() != END, "complete the last class or escape");
        int codePoint = text.codePointAt(index);
        index += Character.charCount(codePoint);
        return codePoint;
    }

    private boolean accept(String expected) {
        boolean isNext = text.startsWith(expected, index);
        index += isNext ? expected.length() : 0;
        return isNext;
    }

    private String takeWhile(IntPredicate condition) {
        int start = index;
        while (condition.test(peek())) {
            index++;
        }
        return text.substring(start, index);
    }

    private void nest(String what) {
        if (++nesting > MAX_NESTING) {
            throw ExecutionLimiter.current()
                    .exceeded(CallLimit.PATTERN_TOO_LARGE, problem("nest at most " + MAX_NESTING + " " + what));
        }
    }

    private void require(boolean condition, String remedy) {
        if (!condition) {
            throw Metering.unsupported(problem(remedy));
        }
    }

    private String problem(String remedy) {
        return "has the malformed or unsupported regular expression " + SafeText.line(source, 40) + "; " + remedy;
    }
}
