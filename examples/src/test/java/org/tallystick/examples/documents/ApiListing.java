package org.tallystick.examples.documents;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExportsTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.ModuleTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Lists the public API of a module: the public and protected declarations in the packages that it exports to everybody.
 *
 * <p>The listing is made by parsing sources, so it does not wait for other modules to be built. Types and members are sorted, and
 * moving one within its file changes nothing. Record components and enum constants keep their order, which is part of the API.
 */
final class ApiListing {
    private static final String EXPERIMENTAL = "Experimental";
    private static final Set<String> LISTED_ANNOTATIONS = Set.of(EXPERIMENTAL, "Deprecated");
    private static final Set<Modifier> LISTED_MODIFIERS = EnumSet.of(
            Modifier.PROTECTED,
            Modifier.ABSTRACT,
            Modifier.DEFAULT,
            Modifier.STATIC,
            Modifier.SEALED,
            Modifier.NON_SEALED,
            Modifier.FINAL);

    private final StringBuilder text = new StringBuilder();

    private ApiListing() {}

    /** Returns the listing of the module whose {@code module-info.java} is in a directory. Its first line gives the stability. */
    static String of(Path sources) throws IOException {
        ApiListing listing = new ApiListing();
        ModuleTree module = descriptor(sources);
        listing.line(0, "module " + module.getName() + ": " + (isExperimental(module) ? "experimental" : "stable"));
        for (String name : exportedPackages(module)) {
            listing.addPackage(name, sources.resolve(name.replace('.', '/')));
        }
        return listing.text.toString();
    }

    /** Parses the {@code module-info.java} in a directory. */
    static ModuleTree descriptor(Path sources) throws IOException {
        return parse(List.of(sources.resolve("module-info.java"))).get(0).getModule();
    }

    /** Returns the packages that a module exports to everybody, sorted. */
    static List<String> exportedPackages(ModuleTree module) {
        return module.getDirectives().stream()
                .filter(ExportsTree.class::isInstance)
                .map(ExportsTree.class::cast)
                .filter(export -> export.getModuleNames() == null)
                .map(export -> export.getPackageName().toString())
                .sorted()
                .toList();
    }

    static boolean isExperimental(ModuleTree module) {
        return marks(module.getAnnotations().stream()).contains(EXPERIMENTAL);
    }

    private void addPackage(String name, Path directory) throws IOException {
        List<CompilationUnitTree> units;
        try (Stream<Path> files = Files.list(directory)) {
            units = parse(
                    files.filter(file -> file.toString().endsWith(".java")).toList());
        }
        line(0, "");
        line(0, marks(units.stream().flatMap(unit -> unit.getPackageAnnotations().stream())) + "package " + name);
        for (ClassTree type : visibleTypes(units.stream().flatMap(unit -> unit.getTypeDecls().stream()), false)) {
            line(0, "");
            addType(type, 0);
        }
    }

    private void addType(ClassTree type, int depth) {
        line(depth, header(type));
        boolean isInterface = type.getKind() == Tree.Kind.INTERFACE || type.getKind() == Tree.Kind.ANNOTATION_TYPE;
        List<Member> members = new ArrayList<>();
        for (Tree member : type.getMembers()) {
            if (member instanceof VariableTree field && isEnumConstant(type, field)) {
                line(depth + 1, field.getName().toString());
            } else if (member instanceof VariableTree field && isVisible(field.getModifiers(), isInterface)) {
                members.add(describe(field));
            } else if (member instanceof MethodTree method
                    && isVisible(method.getModifiers(), isInterface)
                    && !isImplied(type, method)) {
                members.add(describe(type, method));
            }
        }
        members.stream()
                .sorted(Comparator.comparing(Member::sortKey).thenComparing(Member::declaration))
                .forEach(member -> line(depth + 1, member.declaration()));
        visibleTypes(type.getMembers().stream(), isInterface).forEach(nested -> addType(nested, depth + 1));
    }

    private static String header(ClassTree type) {
        String kind = type.getKind() == Tree.Kind.ANNOTATION_TYPE
                ? "@interface"
                : type.getKind().name().toLowerCase(Locale.ROOT);
        String components = type.getKind() == Tree.Kind.RECORD ? parameters(components(type)) : "";
        return modifiers(type.getModifiers()) + kind + " " + type.getSimpleName()
                + join("<", type.getTypeParameters(), ">")
                + components
                + (type.getExtendsClause() == null ? "" : " extends " + type.getExtendsClause())
                + join(
                        type.getKind() == Tree.Kind.INTERFACE ? " extends " : " implements ",
                        type.getImplementsClause(),
                        "")
                + join(" permits ", type.getPermitsClause(), "");
    }

