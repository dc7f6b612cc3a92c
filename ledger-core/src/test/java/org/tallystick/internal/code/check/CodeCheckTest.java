package org.tallystick.internal.code.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the code check on javac output. In each sample, exactly the lines with a "refused:" comment must be rejected. */
class CodeCheckTest {
    private static final String MARK = "// refused: ";

    @Test
    void ordinaryJavaPasses() {
        assertThat(CodeCheck.problems(Samples.code("Ordinary"))).isEmpty();
    }

    @Test
    void aProblemNamesFileLineAndReplacement() {
        assertThat(CodeCheck.problems(Samples.code("Host")))
                .contains("Host.java:15: System.currentTimeMillis: use context.timestamp() or context.today(); "
                        + "every node has a clock of its own");
    }

    @Test
    void trap3WorkInsideTheJdkIsRejectedUnlessTheLimiterCanMeterIt() {
        assertRejectedAsMarked("Work");
    }

    @Test
    @Tag("slow")
    void trap5TheIdentityOfAnObjectCannotBeSeen() {
        assertRejectedAsMarked("Identity");
    }

    @Test
    void trap6TheHostCanNeitherBeReadNorChanged() {
        assertRejectedAsMarked("Host");
    }

    @Test
    void trap7WhatTheJdkCallsAsOftenAsItLikesCannotReadStateOrChangeAnything() {
        assertRejectedAsMarked("Callbacks");
    }

    @Test
    void trap8MethodReferencesAndInheritanceReachNoFurtherThanCalls() {
        assertRejectedAsMarked("Detours");
    }

    @Test
    @Tag("slow")
    void trap9FieldsThatOutliveACallAreFinal() {
        assertRejectedAsMarked("Fields");
    }

    private static void assertRejectedAsMarked(String sample) {
        List<String> unexpected = new ArrayList<>(CodeCheck.problems(Samples.code(sample)));
        List<String> source = Samples.source(sample).lines().toList();
        SoftAssertions softly = new SoftAssertions();
        for (int number = 1; number <= source.size(); number++) {
            String line = source.get(number - 1);
            if (line.contains(MARK)) {
                String place = sample + ".java:" + number + ": ";
                List<String> found = unexpected.stream()
                        .filter(problem -> problem.startsWith(place))
                        .toList();
                softly.assertThat(String.join("\n", found))
                        .as(line.trim())
                        .contains(line.substring(line.indexOf(MARK) + MARK.length()));
                unexpected.removeAll(found);
            }
        }
        softly.assertThat(unexpected).as("problems in unmarked lines").isEmpty();
        softly.assertAll();
    }
}
