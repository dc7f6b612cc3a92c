package org.tallystick.internal.code;

import java.util.List;
import org.tallystick.model.SafeText;

/** Thrown when classes cannot be packaged or loaded as a contract. Contains only text, so it does not retain a class loader. */
public final class InvalidCodeException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;
    private static final int MAX_PROBLEM_LENGTH = 1_000;

    private final String[] problems;

    InvalidCodeException(String subject, String problem) {
        this(subject, List.of(problem));
    }

    public InvalidCodeException(String subject, List<String> problems) {
        this(
                subject,
                problems.stream()
                        .map(problem -> SafeText.line(problem, MAX_PROBLEM_LENGTH))
                        .toArray(String[]::new));
    }

    private InvalidCodeException(String subject, String[] problems) {
        super(subject + " cannot run on a ledger:" + (problems.length == 1 ? " " : "\n- ")
                + String.join("\n- ", problems));
        this.problems = problems;
    }

    /** Returns the problems, one sanitised line each. Never empty. */
    public List<String> problems() {
        return List.of(problems);
    }
}
