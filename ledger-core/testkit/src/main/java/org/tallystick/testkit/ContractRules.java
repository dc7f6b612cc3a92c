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
    /** The parts of a regular expression that depend on the Unicode version of the JDK. */
    private static final Pattern UNICODE_REGEX = Pattern.compile("\\\\[bBX]|\\(\\?[a-z]*[uU]|\\\\[pP](?!\\{"
            + "(Lower|Upper|ASCII|Alpha|Digit|Alnum|Punct|Graph|Print|Blank|Cntrl|XDigit|Space)})");

    /** The methods, as {@code owner.name}, that return a collection which cannot change. */
    private static final Pattern UNMODIFIABLE = Pattern.compile(
            "java/util/(List|Set|Map|Collections)\\.(of|copyOf|unmodifiable|empty|singleton).*|.*\\.toList");

    /** How {@link DeterministicApi} says that nothing need be replaced. */
    private static final String ALLOWED = "";

    private final Class<?> contract;
    private final Set<Class<?>> reached = new HashSet<>();
    private final Deque<Class<?>> unread = new ArrayDeque<>();
    private final Set<String> findings = new LinkedHashSet<>();

    // The place that is being read, for findings.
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

    /** Records a finding at the present place; {@code instead} is null if there is no advice. */
    private void report(String used, String instead) {
        String place = type.getName() + "." + member + "(" + source + (line == 0 ? "" : ":" + line) + ")";
        String advice = instead == null ? "not on the list of what is the same on every node" : "instead, " + instead;
        findings.add(place + ": " + used + "; " + advice);
    }

    private Class<?> load(Type used) {
        try {
            return Class.forName(used.getInternalName().replace('/', '.'), false, contract.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException("the classes that a contract uses must be on the class path", e);
        }
    }

    /** Checks the use of a method or field. */
    private void checkUse(String owner, String name, String descriptor) {
        Class<?> used = load(Type.getObjectType(owner));
        String instead = insteadOf(used, name, descriptor);
        // One hashCode may call another: that their values differ matters only where the outer one is used.
        boolean isWithinHashCode = name.equals("hashCode") && member.equals("hashCode");
        if (!ALLOWED.equals(instead) && !isWithinHashCode) {
            report(used.getTypeName() + "." + DeterministicApi.member(name, descriptor), instead);
        }
    }

    /** What to use instead of a member: {@link #ALLOWED}, an advice, or null if the allow list does not know it. */
    private String insteadOf(Class<?> used, String name, String descriptor) {
        boolean own = reach(used);
        String instead = DeterministicApi.insteadOf(used, name, descriptor);
        if (instead == null) {
            instead = own ? ALLOWED : DeterministicApi.insteadOf(used);
        }
        boolean isForeignFloatingPoint =
                !own && isFloating(descriptor); // the contract's own is reported where it is declared
        return ALLOWED.equals(instead) && isForeignFloatingPoint ? EXACT : instead;
    }

    /** Whether a descriptor has a double or a float, once the names of classes are removed from it. */
    private static boolean isFloating(String descriptor) {
        return descriptor.replaceAll("L[^;]*;", "").matches(".*[DF].*");
    }

    /** Whether a field keeps its value from one call to the next. */
    private boolean outlivesCall(Class<?> owner, boolean isStatic) {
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
                report("floating point", EXACT);
            }
            if ((access & Opcodes.ACC_SYNTHETIC) != 0 || !outlivesCall(type, Modifier.isStatic(access))) {
                return null;
            } else if (!Modifier.isFinal(access)) {
                report("a field that can change", STATE);
            } else if (descriptor.startsWith("[")) {
                report("an array, which can change", "List.of or Bytes");
            } else if (descriptor.startsWith("L") && isChangeable(load(Type.getType(descriptor)))) {
                report("an object with fields that can change", STATE);
            }
            return null;
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String descriptor, String generic, String[] thrown) {
            // A lambda is compiled to lambda$METHOD$NUMBER; findings name the method.
            member = name.startsWith("lambda$") ? name.split("\\$")[1] : name;
            line = 0;
            if (Modifier.isSynchronized(access)) {
                report("synchronized", ALONE);
            }
            if (isFloating(descriptor)) {
                report("floating point", EXACT);
            }
            return new Instructions();
        }
    }

    /** Reads the instructions of a method. */
    private final class Instructions extends MethodVisitor {
        private final Set<Label> errorHandlers = new HashSet<>();
        private final Map<Integer, String> originOfVariable = new HashMap<>();
        private String originOfValue = ""; // the method that returned the value on the stack, if known
        private int lineOfCaughtError; // 0 for none

        Instructions() {
            super(Opcodes.ASM9);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            checkUse(owner, name, descriptor);
            originOfValue = owner + "." + name;
            if (name.equals("addSuppressed") || owner.equals("java/lang/MatchException")) {
                lineOfCaughtError = 0; // the compiler wrote the handler, for try-with-resources or a record pattern
            }
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            checkUse(owner, name, descriptor);
            boolean isStatic = opcode == Opcodes.PUTSTATIC;
            boolean isWrite = isStatic || opcode == Opcodes.PUTFIELD;
            if (isWrite
                    && outlivesCall(load(Type.getObjectType(owner)), isStatic)
                    && storesMutableCollection(descriptor)) {
                report("a collection that can change in field " + name, "List.copyOf or Collections.unmodifiable…");
            }
            originOfValue = "";
        }

        private boolean storesMutableCollection(String descriptor) {
            if (!descriptor.startsWith("L")) {
                return false;
            }
            Class<?> held = load(Type.getType(descriptor));
            boolean isCollection = Collection.class.isAssignableFrom(held) || Map.class.isAssignableFrom(held);
            return isCollection && !UNMODIFIABLE.matcher(originOfValue).matches();
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            checkUse(bootstrap.getOwner(), bootstrap.getName(), bootstrap.getDesc());
            for (Object argument : arguments) {
                if (argument instanceof Handle handle) {
                    checkUse(handle.getOwner(), handle.getName(), handle.getDesc());
                }
            }
        }

        @Override
        public void visitLdcInsn(Object value) {
            if (value instanceof Float || value instanceof Double) {
                report("floating point", EXACT);
            } else if (value instanceof String text
                    && UNICODE_REGEX.matcher(text).find()) {
                report("Unicode or \\b in a regular expression", "[A-Za-z]; they change with Java's version");
            }
        }

        @Override
        public void visitInsn(int opcode) {
            boolean constant = opcode >= Opcodes.FCONST_0 && opcode <= Opcodes.DCONST_1;
            // Each operation has four opcodes in a row: for int, long, float and double.
            boolean arithmetic = opcode >= Opcodes.IADD && opcode <= Opcodes.DNEG && opcode % 4 > 1;
            boolean conversion = opcode >= Opcodes.I2F && opcode <= Opcodes.D2F && opcode != Opcodes.L2I;
            if (constant || arithmetic || conversion) {
                report("floating point", EXACT);
            } else if (opcode == Opcodes.MONITORENTER) {
                report("synchronized", ALONE);
            }
        }

        @Override
        public void visitVarInsn(int opcode, int variable) {
            if (opcode == Opcodes.ASTORE) {
                originOfVariable.put(variable, originOfValue);
            }
            originOfValue = originOfVariable.getOrDefault(variable, "");
        }

        @Override
        public void visitTryCatchBlock(Label start, Label end, Label handler, String type) {
            if (type != null
                    && type.matches("java/lang/(Throwable|(StackOverflow|OutOfMemory|VirtualMachine)?Error)")) {
                errorHandlers.add(handler);
            }
        }

        @Override
        public void visitLineNumber(int number, Label start) {
            line = number;
            if (errorHandlers.contains(start)) {
                lineOfCaughtError = number;
            }
        }

        @Override
        public void visitEnd() {
            if (lineOfCaughtError > 0) {
                line = lineOfCaughtError;
                report("an Error caught", "catch exceptions; memory and stack end elsewhere on each node");
            }
        }
    }
}
