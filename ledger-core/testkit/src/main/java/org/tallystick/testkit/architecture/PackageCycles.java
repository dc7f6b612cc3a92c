package org.tallystick.testkit.architecture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds import cycles between Java packages. A package and its subpackages are separate nodes.
 *
 * <p>It reads sources, because class files show neither inlined constants nor imports for Javadoc. A qualified name counts in
 * an import or in code, but not in a comment: a qualified link may point in any direction.
 */
public final class PackageCycles {
    private static final Pattern COMMENT_OR_LITERAL = Pattern.compile(
            "\"{3}.*?(?<!\\\\)\"{3}|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]++|\\\\.)++'|/\\*.*?\\*/|//[^\n]*",
            Pattern.DOTALL);
    private static final Pattern PACKAGE = Pattern.compile("\\bpackage ([\\w.]+);");
    private static final Pattern QUALIFIED_NAME =
            Pattern.compile("(?<![\\w.])((?:[a-z]\\w*+\\s*+\\.)++)([A-Z]\\w*|\\*)");

    /** For each package, the packages that it uses, each with one example. */
    private final SortedMap<String, SortedMap<String, String>> uses = new TreeMap<>();

    private PackageCycles() {}

    /**
     * Returns a shortest cycle through each package that is in one, as lines such as {@code A.java uses b.B}. Skips packages
     * that an earlier cycle has shown. Blocks on disk I/O.
     *
     * @param sources a source root, such as {@code src/main/java}
     * @throws UncheckedIOException if it is missing or unreadable
     */
    public static List<String> in(Path sources) {
        PackageCycles graph = new PackageCycles();
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file : files.filter(path -> path.toString().endsWith(".java"))
                    .sorted()
                    .toList()) {
                graph.add(file.getFileName().toString(), Files.readString(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return graph.cycles();
    }

    private void add(String fileName, String source) {
        String code = COMMENT_OR_LITERAL.matcher(source).replaceAll(" ");
        Matcher declaration = PACKAGE.matcher(code);
        if (!declaration.find()) {
            return;
        }
        String own = declaration.group(1);
        SortedMap<String, String> used = uses.computeIfAbsent(own, unused -> new TreeMap<>());
        QUALIFIED_NAME.matcher(code).results().forEach(name -> {
            String other = name.group(1).replaceAll("\\s|\\.$", "");
            used.putIfAbsent(other, fileName + " uses " + other + "." + name.group(2));
        });
        used.remove(own);
    }

    private List<String> cycles() {
        List<String> cycles = new ArrayList<>();
        Set<String> shown = new HashSet<>();
        for (String start : uses.keySet()) {
            List<String> cycle = shown.contains(start) ? List.of() : shortestCycle(start);
            List<String> lines = new ArrayList<>();
            for (int i = 1; i < cycle.size(); i++) {
                lines.add(uses.get(cycle.get(i - 1)).get(cycle.get(i)));
            }
            if (!lines.isEmpty()) {
                cycles.add(String.join("\n", lines));
                shown.addAll(cycle);
            }
        }
        return cycles;
    }

    /** Breadth-first search. Returns the packages from {@code start} back to it, or none. */
    private List<String> shortestCycle(String start) {
        Map<String, String> reachedFrom = new HashMap<>();
        Queue<String> queue = new ArrayDeque<>(List.of(start));
        while (!queue.isEmpty() && !reachedFrom.containsKey(start)) {
            String from = queue.remove();
            for (String to : uses.get(from).keySet()) {
                if (uses.containsKey(to) && reachedFrom.putIfAbsent(to, from) == null) {
                    queue.add(to);
                }
            }
        }
        if (!reachedFrom.containsKey(start)) {
            return List.of();
        }
        Deque<String> cycle = new ArrayDeque<>(List.of(start));
        do {
            cycle.addFirst(reachedFrom.get(cycle.getFirst()));
        } while (!cycle.getFirst().equals(start));
        return List.copyOf(cycle);
    }
}
