package org.tallystick.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.Logger;

class ThrottledLoggerTest {
    private final List<String> lines = new ArrayList<>();
    private final List<String> debugLines = new ArrayList<>();
    private final ManualScheduler scheduler = new ManualScheduler();
    private final LogScope scope = newScope();
    private final ThrottledLogger ofThread = new ThrottledLogger(recorder(), LogScope::current, "");
    private final ThrottledLogger log = ofThread.in(scope);

    private LogScope newScope() {
        LogScope made = new LogScope(() -> scheduler.now().toNanos());
        made.attach(scheduler);
        return made;
    }

    private Logger recorder() {
        return (Logger) Proxy.newProxyInstance(
                Logger.class.getClassLoader(), new Class<?>[] {Logger.class}, (proxy, method, arguments) -> {
                    if (arguments == null) {
                        return method.getName().equals("getName") ? "test" : (Object) true;
                    }
                    String line = arguments[0] + (arguments[1] == null ? "" : " with a stack trace");
                    (method.getName().equals("debug") ? debugLines : lines).add(line);
                    return null;
                });
    }

    /** Has the same outer exception, whatever its cause. */
    private static Throwable thrownAt(int line, String message) {
        Throwable cause = new IOException(message);
        cause.setStackTrace(new StackTraceElement[] {new StackTraceElement("Book", "entry", "Book.java", line)});
        return new IllegalStateException("wrapped", cause);
    }

    /** Returns a different word for each number, without digits. */
    private static String word(int number) {
        return Integer.toString(number)
                .chars()
                .mapToObj(digit -> Character.toString('k' + digit - '0'))
                .reduce("", String::concat);
    }

    @Test
    void aRepeatedErrorIsLoggedOnceAndThenCountedUntilItEnds() {
        for (int i = 0; i < 300; i++) {
            log.error("cannot write block {}", i, thrownAt(1, "disk full"));
            scheduler.advance(Duration.ofMillis(100));
        }
        scheduler.advance(Duration.ofMinutes(5));

        assertThat(lines)
                .containsExactly(
                        "cannot write block 0 with a stack trace",
                        "cannot write block 100: java.io.IOException: disk full (repeated 100 times in the last 10 s)",
                        "40 s ago: cannot write block 299: java.io.IOException: disk full (repeated 199 times in the last 60 s)");
        assertThat(debugLines).hasSize(299);
        assertThat(scheduler.pending()).as("timers of a quiet scope").isZero();
    }

    @Test
    void aMessageIsNewAgainAfterALongSilence() {
        log.warn("disk full");
        scheduler.advance(Duration.ofMinutes(2));
        log.warn("disk full");
        scheduler.advance(RepetitionCounter.EXPIRY);
        log.warn("disk full");

        assertThat(lines).containsExactly("disk full", "disk full (repeated 1 time in the last 120 s)", "disk full");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        rejected 10.0.0.1:50123                   | rejected 192.168.7.200:443
        rejected /[2001:db8::ab]:50123            | rejected /[fe80:0:0:0:abcd:0:0:1]:80
        peer 0a1b2c3d is banned                   | peer deadbeef is banned
        cannot write /data/000123.sst             | cannot write /data/000124.sst
        cannot write MANIFEST-000009              | cannot write MANIFEST-000010
        cannot create probe88123991.tmp           | cannot create probe17234.tmp
        clock is off by -1.5 s                    | clock is off by 20 s
        id 123e4567-e89b-12d3-a456-426614174000   | id a23e4567-aaab-42d3-b4f6-c26614174fff
        """)
    void messagesThatDifferInANumberOrAnAddressAreTheSame(String first, String second) {
        log.warn("{}", first);
        log.warn("{}", second);

        assertThat(lines).containsExactly(first);
    }

    @Test
    void anotherTextSubjectLevelCauseOrOriginIsNotHidden() {
        log.warn("validator {} is offline", "node1");
        log.warn("validator {} is offline", "node2");
        log.error("validator {} is offline", "node2");
        log.about(1001).warn("tenant {} failed", 1001);
        log.about(1002).warn("tenant {} failed", 1002);
        log.warn("cannot write", thrownAt(1, "disk full"));
        log.warn("cannot write", thrownAt(1, "read-only file system"));
        log.warn("cannot write", thrownAt(2, "disk full"));
        log.warn("{} full", "x".repeat(LogMessage.MAX_LENGTH));
        log.warn("{} lost", "x".repeat(LogMessage.MAX_LENGTH));

        assertThat(lines).hasSize(10);
    }

    @Test
    void oneLedgersErrorDoesNotHideThatOfAnother() {
        for (LogScope ledger : List.of(scope, newScope())) {
            ledger.run(() -> ofThread.warn("disk full"));
            ledger.run(() -> ofThread.warn("disk full"));
        }

        assertThat(lines).hasSize(2);
        assertThat(LogScope.current()).isEmpty();
    }

    @Test
    void aPeerThatVariesItsTextNeitherFloodsTheLogNorHidesAnotherStatementOrReason() {
        for (int i = 0; i < 5_000; i++) {
            log.warn("rejected: {}, {}", TimeUnit.DAYS, word(i));
        }
        assertThat(lines).hasSize(RepetitionCounter.MAX_VARIANTS + 1);
        lines.clear();

        log.warn("rejected: {}, {}", TimeUnit.HOURS, "another reason");
        log.warn("disk full");
        scheduler.advance(Duration.ofMinutes(2));
        log.warn("rejected: {}, {}", TimeUnit.DAYS, "after the flood");

        assertThat(lines)
                .containsExactly(
                        "rejected: HOURS, another reason",
                        "disk full",
                        "10 s ago: rejected: DAYS, ottt (this or a similar message repeated 4989 times in the last 10 s)",
                        "rejected: DAYS, after the flood");
    }

    @Test
    void aFullScopeReportsAndForgetsItsOldestMessage() {
        log.warn("oldest");
        log.warn("oldest");
        for (int i = 0; i < RepetitionCounter.MAX_ENTRIES; i++) {
            log.about(i).warn("other");
        }
        log.warn("oldest");

        assertThat(lines).filteredOn("other"::equals).hasSize(RepetitionCounter.MAX_ENTRIES);
        assertThat(lines)
                .filteredOn(line -> line.startsWith("oldest"))
                .containsExactly("oldest", "oldest (repeated 1 time in the last 1 s)", "oldest");
    }

    @Test
    void closingReportsTheCountsInTheOrderOfTheLastOccurrence() {
        List.of("up", "down", "up", "down", "up").forEach(log::info);

        scope.detach(new ManualScheduler());
        assertThat(lines).hasSize(2);
        scope.detach(scheduler);

        assertThat(lines)
                .containsExactly(
                        "up",
                        "down",
                        "down (repeated 1 time in the last 1 s)",
                        "up (repeated 2 times in the last 1 s)");
    }

    @Test
    void withoutASchedulerTheCountComesWithALaterRepetition() {
        ThrottledLogger own = ofThread.forAnyThread(() -> scheduler.now().toNanos());
        own.warn("disk full");
        own.warn("disk full");
        scheduler.advance(Duration.ofSeconds(20));
        own.warn("disk full");

        assertThat(lines).containsExactly("disk full", "disk full (repeated 2 times in the last 20 s)");
    }
}
