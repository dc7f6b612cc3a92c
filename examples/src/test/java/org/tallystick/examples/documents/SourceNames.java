package org.tallystick.examples.documents;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** An index of the names in the project's code and configuration files. A name that occurs only in a comment does not count. */
final class SourceNames {
    private static final Pattern NO_SOURCE =
            Pattern.compile(".*(\\.(md|png|svg|zip|jar|xlsx)|api\\.txt|package-lock\\.json|DocumentedNamesTest\\.java)");
    private static final Pattern STRING_OR_COMMENT =
            Pattern.compile("(?s)(\"\"\".*?\"\"\"|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'\\\\?.')|//[^\\n]*|/\\*.*?\\*/");
    private static final Pattern WORD = Pattern.compile("\\w+");
    private static final Pattern HYPHENATED = Pattern.compile("-{0,2}[a-z][a-z0-9]*+(?:-[a-z0-9]++)*+");
    private static final Pattern TYPE = Pattern.compile("\\b(?:class|interface|enum|record) ([A-Z]\\w*)");
    private static final Pattern SUPERTYPES = Pattern.compile("\\b(?:extends|implements) ([\\w.<>, ]+)");

    private final Set<String> words = new HashSet<>();
    private final Map<String, Set<JavaFile>> declarations = new HashMap<>();

    private static final class JavaFile {
        final Set<String> words = new HashSet<>();
        final Set<String> supertypes = new HashSet<>();
    }

    SourceNames(List<Path> files) throws IOException {
        for (Path file : files) {
            if (!NO_SOURCE.matcher(file.toString()).matches()) {
                add(file.toString(), new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1));
            }
        }
    }

    private void add(String path, String text) {
        String code = text;
        if (path.endsWith(".java")) {
            code = STRING_OR_COMMENT.matcher(text).replaceAll("$1");
            JavaFile file = new JavaFile();
            file.words.addAll(find(WORD, code));
            SUPERTYPES.matcher(code).results().forEach(list -> file.supertypes.addAll(find(WORD, list.group(1))));
            TYPE.matcher(code)
                    .results()
                    .forEach(type -> declarations
                            .computeIfAbsent(type.group(1), unused -> new HashSet<>())
                            .add(file));
        }
        words.addAll(find(WORD, path + " " + code));
        words.addAll(find(HYPHENATED, path + " " + code));
    }

    /** Returns whether an identifier, a hyphenated name or an option occurs anywhere. */
    boolean contains(String name) {
        return words.contains(name);
    }

    boolean declaresType(String simpleName) {
        return declarations.containsKey(simpleName);
    }

    /** Returns whether the name occurs in a file that declares the type, or a supertype of a type in that file. */
    boolean hasMember(String type, String member) {
        return hasMember(type, member, new HashSet<>());
    }

    private boolean hasMember(String type, String member, Set<String> visited) {
        return visited.add(type)
                && declarations.getOrDefault(type, Set.of()).stream()
                        .anyMatch(file -> file.words.contains(member)
                                || file.supertypes.stream().anyMatch(parent -> hasMember(parent, member, visited)));
    }

    private static List<String> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group).toList();
    }
}
