package org.tallystick.testkit;

import static org.tallystick.testkit.DeterministicApi.ALONE;
import static org.tallystick.testkit.DeterministicApi.EXACT;
import static org.tallystick.testkit.DeterministicApi.STATE;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.security.CodeSource;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.tallystick.contract.Contract;

/**
 * Checks that a contract uses only what gives the same result on every node.
 *
 * <p>Reads the byte code of its class, and of all classes that this reaches in its package or jar, with all their methods,
 * and compares what they use with an allow list. It does not see the class of a value behind an interface or in a text;
 * {@link ContractBench}, which executes calls, finds some of that. For any thread.
 */
public final class ContractRules {
    private static final Pattern UNICODE_REGEX = Pattern.compile("\\\\[bBX]|\\(\\?[a-z]*[uU]|\\\\[pP](?!\\{"
            + "(Lower|Upper|ASCII|Alpha|Digit|Alnum|Punct|Graph|Print|Blank|Cntrl|XDigit|Space)})");
    private static final Pattern UNMODIFIABLE = Pattern.compile(
            "java/util/(List|Set|Map|Collections)\\.(of|copyOf|unmodifiable|empty|singleton).*|.*\\.toList");

    private final Class<?> contract;
    private final Set<Class<?>> reached = new HashSet<>();
    private final Deque<Class<?>> unread = new ArrayDeque<>();
    private final Set<String> findings = new LinkedHashSet<>();
    private Class<?> type;
    private String source;
    private String member;
    private int line;

    private ContractRules(Class<?> contract) {
        this.contract = contract;
    }

    /** Checks the class of a contract, as {@link #check(Class)} does. */
    public static void check(Contract<?> contract) {
        check(contract.getClass());
    }

    /**
     * Checks a class and those that it reaches.
     *
     * @throws AssertionError when they use anything else; lists each place, what is used, and what to use instead
     */
    public static void check(Class<?> contract) {
        ContractRules rules = new ContractRules(contract);
        rules.reach(contract);
        while (!rules.unread.isEmpty()) {
            rules.read(rules.unread.remove());
        }
        if (!rules.findings.isEmpty()) {
            throw new AssertionError("nodes may compute different results:\n" + String.join("\n", rules.findings));
        }
    }

    /** Whether a class belongs to the contract; if so, it will be read. */
    private boolean reach(Class<?> used) {
        CodeSource jar = contract.getProtectionDomain().getCodeSource();
        boolean samePackage = used.getPackageName().equals(contract.getPackageName());
        boolean sameJar = jar != null && jar.equals(used.getProtectionDomain().getCodeSource());
        boolean own = !used.isArray() && (samePackage || (sameJar && DeterministicApi.insteadOf(used) == null));
        if (own && reached.add(used)) {
            unread.add(used);
        }
        return own;
    }

