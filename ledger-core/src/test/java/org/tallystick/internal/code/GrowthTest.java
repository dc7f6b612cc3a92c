package org.tallystick.internal.code;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.internal.code.check.Growth;
import org.tallystick.internal.code.check.ListedMember;
import org.tallystick.internal.limiter.ExecutionLimitError;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.internal.limiter.ExecutionLimits;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.ContractId;

/** Calls each allowed member that can create text or bytes or change a buffer, and compares its price with what it has made. */
@Tag("slow")
class GrowthTest {
    private static final String CLASS = "sample/Calls";
    private static final String APPEND_LONG = "java/lang/StringBuilder.append(J)Ljava/lang/StringBuilder;";

    private static final List<Class<?>> CONTENTS =
            List.of(CharSequence.class, String[].class, char[].class, byte[].class, Bytes.class);
    private static final List<Class<?>> BUFFERS =
            List.of(StringBuilder.class, CanonicalWriter.class, Collection.class, Map.class, Collections.class);

    /** Types of which only a contract or a ledger has instances. */
    private static final Set<String> WITHOUT_SAMPLES =
            Set.of("Group", "Group$Scalar", "KeyValue", "LogEntry", "Logger", "StateMap", "StateValue", "Throwable");

    private static final List<ListedMember> CANDIDATES =
            ListedMember.all().stream().filter(GrowthTest::mayGrow).toList();

    /** The members that have paid for less than they took, and those that no sample fits. */
    private record Findings(Set<String> underpriced, List<ListedMember> uncalled) {}

    @Test
    void everyMemberPaysForWhatItCreatesOrAdds() throws Exception {
        Findings findings = check(/* chargesGrowth= */ true, /* isCompact= */ false);

        assertThat(findings.underpriced()).isEmpty();
        assertThat(findings.uncalled()).allSatisfy(member -> {
            assertThat(member.owner().replaceAll(".*/", "")).isIn(WITHOUT_SAMPLES);
            assertThat(member.growth() != Growth.NONE || member.name().matches("name|getName|getMessage|text"))
                    .isTrue();
        });
    }

