package org.tallystick.internal.code;

import java.util.SortedMap;
import java.util.TreeMap;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.tallystick.internal.code.check.BoundedReader;
import org.tallystick.internal.code.check.MemberResolver;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;

/**
 * Makes every use of a member that is not on the allow list throw a {@link NullPointerException} instead. The constructor of a
 * contract that has failed the code check can then run in its author's build without starting threads or doing I/O.
 */
final class ForbiddenMemberGuard extends MethodVisitor {
    private final MemberResolver members;

    private ForbiddenMemberGuard(MethodVisitor out, MemberResolver members) {
        super(Opcodes.ASM9, out);
        this.members = members;
    }

    /** Returns a copy of the code with the guards. */
    static ContractCode apply(ContractCode code) {
        MemberResolver members = new MemberResolver(code);
        SortedMap<String, Bytes> classes = new TreeMap<>(code.classes());
        classes.replaceAll((name, classFile) -> {
            ClassWriter out = new ClassWriter(0);
            ClassVisitor guard = new ClassVisitor(Opcodes.ASM9, out) {
                @Override
                public MethodVisitor visitMethod(
                        int access, String method, String descriptor, String signature, String[] thrown) {
                    return new ForbiddenMemberGuard(
                            super.visitMethod(access, method, descriptor, signature, thrown), members);
                }
            };
            BoundedReader.of(classFile).accept(guard, 0);
            return Bytes.wrap(out.toByteArray());
        });
        return CodePackager.draft(code.mainClass(), classes);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        guard(owner, name, descriptor);
        super.visitFieldInsn(opcode, owner, name, descriptor);
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        guard(owner, name, descriptor);
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        for (Object argument : arguments) {
            if (argument instanceof Handle target) {
                guard(target.getOwner(), target.getName(), target.getDesc());
            }
        }
        super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
    }

    /** To the verifier, this code has no effect on the operand stack or the control flow, so the frames stay valid. */
    private void guard(String owner, String name, String descriptor) {
        if (members.isForbidden(owner, name, descriptor)) {
            super.visitInsn(Opcodes.ACONST_NULL);
            super.visitInsn(Opcodes.ARRAYLENGTH);
            super.visitInsn(Opcodes.POP);
        }
    }

    @Override
    public void visitMaxs(int stack, int locals) {
        super.visitMaxs(stack + 1, locals);
    }
}
