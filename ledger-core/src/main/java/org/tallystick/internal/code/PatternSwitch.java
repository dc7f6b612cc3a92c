package org.tallystick.internal.code;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * A static method that selects the case of a pattern switch, as specified by {@code java.lang.runtime.SwitchBootstraps}. It takes
 * the selector and the index of the first case to try, which is above 0 after a guard has failed. It returns the index of the
 * first case that matches, the number of cases if none does, and -1 for null.
 *
 * <p>For Java 25, javac also switches on a record's primitive component. Every label is then the component's own type, so the
 * first case to try matches.
 *
 * @param name the name of the method
 * @param descriptor its descriptor, which is that of the call site
 * @param cases empty for a primitive selector
 * @param line the source line of the switch
 */
record PatternSwitch(String name, String descriptor, List<Case> cases, int line) {
    private static final int SELECTOR = 0;
    private static final int FIRST_CASE = 1;

    /** The label of one case. */
    interface Case {
        /** Writes code that jumps to a label unless the selector matches. It uses up to three stack slots. */
        void test(MethodVisitor out, Label otherwise);
    }

    /** Reads a call site; empty unless it is a switch whose labels are types, strings, integers or enum constants. */
    static Optional<PatternSwitch> of(String name, String descriptor, Handle bootstrap, Object[] labels, int line) {
        if (!bootstrap.getOwner().equals("java/lang/runtime/SwitchBootstraps")) {
            return Optional.empty();
        }
        Type selector = Type.getArgumentTypes(descriptor)[SELECTOR];
        if (selector.getSort() < Type.ARRAY) {
            return Arrays.stream(labels).allMatch(label -> isPrimitiveType(label, selector))
                    ? Optional.of(new PatternSwitch(name, descriptor, List.of(), line))
                    : Optional.empty();
        }
        boolean isOfEnum = bootstrap.getName().equals("enumSwitch");
        List<Case> cases = new ArrayList<>();
        for (Object label : labels) {
            if (label instanceof Type type) {
                cases.add((out, otherwise) -> testType(out, type.getInternalName(), otherwise));
            } else if (label instanceof String text) {
                cases.add(isOfEnum ? enumConstant(selector.getInternalName(), text) : string(text));
            } else if (label instanceof Integer number) {
                cases.add(integer(number));
            } else if (label instanceof ConstantDynamic constant
                    && constant.getDescriptor().equals("Ljava/lang/Enum$EnumDesc;")) {
                // EnumDesc.of(ClassDesc.of(binaryName), name); the first argument of each is the factory method
                ConstantDynamic type = (ConstantDynamic) constant.getBootstrapMethodArgument(1);
                String owner = ClassNames.internal((String) type.getBootstrapMethodArgument(1));
                cases.add(enumConstant(owner, (String) constant.getBootstrapMethodArgument(2)));
            }
        }
        return cases.size() == labels.length
                ? Optional.of(new PatternSwitch(name, descriptor, cases, line))
                : Optional.empty();
    }

    private static boolean isPrimitiveType(Object label, Type type) {
        return label instanceof ConstantDynamic constant
                && constant.getBootstrapMethod().getName().equals("primitiveClass")
                && constant.getName().equals(type.getDescriptor());
    }

    private static void testType(MethodVisitor out, String type, Label otherwise) {
        out.visitVarInsn(Opcodes.ALOAD, SELECTOR);
        out.visitTypeInsn(Opcodes.INSTANCEOF, type);
        out.visitJumpInsn(Opcodes.IFEQ, otherwise);
    }

    private static Case enumConstant(String owner, String constant) {
        return (out, otherwise) -> {
            out.visitFieldInsn(Opcodes.GETSTATIC, owner, constant, "L" + owner + ";");
            out.visitVarInsn(Opcodes.ALOAD, SELECTOR);
            out.visitJumpInsn(Opcodes.IF_ACMPNE, otherwise);
        };
    }

    private static Case string(String text) {
        return (out, otherwise) -> {
            out.visitLdcInsn(text);
            callEquals(out, "java/lang/String");
            out.visitJumpInsn(Opcodes.IFEQ, otherwise);
        };
    }

    /** The call site does not tell which of the four boxed types the selector has, so each that can hold the value is tried. */
    private static Case integer(int value) {
        return (out, otherwise) -> {
            compareBoxed(out, value, "java/lang/Integer", 'I');
            if (value == (char) value) {
                compareBoxed(out, value, "java/lang/Character", 'C');
                out.visitInsn(Opcodes.IOR);
            }
            if (value == (short) value) {
                compareBoxed(out, value, "java/lang/Short", 'S');
                out.visitInsn(Opcodes.IOR);
            }
            if (value == (byte) value) {
                compareBoxed(out, value, "java/lang/Byte", 'B');
                out.visitInsn(Opcodes.IOR);
            }
            out.visitJumpInsn(Opcodes.IFEQ, otherwise);
        };
    }

    private static void compareBoxed(MethodVisitor out, int value, String box, char primitive) {
        out.visitLdcInsn(value);
        out.visitMethodInsn(Opcodes.INVOKESTATIC, box, "valueOf", "(" + primitive + ")L" + box + ";", false);
        callEquals(out, box);
    }

    private static void callEquals(MethodVisitor out, String owner) {
        out.visitVarInsn(Opcodes.ALOAD, SELECTOR);
        out.visitMethodInsn(Opcodes.INVOKEVIRTUAL, owner, "equals", "(Ljava/lang/Object;)Z", false);
    }

    /** Adds the method to a class. */
    void writeTo(ClassVisitor type) {
        int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
        MethodVisitor out = type.visitMethod(access, name, descriptor, null, null);
        Type selector = Type.getArgumentTypes(descriptor)[SELECTOR];
        Label start = new Label();
        out.visitCode();
        out.visitLabel(start);
        out.visitLineNumber(line, start);
        if (selector.getSort() < Type.ARRAY) {
            out.visitVarInsn(Opcodes.ILOAD, selector.getSize()); // the first case to try
            out.visitInsn(Opcodes.IRETURN);
        } else {
            writeTests(out);
        }
        out.visitMaxs(3, selector.getSize() + 1);
        out.visitEnd();
    }

    private void writeTests(MethodVisitor out) {
        Label[] tests = new Label[cases.size() + 1];
        Arrays.setAll(tests, index -> new Label());
        Label isNull = new Label();
        out.visitVarInsn(Opcodes.ALOAD, SELECTOR);
        out.visitJumpInsn(Opcodes.IFNULL, isNull);
        out.visitVarInsn(Opcodes.ILOAD, FIRST_CASE);
        out.visitTableSwitchInsn(0, cases.size(), tests[cases.size()], tests);
        for (int index = 0; index <= cases.size(); index++) {
            startBranch(out, tests[index]);
            if (index < cases.size()) {
                cases.get(index).test(out, tests[index + 1]);
            }
            returnIndex(out, index);
        }
        startBranch(out, isNull);
        returnIndex(out, -1);
    }

    private static void startBranch(MethodVisitor out, Label label) {
        out.visitLabel(label);
        out.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
    }

    private static void returnIndex(MethodVisitor out, int index) {
        out.visitLdcInsn(index);
        out.visitInsn(Opcodes.IRETURN);
    }
}