    @Test
    void aClassThatIsTooLargeForInlineChargesLoadsAndPays() throws Exception {
        assertThat(check(/* chargesGrowth= */ true, /* isCompact= */ true).underpriced())
                .allMatch(member -> member.startsWith("java/lang/StringBuilder.<init>"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void earlierProtocolsKeepTheirPrices(boolean isCompact) throws Exception {
        assertThat(check(/* chargesGrowth= */ false, isCompact).underpriced())
                .contains(APPEND_LONG, "java/util/List.add(Ljava/lang/Object;)Z");
    }

    private static boolean mayGrow(ListedMember member) {
        Class<?> owner = load(member.owner());
        MethodType type = typeOf(member);
        boolean changesBuffer = BUFFERS.stream().anyMatch(buffer -> buffer.isAssignableFrom(owner))
                || type.parameterList().contains(StringBuilder.class);
        if (member.toString().equals("java/lang/String.<init>(Ljava/lang/String;)V")) {
            return false; // it shares the characters
        }
        return CONTENTS.stream().anyMatch(content -> content.isAssignableFrom(resultOf(member)))
                || (changesBuffer && !member.isPure())
                || (type.parameterList().contains(Collector.class) && type.returnType() == Object.class);
    }

    private static Findings check(boolean chargesGrowth, boolean isCompact) throws Exception {
        Map<String, Method> methods = Stream.of(loadCalls(isCompact).getDeclaredMethods())
                .collect(Collectors.toMap(Method::getName, method -> method));
        assertThat(methods.containsKey("lambda$growth$0")).isEqualTo(isCompact);
        Findings findings = new Findings(new TreeSet<>(), new ArrayList<>());
        for (int i = 0; i < CANDIDATES.size(); i++) {
            Method method = methods.get("call" + i);
            boolean wasCalled = false;
            for (List<Supplier<?>> samples :
                    ExecutionLimiter.forQuery().run(() -> GrowthSamples.combinations(method.getParameterTypes()))) {
                try {
                    if (!isPaidFor(method, samples, chargesGrowth)) {
                        findings.underpriced().add(CANDIDATES.get(i).toString());
                    }
                    wasCalled = true;
                } catch (InvocationTargetException e) { // the samples do not fit
                    assertThat(e.getCause()).isInstanceOf(Exception.class);
                } catch (ExecutionLimitError e) {
                    assertThat(e).hasMessageNotContaining("outside a transaction");
                }
            }
            if (!wasCalled) {
                findings.uncalled().add(CANDIDATES.get(i));
            }
        }
        return findings;
    }

    private static boolean isPaidFor(Method method, List<Supplier<?>> samples, boolean chargesGrowth) throws Exception {
        ExecutionLimiter limiter = new ExecutionLimiter(ExecutionLimits.MAX, chargesGrowth);
        return limiter.run(() -> {
            Object[] operands = samples.stream().map(Supplier::get).toArray();
            long sizeBefore = Stream.of(operands).mapToLong(GrowthTest::sizeOf).sum();
            long paidBefore = limiter.allocated();
            Object result = method.invoke(null, operands);
            long paid = limiter.allocated() - paidBefore;
            long taken = Stream.of(operands).mapToLong(GrowthTest::sizeOf).sum() - sizeBefore;
            return paid >= taken + (isNew(result, method, operands) ? contentOf(result) : 0);
        });
    }

    /** A getter returns the same object again. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isNew(Object result, Method method, Object[] operands) throws IllegalAccessException {
        try {
            return contentOf(result) > 0
                    && Stream.of(operands).noneMatch(operand -> operand == result)
                    && !(operands.length > 0 && (operands[0] instanceof Collection || operands[0] instanceof Map))
                    && method.invoke(null, operands) != result;
        } catch (InvocationTargetException e) {
            return true;
        }
    }

    /** The bytes that a buffer may hold for its content, with spare capacity. */
    private static long sizeOf(Object buffer) {
        if (buffer instanceof StringBuilder text) {
            return 4L * text.length();
        } else if (buffer instanceof CanonicalWriter writer) {
            return 2L * writer.size();
        } else if (buffer instanceof Map<?, ?> map) {
            return 40L * map.size();
        }
        return buffer instanceof Collection<?> items ? 8L * items.size() : 0;
    }

    private static long contentOf(Object result) {
        if (result instanceof String text) {
            return text.length() * (text.chars().allMatch(character -> character < 256) ? 1L : 2L);
        } else if (result instanceof String[] texts) {
            return Stream.of(texts).mapToLong(GrowthTest::contentOf).sum();
        } else if (result instanceof Bytes bytes) {
            return bytes.size();
        } else if (result instanceof char[] characters) {
            return 2L * characters.length;
        }
        return result instanceof byte[] bytes ? bytes.length : result instanceof StringBuilder ? sizeOf(result) : 0;
    }

    /** Loads a class with a method {@code callN} for each candidate, which takes the receiver first. */
    private static Class<?> loadCalls(boolean withLargeMethod) throws ClassNotFoundException {
        ClassWriter out = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        out.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, CLASS, null, "java/lang/Object", null);
        for (int i = 0; i < CANDIDATES.size(); i++) {
            writeCall(out, "call" + i, CANDIDATES.get(i));
        }
        if (withLargeMethod) {
            writeLargeMethod(out);
        }
        String name = ClassNames.binary(CLASS);
        var classes = new TreeMap<>(Map.of(name, Bytes.wrap(out.toByteArray())));
        return new CodeLoader(new ContractCode(new ContractId("sample"), 1, Bytes.EMPTY, name, Bytes.EMPTY, classes))
                .linkAll()
                .get(0);
    }

    /** Fills all but a few bytes of the largest method that 0.10.0 can load. */
    private static void writeLargeMethod(ClassWriter out) {
        MethodVisitor code = out.visitMethod(Opcodes.ACC_STATIC, "large", "(Ljava/lang/StringBuilder;)V", null, null);
        code.visitVarInsn(Opcodes.ALOAD, 0);
        for (int i = 0; i < 16_370; i++) {
            code.visitInsn(Opcodes.LCONST_0);
            code.visitMethodInsn(
                    Opcodes.INVOKEVIRTUAL, "java/lang/StringBuilder", "append", "(J)Ljava/lang/StringBuilder;", false);
        }
        code.visitInsn(Opcodes.RETURN);
        code.visitMaxs(0, 0);
    }

    private static void writeCall(ClassWriter out, String name, ListedMember member) {
        Class<?> owner = load(member.owner());
        boolean isConstructor = member.name().equals("<init>");
        boolean hasReceiver = !isConstructor && !isStatic(member);
        MethodType type = typeOf(member).changeReturnType(resultOf(member));
        String descriptor = (hasReceiver ? type.insertParameterTypes(0, owner) : type).toMethodDescriptorString();
        MethodVisitor code = out.visitMethod(Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC, name, descriptor, null, null);
        if (isConstructor) {
            code.visitTypeInsn(Opcodes.NEW, member.owner());
            code.visitInsn(Opcodes.DUP);
        }
        int slot = 0;
        for (Type parameter : Type.getArgumentTypes(descriptor)) {
            code.visitVarInsn(parameter.getOpcode(Opcodes.ILOAD), slot);
            slot += parameter.getSize();
        }
        int virtual = owner.isInterface() ? Opcodes.INVOKEINTERFACE : Opcodes.INVOKEVIRTUAL;
        int opcode = isConstructor ? Opcodes.INVOKESPECIAL : hasReceiver ? virtual : Opcodes.INVOKESTATIC;
        code.visitMethodInsn(opcode, member.owner(), member.name(), member.descriptor(), owner.isInterface());
        code.visitInsn(Type.getReturnType(descriptor).getOpcode(Opcodes.IRETURN));
        code.visitMaxs(0, 0);
    }

    private static boolean isStatic(ListedMember member) {
        return Stream.of(load(member.owner()).getDeclaredMethods())
                .anyMatch(method -> Modifier.isStatic(method.getModifiers())
                        && method.getName().equals(member.name())
                        && Type.getMethodDescriptor(method).equals(member.descriptor()));
    }

    private static Class<?> resultOf(ListedMember member) {
        return member.name().equals("<init>")
                ? load(member.owner())
                : typeOf(member).returnType();
    }

    private static MethodType typeOf(ListedMember member) {
        return MethodType.fromMethodDescriptorString(member.descriptor(), GrowthTest.class.getClassLoader());
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(ClassNames.binary(name));
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }
}
