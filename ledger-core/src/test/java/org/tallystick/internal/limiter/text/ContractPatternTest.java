package org.tallystick.internal.limiter.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.internal.limiter.ExecutionLimitError;
import org.tallystick.internal.limiter.ExecutionLimiter;

/** Regular expressions give Java's matches and groups, and are metered. */
class ContractPatternTest {
    private static final String[] ATOMS =
            ("a a a b b c . [ab] [^a] \\w \\W \\d \\s \\S [a-c&&[^b]] A é É ß k \\p{L} \\P{Lu}"
                            + " \\p{Lower} [à-ÿ] [^\\d\\s] 😀 ^ $ \\b \\B \\A \\z \\Z \\R \\n \\1 \\2 \\Q.\\E \\x41 [\\w-.] \\h")
                    .split(" ");
    private static final String[] QUANTIFIERS = "* + ? *? +? ?? *+ ++ ?+ {2} {0,2} {1,} {1,2}? {0} {2,3}+".split(" ");
    private static final String[] OPENINGS = "( ( ( ( (?: (?: (?> (?= (?! (?<= (?<! (?i: (?iu: (?s: (?m:".split(" ");
    private static final String[] CHARACTERS = "a,a,a,b,b,c,A,1, ,\n,\r\n,\r,.,_,é,É,ß,ẞ,\u212a,😀,𝐀,中".split(",");

    private final Differential test = new Differential();

    @Test
    @Tag("slow")
    void generatedExpressionsMatchAsInJava() {
        for (int round = 0; round < Differential.rounds(4_000); round++) {
            boolean isPlain = round % 2 == 0; // few characters give many matches
            String regex = (isPlain ? "" : test.pick("", "", "(?i)", "(?U)", "(?m)", "(?iu)")) + expression(3, isPlain);
            compare(regex, isPlain ? test.join(8, "a", "b", "a", "c") : test.join(6, CHARACTERS));
        }
        test.verify(45, "903ae4ed28bb");
    }

    @Test
    @Tag("slow")
    void onlyWhatJavaAcceptsIsAccepted() {
        String[] tokens =
                ("a b - - ] ] [ [ [^ ^ & && \\ \\d \\Q \\E ( ) (? (?< n> \\k< i : { } 1 , * ? | $ \\p L \\u00 \\x 4"
                                + " \\. é")
                        .split(" ");
        for (int round = 0; round < Differential.rounds(4_000); round++) {
            compare(test.join(7, tokens), test.join(4, "a", "b", "-", "]", "[", "&", "^", "1", "\\", "}", ","));
        }
        test.verify(80, "0fd798906555");
    }

    private String expression(int depth, boolean isPlain) {
        StringBuilder regex = new StringBuilder();
        for (int parts = 1 + test.below(3); parts > 0; parts--) {
            if (depth > 0 && test.below(3) == 0) {
                regex.append(test.pick(OPENINGS))
                        .append(expression(depth - 1, isPlain))
                        .append(')');
            } else {
                regex.append(ATOMS[test.below(isPlain ? 9 : ATOMS.length)]);
            }
            regex.append(test.below(5) < 2 ? test.pick(QUANTIFIERS) : "").append(test.below(8) == 0 ? "|" : "");
        }
        return regex.toString();
    }

    private void compare(String regex, String text) {
        int limit = test.below(4) - 1;
        int group = test.below(3);
        String replacement = test.join(3, "x", "$0", "$1", "\\$", "$", "${n}", "0");
        test.compare(
                List.of(regex, text, group, limit),
                () -> {
                    Matcher matcher = Pattern.compile(regex).matcher(text);
                    int read = Math.min(group, matcher.groupCount());
                    List<Object> seen = new ArrayList<>(List.of(List.of(text.split(regex, limit))));
                    while (matcher.find()) {
                        seen.add(matcher.start() + "-" + matcher.end() + matcher.group(read) + matcher.start(read));
                    }
                    seen.add(matcher.matches() ? matcher.group(read) : matcher.lookingAt());
                    return seen;
                },
                () -> {
                    ContractMatcher matcher = ContractPattern.compile(regex).matcher(text);
                    int read = Math.min(group, matcher.groupCount());
                    List<Object> seen = new ArrayList<>(List.of(List.of(Strings.split(text, regex, limit))));
                    while (matcher.find()) {
                        seen.add(matcher.start() + "-" + matcher.end() + matcher.group(read) + matcher.start(read));
                    }
                    seen.add(matcher.matches() ? matcher.group(read) : matcher.lookingAt());
                    return seen;
                });
        test.compare(
                List.of(regex, text, replacement),
                () -> text.replaceAll(regex, replacement),
                () -> Strings.replaceAll(text, regex, replacement));
    }

    @ParameterizedTest
    @ValueSource(strings = {"(a+)+b", "(a|aa)*b", "(.*a){12}b", "([a-z0-9]+[._-]?)*@x", "a*a*a*a*a*a*b"})
    void exponentialBacktrackingTakesLinearSteps(String regex) {
        long shorter = stepsOf(() -> Strings.matches("a".repeat(1_000), regex));
        long longer = stepsOf(() -> Strings.matches("a".repeat(4_000), regex));

        assertThat(longer).isLessThan(5 * shorter);
    }

    @Test
    void aLongTextNeedsNoStack() {
        assertThat(ExecutionLimiter.forQuery().run(() -> Strings.matches("ab".repeat(50_000), "(a|b)*")))
                .isTrue();
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource(
            delimiter = ';',
            value = {
                "(a*)*\\1b; more than 20,000,000 steps",
                "((a{1000}){1000}){1000}; too many repetitions",
                "\\p{IsGreek}; use a general category",
                "(?x)a; use only the flags",
                "(a; close each group",
                "((((((((((((((((((a)))))))))))))))))); nest at most 16 groups"
            })
    void whatCannotBeDoneAbortsTheCallWithTheCause(String regex, String cause) {
        assertThatThrownBy(() -> stepsOf(() -> Strings.matches("a".repeat(60), regex)))
                .isInstanceOf(ExecutionLimitError.class)
                .hasMessageContaining(cause);
    }

    @Test
    void aWordBoundaryNextToAnAccentedLetterNeedsTheUnicodeFlag() {
        assertThatThrownBy(() -> stepsOf(() -> Strings.replaceAll("un café", "\\bcafé\\b", "thé")))
                .hasMessageContaining("start the pattern with (?U)");
        assertThat(ExecutionLimiter.forQuery().run(() -> Strings.replaceAll("un café", "(?U)\\bcafé\\b", "thé")))
                .isEqualTo("un thé");
    }

    private static long stepsOf(Supplier<Object> work) {
        ExecutionLimiter limiter = ExecutionLimiter.forQuery();
        limiter.run(work::get);
        return limiter.steps();
    }
}
