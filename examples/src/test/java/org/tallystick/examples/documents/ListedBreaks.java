package org.tallystick.examples.documents;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The declarations that the changelog lists as broken since a release.
 *
 * @param names each in the form {@code Type}, {@code Type.Nested} or {@code Type.member}; a constructor is {@code Type.Type}
 */
record ListedBreaks(Set<String> names) {
    static final String HEADING = "### Breaking changes";

    private static final Pattern SECTION = Pattern.compile("(?ms)^" + HEADING + "$(.*?)(?=^#{2,3} |\\z)");
    private static final Pattern CODE = Pattern.compile("`([\\w.]+)(?:\\([^`]*\\))?`");

    /** The name of a type, otherwise of a method or field. */
    private static final List<Pattern> NAMES = List.of(
            Pattern.compile("\\b(?:module|package|class|interface|enum|record) ([\\w.]+)"),
            Pattern.compile("(\\w+)(?:\\(| =|$)"));

    /** Reads the entries above the heading of a version. */
    static ListedBreaks since(String version, String changelog) {
        int release = changelog.indexOf("## [" + version + "]");
        return new ListedBreaks(SECTION.matcher(changelog.substring(0, Math.max(0, release)))
                .results()
                .flatMap(section -> CODE.matcher(section.group(1)).results())
                .map(code -> code.group(1))
                .collect(Collectors.toSet()));
    }

    /**
     * Returns the broken declarations that are not listed, by name. A type that is itself broken stands for its members.
     *
     * @param broken each as {@code MODULE PACKAGE TYPE...: DECLARATION}
     */
    Map<String, String> unlisted(List<String> broken) {
        Map<String, String> byName = new TreeMap<>();
        broken.forEach(declaration -> byName.put(nameOf(declaration), declaration));
        List<String> all = List.copyOf(byName.keySet());
        byName.keySet()
                .removeIf(name -> names.contains(name) || all.stream().anyMatch(type -> name.startsWith(type + ".")));
        return byName;
    }

    private static String nameOf(String declaration) {
        String[] scopeAndMember = declaration.split(": ", 2);
        List<String> path = new ArrayList<>(
                Stream.of(scopeAndMember[0].split(" ", -1)).skip(2).toList());
        path.add(NAMES.stream()
                .map(name -> name.matcher(scopeAndMember[1]))
                .filter(Matcher::find)
                .map(match -> match.group(1))
                .findFirst()
                .orElse(scopeAndMember[1]));
        return String.join(".", path);
    }
}
