package org.tallystick.internal.execution;

import java.util.List;
import java.util.stream.Stream;
import org.tallystick.internal.limiter.ExecutionLimitError;
import org.tallystick.model.SafeText;

/** Finds the lines of contract code in a stack trace. */
public final class ContractFrames {
    static final int MAX_FRAMES = 32;
    private static final int MAX_CAUSES = 8;
    private static final int MAX_NAME = 200;

    private ContractFrames() {}

    /**
     * Returns the frames of loaded contracts, innermost first, from the deepest cause that has any. They are bounded, and safe to
     * print.
     */
    public static List<StackTraceElement> of(Throwable thrown) {
        List<StackTraceElement> deepest = List.of();
        Throwable cause = thrown;
        for (int i = 0; cause != null && i < MAX_CAUSES; i++, cause = cause.getCause()) {
            List<StackTraceElement> frames = Stream.of(cause.getStackTrace())
                    .filter(ContractFrames::isContractLine)
                    .limit(MAX_FRAMES)
                    .map(ContractFrames::printable)
                    .toList();
            deepest = frames.isEmpty() ? deepest : frames;
        }
        return deepest;
    }

    /** The methods that the instrumenter adds have no line numbers. */
    private static boolean isContractLine(StackTraceElement frame) {
        return frame.getLineNumber() > 0
                && String.valueOf(frame.getClassLoaderName()).startsWith(ExecutionLimitError.LOADER_PREFIX);
    }

    /** Omits the name of the class loader, which an IDE may take for part of the class name. */
    private static StackTraceElement printable(StackTraceElement frame) {
        return new StackTraceElement(
                SafeText.line(frame.getClassName(), MAX_NAME),
                SafeText.line(frame.getMethodName(), MAX_NAME),
                frame.getFileName() == null ? null : SafeText.line(frame.getFileName(), MAX_NAME),
                frame.getLineNumber());
    }
}
