package org.tallystick.internal.code.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;

/** What the check says of class files that javac would not write. */
@Timeout(60)
class HandMadeCodeTest {
    private static final String NAME = "sample/Made";
    private static final Handle NANO_TIME =
            new Handle(Opcodes.H_INVOKESTATIC, "java/lang/System", "nanoTime", "()J", false);

    @Test
    void trap8ADynamicConstantIsRejected() {
        Handle invoke = bootstrap("java/lang/invoke/ConstantBootstraps", "invoke");
        assertRejected(
                "a dynamic constant", code -> code.visitLdcInsn(new ConstantDynamic("t", "J", invoke, NANO_TIME)));
    }

    @Test
    void trap8AMethodHandleAsAConstantIsRejected() {
        assertRejected("a method handle as a constant", code -> code.visitLdcInsn(NANO_TIME));
    }

    @ParameterizedTest
    @ValueSource(strings = {NAME, "java/lang/runtime/SwitchBootstraps", "java/lang/invoke/ConstantBootstraps"})
    void trap8OnlyLambdasConcatenationAndRecordsHaveBootstrapMethods(String owner) {
        assertRejected(
                "the bootstrap method", code -> code.visitInvokeDynamicInsn("x", "()V", bootstrap(owner, "make")));
    }

    @Test
    void trap8TheHashCodeOfARecordIsNotAvailableUnderAnotherName() {
        assertRejected("a generated method of a record in another place", code -> {
            code.visitVarInsn(Opcodes.ALOAD, 0);
            Handle methods = bootstrap("java/lang/runtime/ObjectMethods", "bootstrap");
            code.visitInvokeDynamicInsn("hashCode", "(L" + NAME + ";)I", methods, Type.getObjectType(NAME), "");
        });
    }

    @Test
    void aMemberThatOnlyLaterJdksHaveIsRejectedOnEveryJdk() {
        assertRejected("SortedSet.reversed", code -> {
            code.visitInsn(Opcodes.ACONST_NULL);
            String sortedSet = "java/util/SortedSet";
            code.visitMethodInsn(Opcodes.INVOKEINTERFACE, sortedSet, "reversed", "()L" + sortedSet + ";", true);
        });
        assertRejected("java.util.SequencedCollection", code -> {
            code.visitInsn(Opcodes.ACONST_NULL);
            code.visitTypeInsn(Opcodes.INSTANCEOF, "java/util/SequencedCollection");
        });
    }

    @Test
    void trap9AFinalFieldIsAssignedOnlyWhileItsObjectIsConstructed() {
        Consumer<MethodVisitor> assignsToParameter = code -> {
            code.visitVarInsn(Opcodes.ALOAD, 1);
            code.visitInsn(Opcodes.LCONST_1);
            code.visitFieldInsn(Opcodes.PUTFIELD, NAME, "fixed", "J");
        };
        assertRejected("a second assignment to the final field fixed", assignsToParameter);
        assertThat(problems(withMethod("<init>", assignsToParameter)))
                .singleElement()
                .asString()
                .contains("a second assignment");
    }

