package org.tallystick.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ThrottledErrorLogTest {
    private final List<String> lines = new ArrayList<>();
    private long nowNanos;
    private final ThrottledErrorLog log = new ThrottledErrorLog(
            () -> nowNanos,
            (line, fault) -> lines.add(fault == null ? line : line + ": " + fault.getMessage()),
            (line, fault) -> {});

    /** As the fault of an application's handler: the same outside, whatever its cause. */
    private static Throwable thrownAt(int line, String message) {
        Throwable cause = new IllegalStateException(message);
        cause.setStackTrace(new StackTraceElement[] {new StackTraceElement("Book", "entry", "Book.java", line)});
        return new IllegalStateException(message, cause);
    }

    @Test
    void aFaultThatAClientRepeatsIsLoggedOnceAMinuteAndHidesNoOther() {
        for (int i = 0; i < 100; i++) {
            log.add("a request failed", thrownAt(1, "no entry " + i));
        }
        log.add("a request failed", thrownAt(2, "another"));
        nowNanos += ThrottledErrorLog.INTERVAL.toNanos();
        log.add("a request failed", thrownAt(1, "again"));

        assertThat(lines)
                .containsExactly(
                        "a request failed: no entry 0",
                        "a request failed: another",
                        "a request failed (and 99 times since the last such entry): again");
    }

    @Test
    void linesDifferByTheirEventAndNotByTheirDetail() {
        log.add("a query is wrong", "no table\na");
        log.add("a query is wrong", "no table b");
        log.add("an index cannot be made", "no table b");

        assertThat(lines).hasSize(2).noneMatch(line -> line.contains("\n"));
        assertThat(lines.get(1)).isEqualTo("an index cannot be made: no table b");
    }

    @Test
    void kindsBeyondTheLimitCountAsOne() {
        for (int line = 1; line < 2 * ThrottledErrorLog.MAX_KINDS; line++) {
            log.add("a request failed", thrownAt(line, ""));
        }

        assertThat(lines).hasSize(ThrottledErrorLog.MAX_KINDS + 1);
    }
}
