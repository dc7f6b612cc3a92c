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
    private static final Pattern NO_SOURCE = Pattern.compile(
            ".*(\\.(md|png|svg|zip|jar|xlsx)|api\\.txt|package-lock\\.json|DocumentedNamesTest\\.java)");
    private static final Pattern STRING_OR_COMMENT =
            Pattern.compile("(?s)(\"\"\".*?\"\"\"|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'\\\\?.')|//[^\\n]*|/\\*.*?\\*/");
    private static final Pattern TEST_CODE = Pattern.compile("src.test|testkit|fixtures");
    private static final Pattern WORD = Pattern.compile("\\w+");
    private static final Pattern UNQUALIFIED = Pattern.compile("(?<![\\w.\"])\\w+");
    private static final Pattern ROUTE = Pattern.compile("/v1/[a-z-]+");
    private static final Pattern HYPHENATED = Pattern.compile("-{0,2}[a-z][a-z0-9]*+(?:-[a-z0-9]++)++|--[a-z]\\w*");
    private static final Pattern DOTTED = Pattern.compile("\\b[a-z][\\w-]*+(?:\\.[a-z][\\w-]*+)++");
    private static final Pattern TYPE = Pattern.compile("\\b(?:class|interface|enum|record) ([A-Z]\\w*)");
    private static final Pattern SUPERTYPES = Pattern.compile("\\b(?:extends|implements) ([\\w.<>, ]+)");

    private final Set<String> words = new HashSet<>();
    private final Set<String> productWords = new HashSet<>();
    private final Map<String, Set<SourceFile>> declarations = new HashMap<>();

    private static final class SourceFile {
        final boolean isTest;
        final Set<String> words = new HashSet<>();
        final Set<String> supertypes = new HashSet<>();

        SourceFile(boolean isTest) {
            this.isTest = isTest;
        }

        /** Documents shorten the long names of test methods. */
        boolean has(String member) {
            return words.contains(member) || (isTest && words.stream().anyMatch(word -> word.startsWith(member)));
        }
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
        }
        List<String> identifiers = find(WORD, path + " " + code);
        if (path.endsWith(".java") || path.endsWith(".java.txt") || path.endsWith("js")) {
            SourceFile file = new SourceFile(TEST_CODE.matcher(path).find());
            file.words.addAll(find(UNQUALIFIED, code));
            SUPERTYPES.matcher(code).results().forEach(list -> file.supertypes.addAll(find(WORD, list.group(1))));
            TYPE.matcher(code)
                    .results()
                    .forEach(type -> declarations
                            .computeIfAbsent(type.group(1), unused -> new HashSet<>())
                            .add(file));
        }
        words.addAll(identifiers);
        if (!TEST_CODE.matcher(path).find()) {
            productWords.addAll(identifiers);
        }
        words.addAll(find(DOTTED, code));
        if (path.contains("main") && path.endsWith(".java")) {
            words.addAll(find(ROUTE, code));
        }
        words.addAll(find(HYPHENATED, path + " " + code));
    }

    /** Returns whether an identifier, an option, a route, or a name with hyphens or dots occurs anywhere. */
    boolean contains(String name) {
        return words.contains(name);
    }

    /** Returns whether an identifier occurs outside the tests and the test kit. */
    boolean isInProduct(String identifier) {
        return productWords.contains(identifier);
    }

    boolean declaresType(String simpleName) {
        return declarations.containsKey(simpleName);
    }

    /** Returns whether the name occurs without a qualifier in a file that declares the type, or a supertype of a type in that file. */
    boolean hasMember(String type, String member) {
        return hasMember(type, member, new HashSet<>());
    }

    private boolean hasMember(String type, String member, Set<String> visited) {
        return visited.add(type)
                && declarations.getOrDefault(type, Set.of()).stream()
                        .anyMatch(file -> file.has(member)
                                || file.supertypes.stream().anyMatch(parent -> hasMember(parent, member, visited)));
    }

    private static List<String> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group).toList();
    }
}
