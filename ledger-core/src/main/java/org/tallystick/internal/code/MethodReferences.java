package org.tallystick.internal.code;

import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.tallystick.internal.code.check.BoundedReader;
import org.tallystick.model.ContractCode;

/** Lists the methods and constructors that code calls, directly or through a method reference. */
final class MethodReferences extends ClassVisitor {
    private final List<Reference> found = new ArrayList<>();

    /**
     * One call site.
     *
     * @param caller the name of the method that contains it
     * @param previous the name of the method called before it in the caller's code; empty for the first
     */
    record Reference(String caller, String previous, String owner, String name, String descriptor) {}

    private MethodReferences() {
        super(Opcodes.ASM9);
    }

    /** Returns the call sites of all classes, or throws {@link InvalidCodeException}. */
    static List<Reference> in(ContractCode code) {
        MethodReferences references = new MethodReferences();
        code.classes().forEach((name, classFile) -> {
            try {
                BoundedReader.of(classFile).accept(references, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
            } catch (RuntimeException e) { // ASM does not validate its input
                throw new InvalidCodeException(
                        name, "the class file of " + name + " cannot be used: " + e.getMessage());
            }
        });
        return references.found;
    }

    @Override
    public MethodVisitor visitMethod(int access, String caller, String type, String generic, String[] thrown) {
        return new MethodVisitor(Opcodes.ASM9) {
            private String previous = "";

            @Override
            public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
                found.add(new Reference(caller, previous, owner, name, descriptor));
                previous = name;
            }

            @Override
            public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
                for (Object argument : arguments) {
                    if (argument instanceof Handle target) {
                        visitMethodInsn(0, target.getOwner(), target.getName(), target.getDesc(), target.isInterface());
                    }
                }
            }
        };
    }
}