    private static Member describe(VariableTree field) {
        String value = field.getInitializer() instanceof LiteralTree literal ? " = " + literal.getValue() : "";
        return new Member(
                "0" + field.getName(),
                modifiers(field.getModifiers()) + field.getType() + " " + field.getName()
                        + value.lines().collect(Collectors.joining("\\n")));
    }

    private static Member describe(ClassTree type, MethodTree method) {
        boolean isConstructor = method.getReturnType() == null;
        String name = isConstructor ? type.getSimpleName().toString() : method.getReturnType() + " " + method.getName();
        return new Member(
                isConstructor ? "1" : "2" + method.getName(),
                modifiers(method.getModifiers())
                        + join("<", method.getTypeParameters(), "> ")
                        + name
                        + parameters(method.getParameters())
                        + join(" throws ", method.getThrows(), ""));
    }

    /** Whether callers have a method whether or not it is declared: those of {@code Object}, and a record's own constructor. */
    private static boolean isImplied(ClassTree type, MethodTree method) {
        String signature = method.getName() + "/" + method.getParameters().size();
        return Set.of("equals/1", "hashCode/0", "toString/0").contains(signature)
                || (type.getKind() == Tree.Kind.RECORD
                        && method.getReturnType() == null
                        && parameters(method.getParameters()).equals(parameters(components(type))));
    }

    /** The parser turns a record's components into its only instance fields. */
    private static List<VariableTree> components(ClassTree record) {
        return record.getMembers().stream()
                .filter(VariableTree.class::isInstance)
                .map(VariableTree.class::cast)
                .filter(field -> !field.getModifiers().getFlags().contains(Modifier.STATIC))
                .toList();
    }

    private static boolean isEnumConstant(ClassTree type, VariableTree field) {
        return type.getKind() == Tree.Kind.ENUM
                && field.getInitializer() instanceof NewClassTree creation
                && type.getSimpleName().contentEquals(creation.getIdentifier().toString());
    }

    private static List<ClassTree> visibleTypes(Stream<? extends Tree> declarations, boolean inInterface) {
        return declarations
                .filter(ClassTree.class::isInstance)
                .map(ClassTree.class::cast)
                .filter(type -> isVisible(type.getModifiers(), inInterface))
                .sorted(Comparator.comparing(type -> type.getSimpleName().toString()))
                .toList();
    }

    private static boolean isVisible(ModifiersTree modifiers, boolean inInterface) {
        Set<Modifier> flags = modifiers.getFlags();
        return inInterface
                ? !flags.contains(Modifier.PRIVATE)
                : flags.contains(Modifier.PUBLIC) || flags.contains(Modifier.PROTECTED);
    }

    private static String modifiers(ModifiersTree modifiers) {
        return marks(modifiers.getAnnotations().stream())
                + modifiers.getFlags().stream()
                        .filter(LISTED_MODIFIERS::contains)
                        .map(modifier -> modifier + " ")
                        .collect(Collectors.joining());
    }

    private static String marks(Stream<? extends AnnotationTree> annotations) {
        return annotations
                .map(annotation -> annotation.getAnnotationType().toString())
                .filter(LISTED_ANNOTATIONS::contains)
                .map(name -> "@" + name + " ")
                .collect(Collectors.joining());
    }

    private static String parameters(List<? extends VariableTree> parameters) {
        return parameters.stream()
                .map(parameter -> typeOf(parameter) + " " + parameter.getName())
                .collect(Collectors.joining(", ", "(", ")"));
    }

    /** The tree of a variable arity parameter is that of an array; only its text tells them apart. */
    private static String typeOf(VariableTree parameter) {
        String type = parameter.getType().toString();
        return parameter.toString().endsWith("... " + parameter.getName()) ? type.replaceFirst("\\[]$", "...") : type;
    }

    private static String join(String prefix, List<? extends Tree> trees, String suffix) {
        return trees.isEmpty()
                ? ""
                : trees.stream().map(Tree::toString).collect(Collectors.joining(", ", prefix, suffix));
    }

    private void line(int depth, String line) {
        text.append("  ".repeat(depth)).append(line).append('\n');
    }

    private static List<CompilationUnitTree> parse(List<Path> files) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null, manager, null, List.of("-proc:none"), null, manager.getJavaFileObjectsFromPaths(files));
            List<CompilationUnitTree> units = new ArrayList<>();
            task.parse().forEach(units::add);
            return units;
        }
    }

    /** A field, constructor or method; these sort in that order, then by name. */
    private record Member(String sortKey, String declaration) {}
}
