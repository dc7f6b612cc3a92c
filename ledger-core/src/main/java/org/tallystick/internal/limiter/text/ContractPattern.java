package org.tallystick.internal.limiter.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.internal.limiter.text.RegexParser.Regex;

/** Takes the place of {@link Pattern}; see {@link RegexSearch}. Nothing is cached, so each call costs the same. Immutable. */
public final class ContractPattern {
    private final String source;
    private final Regex regex;

    /** A record, so that the check of constants can see what it holds. */
    private record MatchPredicate(ContractPattern pattern, boolean isWhole) implements Predicate<String> {
        @Override
        public boolean test(String text) {
            ContractMatcher matcher = pattern.matcher(text);
            return isWhole ? matcher.matches() : matcher.find();
        }
    }

    private ContractPattern(String source, int flags) {
        this.source = source;
        this.regex = RegexParser.parse(source, flags);
    }

    public static ContractPattern compile(String regex) {
        return compile(regex, 0);
    }

    public static ContractPattern compile(String regex, int flags) {
        return new ContractPattern(regex, flags);
    }

    public static boolean matches(String regex, CharSequence text) {
        return compile(regex).matcher(text).matches();
    }

    public static String quote(String literal) {
        Metering.steps(2L * literal.length());
        Metering.allocate(4L * literal.length());
        return "\\Q" + literal.replace("\\E", "\\E\\\\E\\Q") + "\\E";
    }

    Regex regex() {
        return regex;
    }

    public ContractMatcher matcher(CharSequence text) {
        return new ContractMatcher(this, text);
    }

    public String[] split(CharSequence text) {
        return split(text, 0);
    }

    public String[] split(CharSequence text, int limit) {
        List<String> parts = new ArrayList<>();
        ContractMatcher matcher = matcher(text);
        int start = 0;
        while ((limit <= 0 || parts.size() < limit - 1) && matcher.find()) {
            if (matcher.end() > 0) { // an empty match at the start separates nothing
                parts.add(Strings.part(text, start, matcher.start()));
                start = matcher.end();
            }
        }
        parts.add(Strings.part(text, start, text.length()));
        while (limit == 0
                && start > 0
                && !parts.isEmpty()
                && parts.get(parts.size() - 1).isEmpty()) {
            parts.remove(parts.size() - 1);
        }
        return parts.toArray(String[]::new);
    }

    public Stream<String> splitAsStream(CharSequence text) {
        return Strings.streamOf(Arrays.asList(split(text)));
    }

    public Predicate<String> asPredicate() {
        return new MatchPredicate(this, false);
    }

    public Predicate<String> asMatchPredicate() {
        return new MatchPredicate(this, true);
    }

    public String pattern() {
        return source;
    }

    @Override
    public String toString() {
        return source;
    }
}
