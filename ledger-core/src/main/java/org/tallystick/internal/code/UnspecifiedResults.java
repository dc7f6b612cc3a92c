package org.tallystick.internal.code;

import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.tallystick.internal.code.check.MemberResolver;
import org.tallystick.internal.limiter.HashCodes;
import org.tallystick.internal.limiter.UnorderedCollections;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;

/**
 * Finds out whether code can observe what Java leaves unspecified and a node defines: the iteration order of a hash map or set, a
 * hash code, or how much of a stream is evaluated. The same classes can then give another result outside a node.
 */
public final class UnspecifiedResults {
    private static final String UNORDERED = Type.getInternalName(UnorderedCollections.class);
    private static final String HASH_CODES = Type.getInternalName(HashCodes.class);

    private final MemberResolver members;
    private boolean isFound;

    private UnspecifiedResults(ContractCode code) {
        members = new MemberResolver(code);
    }

    /** Whether code that has passed the check uses such a member. */
    public static boolean arePossibleIn(ContractCode code) {
        UnspecifiedResults search = new UnspecifiedResults(code);
        ClassVisitor methods = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String type, String generic, String[] thrown) {
                return search.new Calls(name.equals("hashCode"));
            }
        };
        for (Bytes classFile : code.classes().values()) {
            new ClassReader(classFile.toArray()).accept(methods, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        }
        return search.isFound;
    }

    private final class Calls extends MethodVisitor {
        private final boolean isInHashCode;
        private String previous = "";

        Calls(boolean isInHashCode) {
            super(Opcodes.ASM9);
            this.isInHashCode = isInHashCode;
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            String substitute = members.substitute(owner, name, descriptor).orElse("");
            boolean isHashCode = substitute.equals(HASH_CODES)
                    || (name.equals("hashCode") && members.mayExposeIdentity(owner, name, descriptor));
            boolean mayEvaluateOtherElements = owner.startsWith("java/util/stream/")
                    && (name.startsWith("flatMap") || (name.equals("count") && !previous.equals("filter")));
            isFound |= substitute.startsWith(UNORDERED) || (isHashCode && !isInHashCode) || mayEvaluateOtherElements;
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
    }
}
