package org.tallystick.internal.code;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;

/**
 * Computes the transitive closure of a contract's class files: its class, its superclasses, their record groups, the classes
 * nested in those, and their dependencies. The result depends only on the class files, not on their location. Those of
 * a later Java release are {@linkplain ClassDowngrader downgraded}.
 *
 * <p>A class that only encloses a needed one, as another contract encloses its query, is replaced by an empty stub. The JVM
 * needs it to tell the simple name of a nested class, and to let nestmates use each other's private members.
 */
final class ClassClosure {
    private final String mainClass;
    private final ClassSource source;
    private final Predicate<String> isExcluded;
    private final SortedMap<String, Bytes> classFiles = new TreeMap<>();
    private final SortedMap<String, ClassReferences> references = new TreeMap<>();
    private long bytes;

    private ClassClosure(String mainClass, ClassSource source, Predicate<String> isExcluded) {
        this.mainClass = mainClass;
        this.source = source;
        this.isExcluded = isExcluded;
    }

    /** Returns the class files by binary name, or throws {@link InvalidCodeException}. */
    static SortedMap<String, Bytes> of(String mainClass, ClassSource source) {
        return of(mainClass, source, name -> false);
    }

    /** Like {@link #of(String, ClassSource)}, but omits some classes, and those that only they need. */
    static SortedMap<String, Bytes> of(String mainClass, ClassSource source, Predicate<String> isExcluded) {
        if (ClassNames.isProvided(mainClass)) {
            throw new InvalidCodeException(
                    mainClass, "its package belongs to the JDK or to Tallystick; move it to a package of your own");
        }
        ClassClosure closure = new ClassClosure(mainClass, source, isExcluded);
        closure.addContractType(mainClass, mainClass, new HashSet<>());
        return closure.complete();
    }

    /** Returns the class files that a contract gains by using a class. */
    static SortedMap<String, Bytes> ofDependency(String name, ClassSource source) {
        ClassClosure closure = new ClassClosure(name, source, other -> false);
        closure.add(name, name);
        return closure.complete();
    }

    private SortedMap<String, Bytes> complete() {
        addUsedClasses();
        addStubs();
        return classFiles;
    }

    private boolean isOmitted(String name) {
        return ClassNames.isProvided(name) || isExcluded.test(name);
    }

    private void addUsedClasses() {
        Deque<String> unread = new ArrayDeque<>(classFiles.keySet());
        while (!unread.isEmpty()) {
            String referrer = unread.remove();
            for (String name : references.get(referrer).used()) {
                if (add(name, referrer)) {
                    unread.add(name);
                }
            }
        }
    }

    /** Events and reasons are found by reflection, so a contract's nested classes are needed even if unreferenced. */
    private void addContractType(String name, String referrer, Set<String> seen) {
        if (isOmitted(name) || !seen.add(name)) {
            return;
        }
        add(name, referrer);
        ClassReferences type = references.get(name);
        type.members().forEach(member -> add(member, name));
        type.parents().forEach(parent -> addContractType(parent, name, seen));
        type.recordGroups().forEach(group -> addContractType(group, name, seen));
    }

    private boolean add(String name, String referrer) {
        if (isOmitted(name) || classFiles.containsKey(name)) {
            return false;
        }
        Bytes classFile = read(name, referrer);
        classFiles.put(name, classFile);
        bytes += classFile.size();
        if (bytes > ContractCode.MAX_BYTES) {
            throw limitExceeded(ContractCode.MAX_BYTES + " bytes", name, referrer);
        }
        return true;
    }

    private Bytes read(String name, String referrer) {
        if (references.size() == ContractCode.MAX_CLASSES) {
            throw limitExceeded(ContractCode.MAX_CLASSES + " classes", name, referrer);
        }
        Bytes classFile = source.find(name)
                .map(found -> ClassDowngrader.toJava17(name, found))
                .orElseThrow(() -> new InvalidCodeException(
                        mainClass,
                        "the class file of " + name + (name.equals(referrer) ? "" : ", which " + referrer + " needs,")
                                + " is not found"));
        references.put(name, ClassReferences.of(name, classFile));
        return classFile;
    }

    private InvalidCodeException limitExceeded(String limit, String name, String referrer) {
        return new InvalidCodeException(
                mainClass,
                "including its dependencies it has more than " + limit + "; the last was " + name + ", which "
                        + referrer + " needs. A contract cannot use the application's classes or large libraries");
    }

    private void addStubs() {
        Deque<String> unread = new ArrayDeque<>(classFiles.keySet());
        while (!unread.isEmpty()) {
            String nested = unread.remove();
            for (String name : references.get(nested).enclosing()) {
                if (!references.containsKey(name) && !ClassNames.isProvided(name)) {
                    read(name, nested);
                    unread.add(name);
                }
            }
        }
        for (String name : List.copyOf(references.keySet())) {
            classFiles.computeIfAbsent(name, this::stub);
        }
    }

    /** The stub references only classes in the closure, so other edits to the enclosing class do not create a new version. */
    private Bytes stub(String name) {
        String self = ClassNames.internal(name);
        ClassWriter out = new ClassWriter(0);
        out.visit(
                Opcodes.V17,
                Opcodes.ACC_PUBLIC | Opcodes.ACC_FINAL | Opcodes.ACC_SUPER,
                self,
                null,
                "java/lang/Object",
                null);
        references.get(name).nestHost().ifPresent(out::visitNestHost);
        references.forEach((other, nested) -> {
            if (nested.nestHost().filter(self::equals).isPresent()) {
                out.visitNestMember(ClassNames.internal(other));
            }
            if (other.equals(name) || nested.enclosing().contains(name)) {
                nested.nesting()
                        .ifPresent(entry ->
                                out.visitInnerClass(entry.name(), entry.outer(), entry.simpleName(), entry.access()));
            }
        });
        out.visitEnd();
        return Bytes.wrap(out.toByteArray());
    }
}
