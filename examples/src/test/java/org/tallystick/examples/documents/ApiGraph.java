package org.tallystick.examples.documents;

import com.sun.source.tree.ModuleTree;
import com.sun.source.tree.RequiresTree;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.Parameterizable;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.WildcardType;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * The public types of some modules, nested ones included, and the types that their signatures mention.
 *
 * <p>Like {@link ApiListing} it reads only sources. The compiler resolves the declarations without any library, and no method body.
 */
final class ApiGraph {
    private final Map<String, ModuleTree> modules = new HashMap<>();
    private final Map<TypeElement, ModuleTree> types = new LinkedHashMap<>();
    private final Elements elements;

    /** Reads the modules whose {@code module-info.java} is in one of the directories. */
    ApiGraph(List<Path> sourceDirectories) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path sources : sourceDirectories) {
            try (Stream<Path> all = Files.walk(sources)) {
                all.filter(file -> file.toString().endsWith(".java") && !file.endsWith("module-info.java"))
                        .forEach(files::add);
            }
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        // Left open, since the compiler loads the JDK's types lazily.
        StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8);
        manager.setLocationFromPaths(StandardLocation.CLASS_PATH, List.of());
        JavacTask task = (JavacTask) compiler.getTask(
                null, manager, missing -> {}, List.of("-proc:none"), null, manager.getJavaFileObjectsFromPaths(files));
        elements = task.getElements();
        for (Path sources : sourceDirectories) {
            ModuleTree module = ApiListing.descriptor(sources);
            modules.put(module.getName().toString(), module);
            ApiListing.exportedPackages(module).forEach(name -> addTypesIn(elements.getPackageElement(name), module));
        }
    }

    private void addTypesIn(Element scope, ModuleTree module) {
        for (TypeElement type : ElementFilter.typesIn(scope.getEnclosedElements())) {
            if (isVisible(type)) {
                types.put(type, module);
                addTypesIn(type, module);
            }
        }
    }

    Set<TypeElement> types() {
        return types.keySet();
    }

    /** Returns the types of a module and of all that it requires at run time. */
    List<TypeElement> typesWithDependencies(String module) {
        Set<ModuleTree> required = closure(
                List.of(modules.get(module)),
                descriptor -> directives(descriptor, RequiresTree.class)
                        .filter(requires -> !requires.isStatic())
                        .flatMap(requires -> Stream.ofNullable(
                                modules.get(requires.getModuleName().toString()))));
        return types().stream()
                .filter(type -> required.contains(types.get(type)))
                .toList();
    }

    /** Whether a type is public, and neither it nor anything around it is experimental. */
    boolean isStable(TypeElement type) {
        return types.containsKey(type) && !ApiListing.isExperimental(types.get(type)) && !isExperimental(type);
    }

    /** Returns a type, and its visible fields, constructors and methods that are not experimental. */
    static Stream<Element> stableDeclarations(TypeElement type) {
        return Stream.concat(
                Stream.of(type),
                type.getEnclosedElements().stream()
                        .filter(member -> member instanceof ExecutableElement
                                || member.getKind().isField())
                        .filter(member -> isVisible(member) && !isExperimental(member)));
    }

    /** Returns the types in the signature of a member, or in the header of a type. */
    static Stream<TypeElement> mentionedBy(Element declaration) {
        List<TypeMirror> mentioned = new ArrayList<>();
        if (declaration instanceof Parameterizable generic) {
            generic.getTypeParameters().forEach(parameter -> mentioned.addAll(parameter.getBounds()));
        }
        if (declaration instanceof TypeElement type) {
            mentioned.add(type.getSuperclass());
            mentioned.addAll(type.getInterfaces());
        } else if (declaration instanceof ExecutableElement method) {
            mentioned.add(method.getReturnType());
            method.getParameters().forEach(parameter -> mentioned.add(parameter.asType()));
            mentioned.addAll(method.getThrownTypes());
        } else {
            mentioned.add(declaration.asType());
        }
        return mentioned.stream().flatMap(ApiGraph::namedBy).distinct();
    }

    private static Stream<TypeElement> namedBy(TypeMirror type) {
        if (type instanceof ArrayType array) {
            return namedBy(array.getComponentType());
        }
        if (type instanceof WildcardType wildcard) {
            return Stream.concat(
                            Stream.ofNullable(wildcard.getExtendsBound()), Stream.ofNullable(wildcard.getSuperBound()))
                    .flatMap(ApiGraph::namedBy);
        }
        if (type instanceof DeclaredType declared && type.getKind() == TypeKind.DECLARED) {
            return Stream.concat(
                    Stream.of((TypeElement) declared.asElement()),
                    declared.getTypeArguments().stream().flatMap(ApiGraph::namedBy));
        }
        return Stream.empty();
    }

    private static boolean isVisible(Element element) {
        return element.getModifiers().contains(Modifier.PUBLIC)
                || element.getModifiers().contains(Modifier.PROTECTED);
    }

    private static boolean isExperimental(Element element) {
        return element != null
                && (element.getAnnotationMirrors().stream()
                                .anyMatch(mark ->
                                        mark.getAnnotationType().toString().endsWith("Experimental"))
                        || isExperimental(element.getEnclosingElement()));
    }

    private static <T> Stream<T> directives(ModuleTree module, Class<T> kind) {
        return module.getDirectives().stream().filter(kind::isInstance).map(kind::cast);
    }

    private static <T> Set<T> closure(Collection<T> roots, Function<T, Stream<T>> successors) {
        Set<T> reached = new HashSet<>(roots);
        Deque<T> pending = new ArrayDeque<>(reached);
        while (!pending.isEmpty()) {
            successors.apply(pending.remove()).filter(reached::add).forEach(pending::add);
        }
        return reached;
    }
}
