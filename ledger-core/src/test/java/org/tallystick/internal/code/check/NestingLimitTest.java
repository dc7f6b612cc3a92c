package org.tallystick.internal.code.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.TypePath;
import org.objectweb.asm.TypeReference;
import org.tallystick.model.Bytes;

/** These tests also pin the order of ASM's reads, by which {@link BoundedReader} recognises an attribute. */
class NestingLimitTest {
    private static final int LIMIT = 16;
    private static final String TOO_DEEP = "nested more than 16 deep";
    private static final String NAME = "Made";
    private static final String NOTE = "LNote;";
    private static final TypePath PATH = TypePath.fromString("0;[");

    private static final Map<String, Function<ClassWriter, AnnotationVisitor>> ANNOTATIONS = Map.of(
            "class", type -> type.visitAnnotation(NOTE, true),
            "invisible", type -> type.visitAnnotation(NOTE, false),
            "supertype", type -> type.visitTypeAnnotation(target(TypeReference.CLASS_EXTENDS), PATH, NOTE, true),
            "field",
                    type -> type.visitField(Opcodes.ACC_FINAL, "f", "I", null, null)
                            .visitAnnotation(NOTE, true),
            "component", type -> type.visitRecordComponent("f", "I", null).visitAnnotation(NOTE, true),
            "result", type -> method(type).visitTypeAnnotation(target(TypeReference.METHOD_RETURN), PATH, NOTE, false),
            "parameter", type -> method(type).visitParameterAnnotation(1, NOTE, true),
            "default", type -> method(type).visitAnnotationDefault().visitAnnotation(null, NOTE),
            "instruction", type -> method(type).visitInsnAnnotation(target(TypeReference.CAST), PATH, NOTE, true),
            "variable", NestingLimitTest::variableAnnotation);

    private static final Map<String, IntFunction<String>> SIGNATURES = Map.of(
            "arguments", depth -> "La<".repeat(depth) + "La;" + ">;".repeat(depth),
            "arrays", depth -> "[".repeat(depth) + "TT;",
            "inner classes", depth -> "La" + ".b".repeat(depth) + ";",
            "brackets in names", depth -> "La>:><La>;".repeat(depth));

    static Stream<String> annotations() {
        return ANNOTATIONS.keySet().stream().sorted();
    }

    static Stream<String> signatures() {
        return SIGNATURES.keySet().stream().sorted();
    }

    @ParameterizedTest
    @MethodSource("annotations")
    void annotationsAreLimitedInEveryPlace(String place) {
        assertLimited(depth ->
                classFile(NAME, type -> nest(ANNOTATIONS.get(place).apply(type), depth)));
    }

    @ParameterizedTest
    @MethodSource("signatures")
    void signaturesAreLimited(String kind) {
        IntFunction<String> signature = SIGNATURES.get(kind);
        assertLimited(depth -> classFile(NAME, type -> type.visitRecordComponent("f", "I", signature.apply(depth))));
    }

    /** Reflection parses these as generic signatures. */
    @Test
    void theTypesThatAnAnnotationNamesAreLimited() {
        IntFunction<String> signature = SIGNATURES.get("arguments");
        assertLimited(depth -> classFile(NAME, type -> type.visitAnnotation(signature.apply(depth), true)));
        assertLimited(depth -> annotated(note -> note.visit("value", Type.getType(signature.apply(depth)))));
        assertLimited(depth -> annotated(note -> note.visitEnum("value", signature.apply(depth), "A")));
    }

    @Test
    void aLongSignatureIsNotDeep() {
        String signature = "<Left:La;T::Lb<TT;>;>(" + "[ILa<[I>;La<*>.b<+[TT;*>;".repeat(100) + ")V";
        assertThat(problems(classFile(NAME, type -> type.visitRecordComponent("f", "I", signature))))
                .isEmpty();
    }

    /** ASM takes all values of an array to have the size of the first, so it would read other bytes than the check. */
    @Test
    void anArrayOfMixedValuesIsMalformed() {
        Bytes file = annotated(note -> {
            AnnotationVisitor array = note.visitArray("value");
            array.visit(null, 1);
            array.visitArray(null).visitEnd();
            array.visitEnd();
        });
        assertThat(problems(file)).singleElement().asString().contains("malformed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Signature", "AnnotationDefault", "RuntimeVisibleAnnotations", "BootstrapMethods"})
    void theNameOfAnAttributeMayBeUsedForOtherThings(String name) {
        assertThat(problems(classFile(NAME, type -> type.visitField(Opcodes.ACC_FINAL, name, "I", null, name))))
                .isEmpty();
    }