    @Test
    void trap9TheArraysOfEnumsAndSwitchesCanOnlyBeRead() {
        assertRejected("the array of an enum or a switch", code -> {
            code.visitFieldInsn(Opcodes.GETSTATIC, NAME, "$SwitchMap", "[I");
            code.visitInsn(Opcodes.ICONST_0);
            code.visitInsn(Opcodes.ICONST_1);
            code.visitInsn(Opcodes.IASTORE);
        });
        assertRejected(
                "the array of an enum or a switch",
                code -> { // one of two paths brings it
                    Label joined = new Label();
                    code.visitFieldInsn(Opcodes.GETSTATIC, NAME, "$SwitchMap", "[I");
                    code.visitVarInsn(Opcodes.ALOAD, 1);
                    code.visitJumpInsn(Opcodes.IFNULL, joined);
                    code.visitInsn(Opcodes.ICONST_0);
                    code.visitInsn(Opcodes.IALOAD);
                    code.visitIntInsn(Opcodes.NEWARRAY, Opcodes.T_INT);
                    code.visitLabel(joined);
                    code.visitFrame(Opcodes.F_SAME1, 0, null, 1, new Object[] {"[I"});
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"java.util.Mine", "javax.Mine", "jdk.internal.Mine", "org.tallystick.contract.access.Mine"})
    void trap10NoClassIsInAPackageOfTheJdkOrTheCore(String name) {
        Bytes file = bytesOf(newClass(Opcodes.V17, name.replace('.', '/'), "java/lang/Object"));
        assertThat(CodeCheck.problems(Samples.code(name, Map.of(name, file))))
                .containsExactly(
                        name + ": a class in a package of the JDK or the library: move it to a package of your own");
    }

    @Test
    void trap10AClassCannotAppearUnderTwoNames() {
        Bytes file = bytesOf(newClass(Opcodes.V17, NAME, "java/lang/Object"));
        assertThat(CodeCheck.problems(Samples.code("sample.Made", Map.of("sample.Made", file, "sample.Twin", file))))
                .singleElement()
                .asString()
                .startsWith("sample.Twin: the file holds the class sample/Made");
    }

    @ParameterizedTest
    @ValueSource(ints = {Opcodes.V1_6, Opcodes.V18, Opcodes.V25, 200, Opcodes.V17 | Opcodes.V_PREVIEW})
    void trap10TheVersionOfAClassFileIsAtMostThatOfJava17(int version) {
        assertThat(problems(bytesOf(newClass(version, NAME, "java/lang/Object"))))
                .singleElement()
                .asString()
                .contains("class file version", "compile the source with javac");
    }

    @Test
    void trap10AClassThatIsMissingOrItsOwnSuperclassIsRejected() {
        assertThat(problems(bytesOf(newClass(Opcodes.V17, NAME, "com/example/Base"))))
                .containsExactly("Made.java: com.example.Base: put this class into the contract's jar; "
                        + "a node has no other classes to offer");
        assertThat(problems(bytesOf(newClass(Opcodes.V17, NAME, NAME))))
                .singleElement()
                .asString()
                .contains("more than 32 supertypes");
    }

    @Test
    @Tag("slow")
    void trap10CorruptClassFilesCauseNoException() {
        long seed = 1;
        SplittableRandom random = new SplittableRandom(seed);
        ContractCode ordinary = Samples.code("Ordinary");
        List<String> names = List.copyOf(ordinary.classes().keySet());
        for (int round = 0; round < 300; round++) {
            String name = round % 2 == 0 ? ordinary.mainClass() : names.get(random.nextInt(names.size()));
            byte[] file = ordinary.classes().get(name).toArray();
            for (int damage = 0; damage < 3; damage++) {
                file[random.nextInt(file.length)] = (byte) (random.nextBoolean() ? -1 : random.nextInt());
            }
            Map<String, Bytes> classes = new TreeMap<>(ordinary.classes());
            classes.put(name, Bytes.copyOf(file, 0, round % 10 == 0 ? random.nextInt(file.length) : file.length));
            assertThat(CodeCheck.problems(Samples.code(ordinary.mainClass(), classes)))
                    .as("round %d of seed %d", round, seed)
                    .hasSizeLessThanOrEqualTo(Problems.MAX + 1);
        }
    }

    @Test
    void trap10AFieldWithTheDescriptorOfAMethodIsMalformed() {
        Bytes file = withMethod("run", code -> code.visitFieldInsn(Opcodes.GETSTATIC, NAME, "fixed", "()V"));
        assertThat(problems(file)).anyMatch(problem -> problem.contains("malformed"));
    }

    @Test
    void trap10TheLengthOfAnAttributeIsNotTrusted() {
        byte[] file = bytesOf(newClass(Opcodes.V17, NAME, "java/lang/Object")).toArray();
        ByteBuffer sourceFile = ByteBuffer.wrap(file, file.length - 8, 8).slice(); // name, length, value
        sourceFile.putShort(0, (short) 1).putInt(2, Integer.MAX_VALUE - 8);
        assertThat(problems(Bytes.copyOf(file))).singleElement().asString().contains("malformed");
    }

    @Test
    void trap10AnnotationsNeedNoStackHoweverDeepTheyAre() {
        ClassWriter type = newClass(Opcodes.V17, NAME, "java/lang/Object");
        Deque<AnnotationVisitor> open = new ArrayDeque<>(List.of(type.visitAnnotation("Lsample/Deep;", true)));
        for (int depth = 0; depth < 100_000; depth++) {
            open.push(open.element().visitArray("value"));
        }
        open.forEach(AnnotationVisitor::visitEnd);
        assertThat(problems(bytesOf(type))).singleElement().asString().contains("nested more than 16 deep");
    }

    @Test
    @Tag("slow")
    void trap10TheWorkOfTheCheckIsInProportionToTheSizeOfTheCode() {
        String longName = "sample/" + "x".repeat(60_000);
        assertThat(problems(withMethod("run", code -> {
                    for (int use = 0; use < 10_000; use++) {
                        code.visitMethodInsn(Opcodes.INVOKESTATIC, longName, "run", "()V", false);
                    }
                })))
                .anyMatch(problem -> problem.contains("too complex"))
                .allMatch(problem -> problem.length() < 500);
    }

    @Test
    void atMostAHundredProblemsAreListed() {
        List<String> problems = problems(withMethod("run", code -> {
            for (int line = 1; line <= 200; line++) {
                Label start = new Label();
                code.visitLabel(start);
                code.visitLineNumber(line, start);
                code.visitMethodInsn(Opcodes.INVOKESTATIC, "java/lang/System", "gc", "()V", false);
            }
        }));
        assertThat(problems).hasSize(101).endsWith("and more; only 100 problems are listed");
    }

    private static void assertRejected(String problem, Consumer<MethodVisitor> body) {
        assertThat(problems(withMethod("run", body))).singleElement().asString().contains(problem);
    }

    private static List<String> problems(Bytes file) {
        return CodeCheck.problems(Samples.code("sample.Made", Map.of("sample.Made", file)));
    }

    /** A class with a final field, an array as javac makes for a switch, and a method that takes another object of the class. */
    private static Bytes withMethod(String name, Consumer<MethodVisitor> body) {
        ClassWriter type = newClass(Opcodes.V17, NAME, "java/lang/Object");
        type.visitField(ACC_FINAL, "fixed", "J", null, null);
        type.visitField(ACC_STATIC | ACC_FINAL | ACC_SYNTHETIC, "$SwitchMap", "[I", null, null);
        MethodVisitor code = type.visitMethod(ACC_PUBLIC, name, "(L" + NAME + ";)V", null, null);
        body.accept(code);
        code.visitInsn(Opcodes.RETURN);
        code.visitMaxs(4, 2);
        return bytesOf(type);
    }

    private static ClassWriter newClass(int version, String name, String superclass) {
        ClassWriter type = new ClassWriter(0);
        type.visit(version, ACC_PUBLIC, name, null, superclass, null);
        type.visitSource("Made.java", null);
        return type;
    }

    private static Bytes bytesOf(ClassWriter type) {
        return Bytes.copyOf(type.toByteArray());
    }

    private static Handle bootstrap(String owner, String name) {
        return new Handle(Opcodes.H_INVOKESTATIC, owner, name, "()V", false);
    }
}
