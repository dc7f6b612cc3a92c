package org.tallystick.internal.code;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.tallystick.internal.code.check.CodeCheck;
import org.tallystick.model.Bytes;

/**
 * Explains to its author why a contract cannot be packaged. A node stops at the first step that finds problems, and reports them
 * where they are. This class reports those of all steps, at lines that the author can change:
 *
 * <ul>
 *   <li>A library class that cannot run on a ledger is one finding at each line that uses it.
 *   <li>Generated code, such as Lombok's, is one finding at the annotation that generates it.
 * </ul>
 *
 * <p>It runs only after packaging has failed, and never makes code acceptable. Use an instance once.
 */
final class CodeDiagnosis {
    /** Bounds the work, as each library class is checked together with all that it needs. */
    private static final int MAX_LIBRARY_CLASSES = 64;

    private final String mainClass;
    private final ClassSource source;
    private final SortedMap<String, Bytes> classes = new TreeMap<>();
    private final Map<String, String> adviceByLibraryClass = new HashMap<>();

    CodeDiagnosis(String mainClass, ClassSource source) {
        this.mainClass = mainClass;
        this.source = source;
    }

    /**
     * Returns all findings in code that the caller has compiled or already runs. Its constructor runs even if the code check fails.
     *
     * @param settings the encoded settings; empty if there are none, or they are not known
     */
    InvalidCodeException ofOwnCode(InvalidCodeException first, Bytes settings) {
        return explain(first, Optional.of(settings));
    }

    /** Returns the findings of the code check, without running any code. */
    InvalidCodeException ofUntrustedCode(InvalidCodeException first) {
        return explain(first, Optional.empty());
    }

    /** Returns the findings in checked code whose constructor cannot run, because the settings are not known. */
    List<String> findingsWithoutSettings() {
        classes.putAll(ClassClosure.of(mainClass, source));
        return messages(trialLoad(Bytes.EMPTY, new SourceIndex(classes)));
    }

    private InvalidCodeException explain(InvalidCodeException first, Optional<Bytes> settings) {
        try {
            collectClasses();
        } catch (InvalidCodeException incomplete) {
            return first;
        }
        SourceIndex sources = new SourceIndex(classes);
        List<Finding> findings = checkFindings(sources);
        boolean passesCheck = findings.isEmpty();
        Set<String> locations = findings.stream().map(Finding::location).collect(Collectors.toSet());
        settings.map(known -> trialLoad(known, sources)).orElse(List.of()).stream()
                .filter(finding -> finding.file().isEmpty() || !locations.contains(finding.location()))
                .forEach(findings::add);
        if (findings.isEmpty()) {
            return first;
        } else if (passesCheck) {
            first.problems().stream()
                    .filter(problem -> findings.stream().noneMatch(known -> problem.contains(known.text())))
                    .map(Finding::parse)
                    .toList()
                    .forEach(findings::add);
        }
        return new InvalidCodeException(mainClass, messages(findings));
    }

    private static List<String> messages(List<Finding> findings) {
        return findings.stream()
                .sorted(Comparator.comparing((Finding finding) -> finding.file().isEmpty())
                        .thenComparing(Finding::file)
                        .thenComparingInt(Finding::line))
                .map(Finding::toString)
                .toList();
    }

    private List<Finding> trialLoad(Bytes settings, SourceIndex sources) {
        try {
            return TrialLoad.findings(CodePackager.draft(mainClass, classes), settings, sources);
        } catch (InvalidCodeException tooLarge) {
            return List.of();
        }
    }

    /** Collects the author's classes, and those library classes that can run on a ledger. */
    private void collectClasses() {
        Set<String> libraryClasses = new TreeSet<>();
        classes.putAll(ClassClosure.of(mainClass, source, name -> {
            boolean isLibrary = !isOwn(name);
            if (isLibrary) {
                libraryClasses.add(name);
            }
            return isLibrary;
        }));
        int examined = 0;
        for (String name : libraryClasses) {
            if (!classes.containsKey(name)) {
                if (++examined > MAX_LIBRARY_CLASSES) {
                    throw new InvalidCodeException(mainClass, "it uses too many library classes");
                }
                addLibraryClass(name);
            }
        }
    }

    /** A fat jar does not tell which classes are libraries, so the first two parts of the package name decide. */
    private boolean isOwn(String name) {
        return organisationOf(name).equals(organisationOf(mainClass)) || source.isInProject(name);
    }

    private static List<String> organisationOf(String className) {
        List<String> parts = List.of(className.split("\\.", -1));
        return parts.subList(0, Math.min(2, parts.size() - 1));
    }

    private void addLibraryClass(String name) {
        String cause;
        try {
            SortedMap<String, Bytes> needed = ClassClosure.ofDependency(name, source);
            List<String> problems = CodeCheck.problems(mainClass, needed, Map.of());
            if (problems.isEmpty()) {
                // An enclosing class can be a stub in one closure, and complete in another.
                needed.forEach((other, file) ->
                        classes.merge(other, file, (known, next) -> known.size() >= next.size() ? known : next));
                return;
            }
            cause = "it uses " + subjectOf(Finding.parse(problems.get(0)));
        } catch (InvalidCodeException e) {
            cause = e.problems().get(0).split("[.;] ", 2)[0];
        }
        adviceByLibraryClass.put(
                name,
                "use the JDK, or write it in the contract's own classes; " + name + " cannot run on a ledger, as "
                        + cause);
    }

    private static String subjectOf(Finding finding) {
        return finding.text().split(": ", 2)[0];
    }

    private List<Finding> checkFindings(SourceIndex sources) {
        List<Finding> findings = new ArrayList<>();
        Set<String> generated = new HashSet<>();
        for (String problem : CodeCheck.problems(mainClass, classes, adviceByLibraryClass)) {
            Finding finding = Finding.parse(problem);
            if (!sources.isGenerated(finding.location())) {
                findings.add(finding);
            } else if (generated.add(finding.location())) {
                String text = "the code that this annotation generates uses " + subjectOf(finding)
                        + ": remove the annotation, and use a record or write the method yourself";
                findings.add(new Finding(finding.file(), finding.line(), text));
            }
        }
        return findings;
    }
}