    private void read(Class<?> next) {
        type = next;
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .forEach(this::reach);
        try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            new ClassReader(in).accept(new Members(), ClassReader.SKIP_FRAMES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void find(String used, String instead) {
        findings.add(type.getName() + "." + member + "(" + source + (line == 0 ? "" : ":" + line) + "): " + used + "; "
                + (instead == null ? "not on the list of what is the same on every node" : "instead, " + instead));
    }

    private Class<?> load(Type used) {
        try {
            return Class.forName(used.getInternalName().replace('/', '.'), false, contract.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException("the classes that a contract uses must be on the class path", e);
        }
    }

    private void use(String owner, String name, String descriptor) {
        Class<?> used = load(Type.getObjectType(owner));
        boolean own = reach(used);
        String instead = DeterministicApi.insteadOf(used, name, descriptor);
        if (instead == null) {
            instead = own ? "" : DeterministicApi.insteadOf(used);
        }
        if ("".equals(instead) && !own && isFloating(descriptor)) {
            instead = EXACT;
        }
        // that a hash code differs matters only where it is used
        if (!"".equals(instead) && !(name.equals("hashCode") && member.equals(name))) {
            find(used.getTypeName() + "." + DeterministicApi.member(name, descriptor), instead);
        }
    }

    private static boolean isFloating(String descriptor) {
        return descriptor.replaceAll("L[^;]*;", "").matches(".*[DF].*");
    }

    /** Whether a field keeps its value from one call to the next. */
    private boolean lasts(Class<?> owner, boolean isStatic) {
        return isStatic || owner.isAssignableFrom(contract);
    }

    private boolean isChangeable(Class<?> held) {
        return reach(held)
                && Arrays.stream(held.getDeclaredFields())
                        .anyMatch(field -> (field.getModifiers() & (Modifier.FINAL | Modifier.STATIC)) == 0);
    }

    /** Reads the fields and methods of a class. */
    private final class Members extends ClassVisitor {
        Members() {
            super(Opcodes.ASM9);
        }

        @Override
        public void visitSource(String file, String debug) {
            source = file;
        }

        @Override
        public FieldVisitor visitField(int access, String name, String descriptor, String generic, Object value) {
            member = name;
            line = 0;
            if (isFloating(descriptor)) {
                find("floating point", EXACT);
            }
            if ((access & Opcodes.ACC_SYNTHETIC) != 0 || !lasts(type, Modifier.isStatic(access))) {
                return null;
            } else if (!Modifier.isFinal(access)) {
                find("a field that can change", STATE);
            } else if (descriptor.startsWith("[")) {
                find("an array, which can change", "List.of or Bytes");
            } else if (descriptor.startsWith("L") && isChangeable(load(Type.getType(descriptor)))) {
                find("an object with fields that can change", STATE);
            }
            return null;
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String descriptor, String generic, String[] thrown) {
            member = name.startsWith("lambda$") ? name.split("\\$")[1] : name;
            line = 0;
            if (Modifier.isSynchronized(access)) {
                find("synchronized", ALONE);
            }
            if (isFloating(descriptor)) {
                find("floating point", EXACT);
            }
            return new Instructions();
        }
    }

    /** Reads the instructions of a method. */
    private final class Instructions extends MethodVisitor {
        private final Set<Label> handlers = new HashSet<>();
        private final Map<Integer, String> variables = new HashMap<>();
        private String called = ""; // what gave the value on the stack
        private int caught;

        Instructions() {
            super(Opcodes.ASM9);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            use(owner, name, descriptor);
            called = owner + "." + name;
            if (name.equals("addSuppressed") || owner.equals("java/lang/MatchException")) {
                caught = 0; // by the compiler, for try with resources or a record pattern
            }
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            use(owner, name, descriptor);
            boolean isStatic = opcode == Opcodes.PUTSTATIC;
            if ((isStatic || opcode == Opcodes.PUTFIELD)
                    && lasts(load(Type.getObjectType(owner)), isStatic)
                    && descriptor.startsWith("L")) {
                Class<?> held = load(Type.getType(descriptor));
                if ((Collection.class.isAssignableFrom(held) || Map.class.isAssignableFrom(held))
                        && !UNMODIFIABLE.matcher(called).matches()) {
                    find("a collection that can change in field " + name, "List.copyOf or Collections.unmodifiable…");
                }
            }
            called = "";
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            use(bootstrap.getOwner(), bootstrap.getName(), bootstrap.getDesc());
            for (Object each : arguments) {
                if (each instanceof Handle handle) {
                    use(handle.getOwner(), handle.getName(), handle.getDesc());
                }
            }
        }

        @Override
        public void visitLdcInsn(Object value) {
            if (value instanceof Float || value instanceof Double) {
                find("floating point", EXACT);
            } else if (value instanceof String text
                    && UNICODE_REGEX.matcher(text).find()) {
                find("Unicode or \\b in a regular expression", "[A-Za-z]; they change with Java's version");
            }
        }

        @Override
        public void visitInsn(int opcode) {
            boolean constant = opcode >= Opcodes.FCONST_0 && opcode <= Opcodes.DCONST_1;
            // Each operation has four opcodes in a row: for int, long, float and double.
            boolean arithmetic = opcode >= Opcodes.IADD && opcode <= Opcodes.DNEG && opcode % 4 > 1;
            boolean conversion = opcode >= Opcodes.I2F && opcode <= Opcodes.D2F && opcode != Opcodes.L2I;
            if (constant || arithmetic || conversion) {
                find("floating point", EXACT);
            } else if (opcode == Opcodes.MONITORENTER) {
                find("synchronized", ALONE);
            }
        }

        @Override
        public void visitVarInsn(int opcode, int variable) {
            if (opcode == Opcodes.ASTORE) {
                variables.put(variable, called);
            }
            called = variables.getOrDefault(variable, "");
        }

        @Override
        public void visitTryCatchBlock(Label start, Label end, Label handler, String type) {
            if (type != null
                    && type.matches("java/lang/(Throwable|(StackOverflow|OutOfMemory|VirtualMachine)?Error)")) {
                handlers.add(handler);
            }
        }

        @Override
        public void visitLineNumber(int number, Label start) {
            line = number;
            caught = handlers.contains(start) ? number : caught;
        }

        @Override
        public void visitEnd() {
            if (caught > 0) {
                line = caught;
                find("an Error caught", "catch exceptions; memory and stack end elsewhere on each node");
            }
        }
    }
}
