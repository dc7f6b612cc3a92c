package org.tallystick.examples.tiers;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Finds the Java tests of a checkout that no tier runs; Maven and JUnit skip those silently. It parses sources, so it also sees
 * modules that are not built.
 */
final class TierChecker {
    private static final Set<String> TEST_ANNOTATIONS =
            Set.of("Test", "ParameterizedTest", "RepeatedTest", "TestFactory", "TestTemplate");
    private static final Set<String> UNIT_TAGS = Set.of("slow", "architecture");
    /** These select a whole acceptance class, so they have no effect on a method. */
    private static final Set<String> ACCEPTANCE_CLASS_TAGS = Set.of("smoke", "alone", "own-jvm");

    private static final Set<String> IGNORED_DIRECTORIES = Set.of("target", "node_modules", ".git");
    private static final String TEST_SOURCES = "/src/test/java/";

    private final Path root;
    private final String pom;
    private final String contributorGuide;
    private final Set<String> typesWithTests = new HashSet<>();
    private final List<String> findings = new ArrayList<>();

    /** A top-level type, with the path of its file relative to the root. */
    private record SourceType(String path, ClassTree tree) {
        String name() {
            return tree.getSimpleName().toString();
        }

        boolean isAcceptanceTest() {
            return name().endsWith("IT");
        }
    }

    private TierChecker(Path root) throws IOException {
        this.root = root.toRealPath();
        this.pom = Files.readString(root.resolve("pom.xml")).replaceAll("(?s)<!--.*?-->", "");
        this.contributorGuide = Files.readString(root.resolve("CONTRIBUTING.md"));
    }

    /** Returns one line per finding, with the file and the remedy; empty if every test belongs to a tier. */
    static List<String> check(Path root) throws IOException {
        TierChecker checker = new TierChecker(root);
        List<SourceType> types = checker.parseSources();
        boolean foundSubtypes = true;
        while (foundSubtypes) {
            foundSubtypes = checker.typesWithTests.addAll(types.stream()
                    .filter(type -> checker.hasTests(type.tree()))
                    .map(SourceType::name)
                    .toList());
        }
        types.stream().filter(type -> checker.hasTests(type.tree())).forEach(type -> checker.checkType(type, types));
        return checker.findings;
    }

    private void checkType(SourceType type, List<SourceType> allTypes) {
        checkMembers(type, type.tree());
        if (isAbstract(type.tree())) {
            if (allTypes.stream().noneMatch(other -> inherits(other.tree(), type.name()))) {
                report(type, "no class inherits these tests");
            }
        } else if (!type.path().contains(TEST_SOURCES)) {
            report(type, "move the class to src/test/java");
        } else if (!type.path().endsWith("/" + type.name() + ".java")) {
            report(type, "move " + type.name() + " to its own file");
        } else if (!type.isAcceptanceTest() && !type.name().endsWith("Test")) {
            report(type, "name the class *Test or *IT");
        } else {
            checkModule(type, type.path().substring(0, type.path().indexOf(TEST_SOURCES)));
        }
    }

    private void checkModule(SourceType type, String module) {
        String declaration = "<module>" + module + "</module>";
        String defaultModules = pom.substring(0, pom.indexOf("</modules>"));
        if (!(type.isAcceptanceTest() ? pom : defaultModules).contains(declaration)) {
            report(type, "the tier of this class does not build the module " + module);
        }
    }

    private void checkMembers(SourceType type, ClassTree tree) {
        checkAnnotations(type, tree.getModifiers(), tree.equals(type.tree()));
        for (Tree member : tree.getMembers()) {
            if (member instanceof MethodTree method && isTest(method)) {
                checkAnnotations(type, method.getModifiers(), false);
                boolean returnsValue = !method.getReturnType().toString().equals("void");
                if (isPrivateOrStatic(method.getModifiers())
                        || returnsValue != has(method.getModifiers(), "TestFactory")) {
                    report(type, "JUnit ignores " + method.getName() + ": check its modifiers and return type");
                }
            } else if (member instanceof ClassTree nested && hasTests(nested)) {
                checkMembers(type, nested);
                boolean isDiscovered =
                        has(nested.getModifiers(), "Nested") && !isPrivateOrStatic(nested.getModifiers());
                if (!isDiscovered && !isAbstract(nested)) {
                    report(type, "make " + nested.getSimpleName() + " a @Nested inner class");
                }
            }
        }
    }

