package org.tallystick.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.internal.execution.ContractFrames;

/** Gives the exceptions of a {@link ContractTestHarness} a stack trace that leads from the contract's line to the test's. */
final class HarnessTraces {
    private HarnessTraces() {}

    /** Creates the exception for a call or query that has failed. Its cause keeps the full stack trace. */
    static IllegalStateException failure(String message, Optional<Throwable> thrown) {
        return located(new IllegalStateException(message, thrown.orElse(null)), thrown);
    }

    /** Sets an exception's stack trace to the contract's frames in {@code thrown}, followed by the test's call of the harness. */
    static <T extends Throwable> T located(T exception, Optional<? extends Throwable> thrown) {
        List<StackTraceElement> frames =
                new ArrayList<>(thrown.map(ContractFrames::of).orElse(List.of()));
        List<StackTraceElement> here = List.of(new Throwable().getStackTrace());
        int entry = here.stream()
                .map(StackTraceElement::getClassName)
                .toList()
                .lastIndexOf(ContractTestHarness.class.getName());
        frames.addAll(here.subList(Math.max(entry, 0), here.size()));
        exception.setStackTrace(frames.toArray(StackTraceElement[]::new));
        return exception;
    }
}
