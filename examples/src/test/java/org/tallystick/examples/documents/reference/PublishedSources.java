package org.tallystick.examples.documents.reference;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.tallystick.examples.modules.MavenModule;

/** The main sources of the published modules. A file is parsed on demand, so its module need not be on the class path. */
final class PublishedSources {
    private final List<SourceFile> files;
    private final Map<Path, List<Element>> parsed = new HashMap<>();

    record SourceFile(MavenModule module, Path path, String text) {
        String name() {
            return path.getFileName().toString().replace(".java", "");
        }
    }

    /**
     * A type, a variable or a method invocation.
     *
     * @param owner the simple name of the type that contains it; empty for a top-level type
     */
    record Element(SourceFile file, String owner, Tree tree, String comment) {
        /** Returns the declared name, or the invoked method as it is written. */
        String name() {
            if (tree instanceof MethodInvocationTree call) {
                return call.getMethodSelect().toString();
            }
            return (tree instanceof ClassTree type ? type.getSimpleName() : ((VariableTree) tree).getName()).toString();
        }

        Description description() {
            return new Description(name() + " in " + file.path().getFileName(), comment);
        }
    }

    private PublishedSources(List<SourceFile> files) {
        this.files = files;
    }

    static PublishedSources read() throws IOException {
        return read(MavenModule::isPublished);
    }

    static PublishedSources read(Predicate<MavenModule> selection) throws IOException {
        List<SourceFile> files = new ArrayList<>();
        for (MavenModule module : MavenModule.all()) {
            Path folder = module.resolve("src/main/java");
            if (selection.test(module) && Files.isDirectory(folder)) {
                try (Stream<Path> paths = Files.walk(folder)) {
                    for (Path path : paths.filter(file -> file.toString().endsWith(".java"))
                            .toList()) {
                        files.add(new SourceFile(module, path, Files.readString(path)));
                    }
                }
            }
        }
        files.sort(Comparator.comparing(SourceFile::name));
        return new PublishedSources(files);
    }

    Stream<SourceFile> filesWith(String text) {
        return files.stream().filter(file -> file.text().contains(text));
    }

    /** Returns the elements of one kind in the files that contain a text, in source order. */
    Stream<Element> elements(Class<? extends Tree> kind, String text) {
        return filesWith(text).flatMap(this::elementsOf).filter(element -> kind.isInstance(element.tree()));
    }

    /** Returns the elements of one kind in the file of a top-level type, in source order. */
    Stream<Element> elementsIn(String topLevelType, Class<? extends Tree> kind) {
        return files.stream()
                .filter(file -> file.name().equals(topLevelType))
                .flatMap(this::elementsOf)
                .filter(element -> kind.isInstance(element.tree()));
    }

    Element type(Class<?> type) {
        return elementsIn(type.getNestHost().getSimpleName(), ClassTree.class)
                .filter(element -> element.name().equals(type.getSimpleName()))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the constants of an enum in the file of a top-level type. */
    List<Element> constants(String topLevelType, String enumType) {
        return elementsIn(topLevelType, VariableTree.class)
                .filter(element -> element.owner().equals(enumType))
                .filter(element -> ((VariableTree) element.tree()).getInitializer() instanceof NewClassTree created
                        && created.getIdentifier().toString().equals(enumType))
                .toList();
    }

    private Stream<Element> elementsOf(SourceFile file) {
        return parsed.computeIfAbsent(file.path(), unused -> parse(file)).stream();
    }

    /** Returns the value of a string literal; empty for any other expression. */
    static Optional<String> literal(ExpressionTree expression) {
        return expression instanceof LiteralTree literal && literal.getValue() instanceof String text
                ? Optional.of(text)
                : Optional.empty();
    }

    private static List<Element> parse(SourceFile file) {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null, manager, null, List.of("-proc:none"), null, manager.getJavaFileObjects(file.path()));
            Trees trees = Trees.instance(task);
            List<Element> elements = new ArrayList<>();
            for (CompilationUnitTree unit : task.parse()) {
                new TreePathScanner<Void, String>() {
                    @Override
                    public Void scan(Tree tree, String owner) {
                        if (tree instanceof ClassTree
                                || tree instanceof VariableTree
                                || tree instanceof MethodInvocationTree) {
                            String comment = trees.getDocComment(new TreePath(getCurrentPath(), tree));
                            elements.add(new Element(file, owner, tree, Objects.toString(comment, "")));
                        }
                        return super.scan(
                                tree,
                                tree instanceof ClassTree type
                                        ? type.getSimpleName().toString()
                                        : owner);
                    }
                }.scan(new TreePath(unit), "");
            }
            return elements;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