    /** The check rejects all dynamic constants, but packaging reads those of newer class files. */
    @Test
    void dynamicConstantsAreLimited() {
        assertThatCode(() -> readDynamicConstant(LIMIT)).doesNotThrowAnyException();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> readDynamicConstant(LIMIT + 1))
                .withMessageContaining(TOO_DEEP);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void enclosingClassesAreLimited(boolean isLocal) {
        assertThat(enclosed(LIMIT, isLocal)).isEmpty();
        assertThat(enclosed(LIMIT + 1, isLocal)).singleElement().asString().contains(TOO_DEEP);
    }

    @Test
    void aClassCannotEncloseItself() {
        assertThat(problems(classFile(NAME, type -> type.visitInnerClass(NAME, NAME, NAME, 0))))
                .singleElement()
                .asString()
                .contains(TOO_DEEP);
    }

    private static void assertLimited(IntFunction<Bytes> fileOfDepth) {
        assertThat(problems(fileOfDepth.apply(LIMIT))).isEmpty();
        for (int depth : List.of(LIMIT + 1, 5_000)) {
            assertThat(problems(fileOfDepth.apply(depth)))
                    .singleElement()
                    .asString()
                    .contains(TOO_DEEP);
        }
    }

    private static List<String> problems(Bytes file) {
        return CodeCheck.problems(NAME, Map.of(NAME, file), Map.of());
    }

    private static List<String> enclosed(int depth, boolean isLocal) {
        Map<String, Bytes> files = new TreeMap<>(Map.of("C0", classFile("C0", type -> {})));
        for (int level = 1; level <= depth; level++) {
            String name = "C" + level;
            String outer = "C" + (level - 1);
            Consumer<ClassWriter> nesting = isLocal
                    ? type -> type.visitOuterClass(outer, null, null)
                    : type -> type.visitInnerClass(name, outer, name, 0);
            files.put(name, classFile(name, nesting));
        }
        return CodeCheck.problems("C0", files, Map.of());
    }

    private static void readDynamicConstant(int depth) {
        Handle bootstrap = new Handle(Opcodes.H_INVOKESTATIC, NAME, "make", "()I", false);
        Bytes file = classFile(NAME, type -> {
            Object constant = 0;
            for (int level = 0; level < depth; level++) {
                constant = new ConstantDynamic("c", "I", bootstrap, constant);
            }
            type.visitField(Opcodes.ACC_FINAL, "f", "I", null, constant);
        });
        BoundedReader.of(file).accept(new ClassWriter(0), 0);
    }

    /** Nests arrays and annotations in turn, each after another value. The given annotation is the first level. */
    private static void nest(AnnotationVisitor annotation, int depth) {
        Deque<AnnotationVisitor> open = new ArrayDeque<>(List.of(annotation));
        while (open.size() < depth) {
            if (open.size() % 2 == 1) {
                open.element().visitEnum("kind", "LKind;", "A");
                open.push(open.element().visitArray("value"));
            } else {
                open.element().visitAnnotation(null, NOTE).visitEnd();
                open.push(open.element().visitAnnotation(null, NOTE));
            }
        }
        open.forEach(AnnotationVisitor::visitEnd);
    }

    private static Bytes annotated(Consumer<AnnotationVisitor> values) {
        return classFile(NAME, type -> {
            AnnotationVisitor note = type.visitAnnotation(NOTE, true);
            values.accept(note);
            note.visitEnd();
        });
    }

    private static AnnotationVisitor variableAnnotation(ClassWriter type) {
        MethodVisitor code = method(type);
        Label[] end = {new Label()};
        code.visitLabel(end[0]);
        return code.visitLocalVariableAnnotation(
                target(TypeReference.LOCAL_VARIABLE), PATH, end, end, new int[] {1}, NOTE, true);
    }

    private static int target(int sort) {
        return TypeReference.newTypeReference(sort).getValue();
    }

    private static MethodVisitor method(ClassWriter type) {
        MethodVisitor code = type.visitMethod(Opcodes.ACC_STATIC, "run", "(II)V", null, null);
        code.visitInsn(Opcodes.RETURN);
        code.visitMaxs(0, 2);
        return code;
    }

    private static Bytes classFile(String name, Consumer<ClassWriter> content) {
        ClassWriter type = new ClassWriter(0);
        type.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, name, null, "java/lang/Object", null);
        content.accept(type);
        return Bytes.copyOf(type.toByteArray());
    }
}
