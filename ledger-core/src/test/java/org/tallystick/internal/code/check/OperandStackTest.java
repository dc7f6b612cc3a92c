package org.tallystick.internal.code.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.tallystick.internal.code.check.Operand.Origin;

class OperandStackTest {
    private static final String OWNER = "shop/Till";
    private static final String TEXT = "java/lang/String";

    private final OperandStack stack = new OperandStack(OWNER, 0, "(J[[Ljava/lang/String;)V", work -> {});

    private static int opcode(String name) throws ReflectiveOperationException {
        return Opcodes.class.getField(name).getInt(null);
    }

    private void pushNewArray() {
        stack.visitInsn(Opcodes.ICONST_1);
        stack.visitIntInsn(Opcodes.NEWARRAY, Opcodes.T_BYTE);
    }

    private void arriveWithOneArrayAt(Label label) {
        stack.visitLabel(label);
        stack.visitFrame(Opcodes.F_NEW, 0, new Object[0], 1, new Object[] {"[B"});
    }

    /** A slot too many or too few would make a rule look at another operand than the JVM uses. The table is from JVMS 6.5. */
    @ParameterizedTest
    @CsvSource({
        "0, 0, NOP",
        "0, 1, ACONST_NULL ICONST_M1 ICONST_5 FCONST_0 FCONST_2",
        "0, 2, LCONST_0 LCONST_1 DCONST_0 DCONST_1",
        "1, 0, POP MONITORENTER MONITOREXIT",
        "1, 1, INEG FNEG I2F F2I I2B I2C I2S ARRAYLENGTH",
        "1, 2, I2L I2D F2L F2D",
        "2, 0, POP2",
        "2, 1, IALOAD FALOAD AALOAD BALOAD CALOAD SALOAD L2I L2F D2I D2F FCMPL FCMPG",
        "2, 1, IADD FADD ISUB FSUB IMUL FMUL IDIV FDIV IREM FREM ISHL ISHR IUSHR IAND IOR IXOR",
        "2, 2, LALOAD DALOAD LNEG DNEG L2D D2L",
        "3, 0, IASTORE FASTORE AASTORE BASTORE CASTORE SASTORE",
        "3, 2, LSHL LSHR LUSHR",
        "4, 0, LASTORE DASTORE",
        "4, 1, LCMP DCMPL DCMPG",
        "4, 2, LADD DADD LSUB DSUB LMUL DMUL LDIV DDIV LREM DREM LAND LOR LXOR"
    })
    void anInstructionTakesAndLeavesAsManySlotsAsInTheJvm(int taken, int left, String names)
            throws ReflectiveOperationException {
        for (String name : names.split(" ", -1)) {
            stack.visitTypeInsn(Opcodes.NEW, name);
            for (int slot = 0; slot < taken; slot++) {
                stack.visitInsn(Opcodes.ICONST_0);
            }
            stack.visitInsn(opcode(name));
            assertThat(stack.peek(left).type()).isEqualTo(name);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "DUP, abcdd",
        "DUP_X1, abdcd",
        "DUP_X2, adbcd",
        "DUP2, abcdcd",
        "DUP2_X1, acdbcd",
        "DUP2_X2, cdabcd",
        "SWAP, abdc"
    })
    void operandsAreShuffledAsInTheJvm(String name, String expected) throws ReflectiveOperationException {
        List.of("a", "b", "c", "d").forEach(type -> stack.visitTypeInsn(Opcodes.NEW, type));
        stack.visitInsn(opcode(name));

        StringBuilder found = new StringBuilder();
        for (int depth = expected.length() - 1; depth >= 0; depth--) {
            found.append(stack.peek(depth).type());
        }
        assertThat(found).hasToString(expected);
    }

    @Test
    void parametersAndElementsOfArraysHaveTheirTypes() {
        stack.visitVarInsn(Opcodes.ALOAD, 0);
        stack.visitVarInsn(Opcodes.ALOAD, 3);
        for (int dimension = 0; dimension < 2; dimension++) {
            stack.visitInsn(Opcodes.ICONST_0);
            stack.visitInsn(Opcodes.AALOAD);
        }

        assertThat(stack.peek(0)).isEqualTo(Operand.of(TEXT));
        assertThat(stack.peek(1)).isEqualTo(Operand.of(OWNER).from(Origin.THIS));
    }

    @ParameterizedTest
    @CsvSource({"true, NEW_ARRAY", "false, ANY"})
    void anOriginSurvivesAJoinOnlyIfAllPathsHaveIt(boolean bothAreNew, Origin expected) {
        Label join = new Label();
        pushNewArray();
        stack.visitInsn(Opcodes.ICONST_0);
        stack.visitJumpInsn(Opcodes.IFEQ, join);
        stack.visitInsn(Opcodes.POP);
        if (bothAreNew) {
            pushNewArray();
        } else {
            stack.visitFieldInsn(Opcodes.GETSTATIC, OWNER, "kept", "[B");
        }
        arriveWithOneArrayAt(join);

        assertThat(stack.peek(0)).isEqualTo(Operand.of("[B").from(expected));
    }

    @Test
    void aLoopCannotSwapAnArrayThatCountedAsNew() {
        Label start = new Label();
        pushNewArray();
        arriveWithOneArrayAt(start);
        stack.visitInsn(Opcodes.POP);
        stack.visitFieldInsn(Opcodes.GETSTATIC, OWNER, "kept", "[B");

        assertThatIllegalArgumentException().isThrownBy(() -> stack.visitJumpInsn(Opcodes.GOTO, start));
    }

    @Test
    void aLocalVariableLosesItsOriginWherePathsJoin() {
        pushNewArray();
        stack.visitVarInsn(Opcodes.ASTORE, 1);
        stack.visitLabel(new Label());
        stack.visitFrame(Opcodes.F_NEW, 2, new Object[] {OWNER, "[B"}, 0, new Object[0]);
        stack.visitVarInsn(Opcodes.ALOAD, 1);

        assertThat(stack.peek(0)).isEqualTo(Operand.of("[B"));
    }

    @Test
    void whatJavacNeverWritesIsRejected() {
        stack.visitLdcInsn("another object");
        assertThatIllegalArgumentException().isThrownBy(() -> stack.visitVarInsn(Opcodes.ASTORE, 0));
        assertThatIllegalArgumentException().isThrownBy(() -> stack.visitVarInsn(Opcodes.RET, 1));
        assertThatIllegalArgumentException().isThrownBy(() -> stack.visitJumpInsn(Opcodes.JSR, new Label()));
        assertThatIllegalArgumentException().isThrownBy(() -> stack.visitMaxs(1, OperandStack.MAX_SLOTS + 1));
    }
}
