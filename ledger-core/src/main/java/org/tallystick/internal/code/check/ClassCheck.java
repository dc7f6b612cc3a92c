package org.tallystick.internal.code.check;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.tallystick.contract.RecordContract;
import org.tallystick.internal.code.check.AllowList.Trait;
import org.tallystick.internal.code.check.MemberResolver.Target;

/** Checks one class: first its instructions, then its declarations, whose line numbers come from the instructions. */
final class ClassCheck extends ClassVisitor {
    /** Field types that are always mutable. {@link ImmutabilityCheck} finds other mutable state, but only after the vote. */
    private static final Set<String> MUTABLE = Set.of(
            "Ljava/lang/StringBuilder;",
            "Ljava/util/ArrayList;",
            "Ljava/util/ArrayDeque;",
            "Ljava/util/EnumMap;",
            "Ljava/util/EnumSet;",
            "Ljava/util/HashMap;",
            "Ljava/util/HashSet;",
            "Ljava/util/LinkedHashMap;",
            "Ljava/util/LinkedHashSet;",
            "Ljava/util/LinkedList;",
            "Ljava/util/PriorityQueue;",
            "Ljava/util/TreeMap;",
            "Ljava/util/TreeSet;");

    /** Methods inherited from non-contract classes, which a contract-defined interface could make callable. */
    private static final Set<String> INHERITED = Stream.concat(
                    Stream.of(
                            "getClass ()Ljava/lang/Class;",
                            "wait ()V",
                            "wait (J)V",
                            "wait (JI)V",
                            "notify ()V",
                            "notifyAll ()V",
                            "getDeclaringClass ()Ljava/lang/Class;",
                            "describeConstable ()Ljava/util/Optional;"),
                    Arrays.stream(RecordContract.class.getMethods())
                            .filter(method -> method.getDeclaringClass() != Object.class)
                            .map(method -> AllowList.key(method.getName(), Type.getMethodDescriptor(method))))
            .collect(Collectors.toUnmodifiableSet());

    private final CheckSite site;
    private final OwnClass type;
    private final BoundedReader reader;
    private final boolean isContract;
    private final Map<String, Integer> lines = new HashMap<>();

    private ClassCheck(CheckSite site, BoundedReader reader, boolean isContract) {
        super(Opcodes.ASM9);
        this.site = site;
        this.type = site.type();
        this.reader = reader;
        this.isContract = isContract;
    }

    /**
     * Checks a class; throws a {@link RuntimeException} if its file is malformed.
     *
     * @param isContract whether it is the main class or one of its superclasses
     */
    static void run(CheckSite site, BoundedReader reader, boolean isContract) {
        reader.accept(new ClassCheck(site, reader, isContract), ClassReader.EXPAND_FRAMES);
    }

    /** Rejects an external supertype unless contracts may extend or implement it. */
    static void requireSupertype(CheckSite site, String supertype) {
        if (!site.members().has(supertype, Trait.SUPERTYPE)) {
            boolean isException = site.members().has(supertype, Trait.CATCHABLE);
            site.reject(
                    "a subtype of " + Problems.simpleName(supertype),
                    isException
                            ? "throw new ContractRevert(reason), with a record that implements Reason"
                            : Advice.exactly(supertype + "/<subtype>")
                                    .orElse(
                                            "use a record or a plain class that holds one; Java would call a subtype in its own way"));
        }
    }

    @Override
    public void visitSource(String file, String debug) {
        if (file != null) {
            site.inFile(file);
        }
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String generic, String[] thrown) {
        OperandStack stack = new OperandStack(type.name(), access, descriptor, reader::spend);
        return new MethodCheck(site, AllowList.key(name, descriptor), stack, lines);
    }

    @Override
    public void visitEnd() {
        int firstLine = lines.values().stream().min(Integer::compare).orElse(0);
        site.atLine(firstLine);
        checkSupertypes();
        type.members().forEach((member, access) -> {
            site.atLine(lines.getOrDefault(member, firstLine));
            List<String> parts = AllowList.words(member);
            if (parts.size() != 2) {
                site.rejectBytecode("a name with a space");
            } else if (parts.get(1).startsWith("(")) {
                checkMethod(access, parts.get(0), parts.get(1));
            } else {
                checkField(access, parts.get(0), parts.get(1));
            }
        });
    }

    private void checkSupertypes() {
        for (String supertype : type.supertypes()) {
            if (!site.members().isKnown(supertype)) {
                site.requireKnown(supertype);
            } else if (site.members().own(supertype).isEmpty()) {
                requireSupertype(site, supertype);
            }
        }
        if (site.members().ancestors(type.name()).size() > MemberResolver.MAX_ANCESTORS) {
            site.reject(
                    "more than " + MemberResolver.MAX_ANCESTORS + " supertypes", "use fewer classes and interfaces");
        }
    }

    private void checkMethod(int access, String name, String descriptor) {
        String method = AllowList.key(name, descriptor);
        site.requireKnown(Type.getMethodType(descriptor));
        if ((access & Opcodes.ACC_NATIVE) != 0) {
            site.reject("the native method " + name, "write it in Java");
        }
        if ((access & Opcodes.ACC_SYNCHRONIZED) != 0) {
            site.reject("synchronized", MethodCheck.THREAD_ADVICE);
        }
        if (method.equals("finalize ()V")) {
            site.reject("finalize", "remove it; the garbage collector would run it outside any call");
        }
        if (type.is(Opcodes.ACC_INTERFACE)
                && INHERITED.contains(method)
                && (name.equals("getClass") // which is allowed only through its substitute
                        || site.members().resolve(Type.getInternalName(RecordContract.class), method)
                                instanceof Target.Forbidden)) {
            site.reject(
                    "the method " + name + " of " + Problems.simpleName(type.name()),
                    "give it another name; it could stand for an inherited method that contracts may not call");
        }
    }

    private void checkField(int access, String name, String descriptor) {
        site.requireKnown(Type.getType(descriptor));
        boolean outlivesCall = isContract
                || (access & Opcodes.ACC_STATIC) != 0
                || site.members().isEnum(type.name());
        if (!outlivesCall || OwnClass.isCompilerArray(access, descriptor)) {
            return;
        }
        if ((access & Opcodes.ACC_FINAL) == 0) {
            site.reject("the field " + name + " can change between calls", "make it final, and " + Advice.STATE);
        } else if (descriptor.startsWith("[") || MUTABLE.contains(descriptor)) {
            site.reject("what the field " + name + " holds can change between calls", Advice.CONSTANTS);
        }
    }
}
