package org.tallystick.internal.code.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.tallystick.model.SafeText;

/** Collects up to {@link #MAX} violations in a contract's code, in source order. */
final class Problems {
    static final int MAX = 100;

    private static final int MAX_NAME = 200;

    private final Set<Problem> found = new TreeSet<>(
            Comparator.comparing((Problem problem) -> problem.place().file())
                    .thenComparingInt(problem -> problem.place().line())
                    .thenComparing(Problem::text));
    private final Set<Problem> adviceGiven = new HashSet<>();
    private final Map<String, String> adviceByOmittedClass;
    private boolean hasMore;

    Problems(Map<String, String> adviceByOmittedClass) {
        this.adviceByOmittedClass = adviceByOmittedClass;
    }

    /**
     * A source location.
     *
     * @param line 0 if it is not known
     */
    record SourceLocation(String file, int line) {
        @Override
        public String toString() {
            return SafeText.line(file, MAX_NAME) + (line == 0 ? "" : ":" + line);
        }
    }

    private record Problem(SourceLocation place, String text) {}

    /** Records a problem, unless one with the same advice was already recorded for that line. */
    void add(SourceLocation place, String what, String advice) {
        if (found.size() == MAX) {
            hasMore = true;
        } else if (adviceGiven.add(new Problem(place, advice))) {
            found.add(new Problem(place, SafeText.line(what, MAX_NAME) + ": " + advice));
        }
    }

    /** Returns the advice for a class that the packager has omitted, by internal name. */
    Optional<String> adviceForOmitted(String type) {
        return Optional.ofNullable(adviceByOmittedClass.get(type.replace('/', '.')));
    }

    boolean isEmpty() {
        return found.isEmpty();
    }

    List<String> messages() {
        List<String> lines = new ArrayList<>();
        found.forEach(problem -> lines.add(problem.place() + ": " + problem.text()));
        if (hasMore) {
            lines.add("and more; only " + MAX + " problems are listed");
        }
        return List.copyOf(lines);
    }

    /** Converts an internal class name to its simple source name. */
    static String simpleName(String type) {
        return type.substring(type.lastIndexOf('/') + 1).replace('$', '.');
    }
}
