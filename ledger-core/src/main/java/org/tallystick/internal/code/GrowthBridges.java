package org.tallystick.internal.code;

import java.util.LinkedHashMap;
import java.util.Map;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.tallystick.internal.code.check.Growth;

/**
 * Synthetic methods that hold the {@link GrowthCharges} of a class with a method that is too large for them. A call of a bridge
 * has the size of the call that it replaces, so code that was released without these charges still loads.
 */
final class GrowthBridges {
    private static final int ADDED_STACK = 8;

    private final String self;
    private final boolean isInterface;
    private final Map<Bridge, String> names = new LinkedHashMap<>();

    /** @param member the descriptor of the allowed member, of which the target may be the substitute */
    private record Bridge(Growth growth, String member, Invocation target) {}

    GrowthBridges(String self, boolean isInterface) {
        this.self = self;
        this.isInterface = isInterface;
    }

    /** Returns the call of a bridge that invokes the target and charges for its growth. */
    Invocation to(Invocation target, Growth growth, String member) {
        String name = names.computeIfAbsent(new Bridge(growth, member, target), any -> "lambda$growth$" + names.size());
        return new Invocation(Opcodes.INVOKESTATIC, self, name, target.staticDescriptor(), isInterface);
    }

    void writeTo(ClassVisitor out) {
        int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
        names.forEach((bridge, name) ->
                write(bridge, out.visitMethod(access, name, bridge.target().staticDescriptor(), null, null)));
    }

    private static void write(Bridge bridge, MethodVisitor out) {
        String descriptor = bridge.target().staticDescriptor();
        out.visitCode();
        int slots = 0;
        for (Type parameter : Type.getArgumentTypes(descriptor)) {
            out.visitVarInsn(parameter.getOpcode(Opcodes.ILOAD), slots);
            slots += parameter.getSize();
        }
        out.visitMethodInsn(
                Opcodes.INVOKESTATIC, SizeCharges.LIMITER, "current", "()L" + SizeCharges.LIMITER + ";", false);
        out.visitVarInsn(Opcodes.ASTORE, slots);
        GrowthCharges charges = new GrowthCharges(out, slots, slots + 1);
        charges.around(bridge.growth(), bridge.member(), () -> bridge.target().writeTo(out));
        out.visitInsn(Type.getReturnType(descriptor).getOpcode(Opcodes.IRETURN));
        out.visitMaxs(slots + ADDED_STACK, charges.maxLocals());
        out.visitEnd();
    }
}
