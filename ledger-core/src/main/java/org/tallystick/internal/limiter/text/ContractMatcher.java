package org.tallystick.internal.limiter.text;

import java.util.ConcurrentModificationException;
import java.util.Objects;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.tallystick.internal.limiter.Sizes;

/** Takes the place of {@link java.util.regex.Matcher}. Not thread-safe. */
public final class ContractMatcher extends ContractMatchResult {
    private final ContractPattern pattern;
    private int end;
    private int lastEnd;
    private boolean wasEmpty;
    private boolean hasFailed;
    private int appended;
    private int changes;

    ContractMatcher(ContractPattern pattern, CharSequence text) {
        super(pattern.regex(), text, null);
        Metering.allocate(2L * Sizes.BOXED_ELEMENT);
        this.pattern = pattern;
        this.end = text.length();
    }

    public static String quoteReplacement(String literal) {
        Metering.steps(2L * literal.length());
        Metering.allocate(4L * literal.length());
        return literal.replace("\\", "\\\\").replace("$", "\\$");
    }

    public ContractPattern pattern() {
        return pattern;
    }

    public ContractMatcher reset() {
        end = text.length();
        slots = null;
        lastEnd = 0;
        wasEmpty = false;
        hasFailed = false;
        appended = 0;
        changes++;
        return this;
    }

    public ContractMatcher reset(CharSequence other) {
        text = other;
        return reset();
    }

    public boolean matches() {
        return matchesFromStart(end);
    }

    public boolean lookingAt() {
        return matchesFromStart(RegexSearch.ANYWHERE);
    }

    private boolean matchesFromStart(int requiredEnd) {
        RegexSearch search = new RegexSearch(regex.program(), text, 0, end);
        return conclude(search.matches(0, requiredEnd) ? search.slots() : null);
    }

    public boolean find(int from) {
        Objects.checkIndex(from, text.length() + 1);
        return reset().search(from);
    }

    public boolean find() {
        if (hasFailed && regex.movesOnFailure()) {
            throw Metering.unsupported(
                    "calls find() after a failed match, where Java's position is undefined; call reset() first");
        }
        int from = wasEmpty ? lastEnd + 1 : lastEnd;
        if (from > end) {
            slots = null;
            return false;
        }
        return search(from);
    }

    private boolean search(int from) {
        RegexSearch search = new RegexSearch(regex.program(), text, from, end);
        for (int start = from; start <= end; start++) {
            boolean isInPair = start > from
                    && start < end
                    && Character.isSurrogatePair(text.charAt(start - 1), text.charAt(start));
            if (!(isInPair && regex.skipsPairs()) && search.matches(start, RegexSearch.ANYWHERE)) {
                if (isInPair) {
                    throw Metering.unsupported("matches half of a character beyond U+FFFF; match whole characters");
                }
                return conclude(search.slots());
            }
        }
        return conclude(null);
    }

    private boolean conclude(int[] found) {
        changes++;
        slots = found;
        hasFailed = found == null;
        wasEmpty = !hasFailed && start() == end();
        lastEnd = hasFailed ? lastEnd : end();
        return !hasFailed;
    }

    public String group(String name) {
        return group(numberOf(name));
    }

    public int start(String name) {
        return start(numberOf(name));
    }

    public int end(String name) {
        return end(numberOf(name));
    }

    private int numberOf(String name) {
        Metering.steps(name.length());
        requireMatch();
        Integer group = regex.names().get(name);
        if (group == null) {
            throw new IllegalArgumentException("the pattern has no group named " + name);
        }
        return group;
    }

    public ContractMatchResult toMatchResult() {
        Metering.allocate(Sizes.BOXED_ELEMENT);
        return new ContractMatchResult(regex, text instanceof String ? text : Strings.part(text, 0, end), slots);
    }

    /** Finds all matches at once. */
    public Stream<ContractMatchResult> results() {
        return StreamSupport.stream(new Results(), false);
    }

    /** Finds each match when the stream needs it. */
    private final class Results extends Spliterators.AbstractSpliterator<ContractMatchResult> {
        private boolean isDone;

        Results() {
            super(Long.MAX_VALUE, ORDERED | NONNULL);
        }

        @Override
        public boolean tryAdvance(Consumer<? super ContractMatchResult> action) {
            if (isDone || !find()) {
                isDone = true;
                return false;
            }
            action.accept(toMatchResult());
            return true;
        }
    }

    public String replaceAll(String replacement) {
        return replace(match -> replacement, true);
    }

    public String replaceFirst(String replacement) {
        Objects.requireNonNull(replacement);
        return replace(match -> replacement, false);
    }

    public String replaceAll(Function<ContractMatchResult, String> replacer) {
        return replace(Objects.requireNonNull(replacer), true);
    }

    public String replaceFirst(Function<ContractMatchResult, String> replacer) {
        return replace(Objects.requireNonNull(replacer), false);
    }

    private String replace(Function<ContractMatchResult, String> replacer, boolean replacesAll) {
        StringBuilder result = new StringBuilder();
        boolean isFound = reset().find();
        while (isFound) {
            int before = changes;
            String replacement = replacer.apply(this);
            if (changes != before) {
                throw new ConcurrentModificationException("the function has changed the matcher");
            }
            appendReplacement(result, replacement);
            isFound = replacesAll && find();
        }
        Metering.allocate(result.length());
        return appendTail(result).toString();
    }

    public ContractMatcher appendReplacement(StringBuilder result, String replacement) {
        requireMatch();
        String expanded = expand(replacement);
        result.append(Strings.part(text, appended, start())).append(expanded);
        appended = end();
        changes++;
        return this;
    }

    public StringBuilder appendTail(StringBuilder result) {
        return result.append(Strings.part(text, appended, text.length()));
    }

    private String expand(String replacement) {
        Metering.steps(2L * replacement.length());
        Metering.allocate(2L * replacement.length());
        StringBuilder result = new StringBuilder();
        int index = 0;
        while (index < replacement.length()) {
            char character = replacement.charAt(index++);
            if (character != '\\' && character != '$') {
                result.append(character);
            } else if (index == replacement.length()) {
                throw malformedReplacement();
            } else if (character == '\\') {
                result.append(replacement.charAt(index++));
            } else {
                index = appendGroup(result, replacement, index);
            }
        }
        return result.toString();
    }

    /** Appends the group that is named or numbered at an index, and returns the index after the reference. */
    private int appendGroup(StringBuilder result, String replacement, int start) {
        int index = start + 1;
        int group = digitAt(replacement, start);
        if (replacement.charAt(start) == '{') {
            index = replacement.indexOf('}', start) + 1;
            if (index == 0) {
                throw malformedReplacement();
            }
            group = numberOf(replacement.substring(start + 1, index - 1));
        } else if (group < 0) {
            throw malformedReplacement();
        } else {
            while (digitAt(replacement, index) >= 0 && 10L * group + digitAt(replacement, index) <= groupCount()) {
                group = 10 * group + digitAt(replacement, index++);
            }
        }
        result.append(Objects.requireNonNullElse(group(group), ""));
        return index;
    }

    private static int digitAt(String text, int index) {
        return index < text.length() && text.charAt(index) < 128 ? Character.digit(text.charAt(index), 10) : -1;
    }

    private static IllegalArgumentException malformedReplacement() {
        return new IllegalArgumentException("the replacement has a stray $ or \\; use Matcher.quoteReplacement");
    }
}