    private void checkAnnotations(SourceType type, ModifiersTree modifiers, boolean isTopLevel) {
        if (has(modifiers, "Disabled")) {
            report(type, "fix or delete the @Disabled test");
        }
        for (AnnotationTree annotation : modifiers.getAnnotations()) {
            if (simpleName(annotation.getAnnotationType()).equals("Tag")) {
                checkTag(type, annotation.getArguments().get(0).toString().replaceAll("^[^\"]*\"|\"$", ""), isTopLevel);
            } else if (annotation.toString().matches("@EnabledIf\\w+\\((?i).*\"tallystick.*")) {
                checkOnDemand(type);
            }
        }
    }

    private void checkTag(SourceType type, String tag, boolean isTopLevel) {
        boolean isOnDemand = tag.equals("on-demand");
        boolean selectsTier = type.isAcceptanceTest()
                ? isOnDemand || (isTopLevel && ACCEPTANCE_CLASS_TAGS.contains(tag))
                : UNIT_TAGS.contains(tag);
        if (!selectsTier) {
            report(type, "the tag " + tag + " selects no tier here");
        } else if (isOnDemand) {
            checkOnDemand(type);
        }
    }

    /** A test that runs only on request, by its tag or a project property, needs a documented command. */
    private void checkOnDemand(SourceType type) {
        if (!contributorGuide.contains("| `" + type.name() + "`")) {
            report(type, "add the command for this on-demand test to CONTRIBUTING.md");
        }
    }

    private void report(SourceType type, String message) {
        findings.add(type.path() + ": " + message);
    }

    private boolean hasTests(Tree tree) {
        if (tree instanceof ClassTree type) {
            return supertypes(type).anyMatch(typesWithTests::contains)
                    || type.getMembers().stream().anyMatch(this::hasTests);
        }
        return tree instanceof MethodTree method && isTest(method);
    }

    private static boolean inherits(Tree tree, String supertype) {
        return tree instanceof ClassTree type
                && (supertypes(type).anyMatch(supertype::equals)
                        || type.getMembers().stream().anyMatch(member -> inherits(member, supertype)));
    }

    private static Stream<String> supertypes(ClassTree type) {
        return Stream.concat(Stream.ofNullable(type.getExtendsClause()), type.getImplementsClause().stream())
                .map(TierChecker::simpleName);
    }

    private static boolean isTest(MethodTree method) {
        return TEST_ANNOTATIONS.stream().anyMatch(name -> has(method.getModifiers(), name));
    }

    private static boolean isAbstract(ClassTree type) {
        return type.getKind() == Tree.Kind.INTERFACE
                || type.getModifiers().getFlags().contains(Modifier.ABSTRACT);
    }

    private static boolean isPrivateOrStatic(ModifiersTree modifiers) {
        return modifiers.getFlags().contains(Modifier.PRIVATE)
                || modifiers.getFlags().contains(Modifier.STATIC);
    }

    private static boolean has(ModifiersTree modifiers, String annotationName) {
        return modifiers.getAnnotations().stream()
                .anyMatch(
                        annotation -> simpleName(annotation.getAnnotationType()).equals(annotationName));
    }

    private static String simpleName(Tree type) {
        return type.toString().replaceAll("<.*", "").replaceAll(".*\\.", "");
    }

    private List<SourceType> parseSources() throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        List<SourceType> types = new ArrayList<>();
        try (StandardJavaFileManager fileManager =
                compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            var sources = fileManager.getJavaFileObjectsFromPaths(sourceFiles());
            JavacTask task =
                    (JavacTask) compiler.getTask(null, fileManager, null, List.of("-proc:none"), null, sources);
            for (CompilationUnitTree unit : task.parse()) {
                Path file = root.relativize(fileManager.asPath(unit.getSourceFile()));
                for (Tree declaration : unit.getTypeDecls()) {
                    if (declaration instanceof ClassTree tree) {
                        types.add(new SourceType(file.toString().replace('\\', '/'), tree));
                    }
                }
            }
        }
        return types;
    }

    /** Does not enter build directories, to which other modules may be writing. */
    private List<Path> sourceFiles() throws IOException {
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                boolean isIgnored =
                        IGNORED_DIRECTORIES.contains(directory.getFileName().toString());
                return isIgnored ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().endsWith(".java")) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return files;
    }
}
