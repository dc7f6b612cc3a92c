package org.tallystick.internal.code;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.tallystick.internal.code.check.BoundedReader;
import org.tallystick.internal.code.check.Charge;
import org.tallystick.internal.code.check.Growth;
import org.tallystick.internal.code.check.MemberResolver;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;

/**
 * Instruments all methods of a class with calls to the {@link ExecutionLimiter}. The result depends only on the code, not on
 * the JDK.
 */
final class ClassInstrumenter extends ClassVisitor {
    /** Maximum number of local variables and operands per method. Bounds the work of expanding stack map frames. */
    private static final int MAX_SLOTS = 1_000;

    private final MemberResolver members;
    private final Map<String, StepCounter> methods = new HashMap<>();
    private final List<Bridge> bridges = new ArrayList<>();
    private final String self;
    private final boolean isInterface;
    private final boolean metersIterators;
    private final Optional<GrowthBridges> growthBridges;
    private int instanceFields;

    /** A synthetic method that wraps a method reference, like a lambda body. */
    private record Bridge(String name, String descriptor, Handle target, int line) {}

    private ClassInstrumenter(
            ClassReader reader, ClassWriter out, MemberResolver members, boolean metersIterators, boolean isCompact) {
        super(Opcodes.ASM9, new TypeSubstitution(new AnnotationFilter(out), members));
        this.members = members;
        this.metersIterators = metersIterators;
        this.self = reader.getClassName();
        this.isInterface = (reader.getAccess() & Opcodes.ACC_INTERFACE) != 0;
        this.growthBridges = isCompact ? Optional.of(new GrowthBridges(self, isInterface)) : Optional.empty();
    }

    /** Returns the instrumented class files of code that has passed the check, or throws {@link InvalidCodeException}. */
    static SortedMap<String, byte[]> instrument(ContractCode code) {
        MemberResolver members = new MemberResolver(code);
        boolean metersIterators = MethodReferences.in(code).stream()
                .anyMatch(call ->
                        call.name().equals("remove") && call.descriptor().equals("()V"));
        SortedMap<String, byte[]> classes = new TreeMap<>();
        code.classes().forEach((name, file) -> classes.put(name, instrument(name, file, members, metersIterators)));
        return classes;
    }

    private static byte[] instrument(String name, Bytes classFile, MemberResolver members, boolean metersIterators) {
        try {
            try {
                return rewrite(classFile, members, metersIterators, /* isCompact= */ false);
            } catch (MethodTooLargeException e) {
                return rewrite(classFile, members, metersIterators, /* isCompact= */ true);
            }
        } catch (MethodTooLargeException e) {
            throw new InvalidCodeException(
                    name,
                    "the method " + name + "." + e.getMethodName()
                            + " is too large after instrumentation; split it into smaller ones");
        } catch (ClassTooLargeException e) {
            throw new InvalidCodeException(
                    name, "the class " + name + " is too large after instrumentation; split it into smaller ones");
        } catch (RuntimeException e) { // ASM does not validate its input
            throw new InvalidCodeException(name, "the class file of " + name + " cannot be used: " + e.getMessage());
        }
    }

    private static byte[] rewrite(Bytes classFile, MemberResolver members, boolean metersIterators, boolean isCompact) {
        ClassReader reader = BoundedReader.of(classFile);
        ClassWriter out = new ClassWriter(0);
        ClassInstrumenter instrumenter = new ClassInstrumenter(reader, out, members, metersIterators, isCompact);
        reader.accept(instrumenter.new SizingPass(), ClassReader.SKIP_DEBUG);
        BoundedReader.of(classFile).accept(instrumenter, ClassReader.EXPAND_FRAMES);
        return out.toByteArray();
    }

    /** The first pass, which measures each method. */
    private final class SizingPass extends ClassVisitor {
        SizingPass() {
            super(Opcodes.ASM9);
        }

        @Override
        public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
            instanceFields += (access & Opcodes.ACC_STATIC) == 0 ? 1 : 0;
            return null;
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] thrown) {
            StepCounter counter = new StepCounter(null);
            if (methods.put(name + type, counter) != null) {
                throw new IllegalArgumentException("it has the method " + name + " twice");
            }
            return counter;
        }
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
        StepCounter whole = methods.get(name + descriptor);
        if (whole.exceedsItsLocals()) {
            throw new IllegalArgumentException(name + " uses more variables than it declares");
        } else if (whole.maxLocals() + whole.maxStack() > MAX_SLOTS) {
            throw new IllegalArgumentException(name + " has more than " + MAX_SLOTS + " variables and operands");
        }
        MethodVisitor out = super.visitMethod(access, name, descriptor, signature, thrown);
        // Reading a static field can trigger an arbitrarily long chain of class initialisers.
        return whole.isTrivial() && !name.equals("toString") && !name.equals("<clinit>")
                ? out
                : new MethodInstrumenter(this, out, whole, name, descriptor);
    }

    int instanceFields() {
        return instanceFields;
    }

    Charge charge(String owner, String name, String descriptor) {
        return members.charge(owner, name, descriptor);
    }

    Growth growth(String owner, String name, String descriptor) {
        return members.growth(owner, name, descriptor);
    }

    /** Present if the class is too large for charging growth inline. */
    Optional<GrowthBridges> growthBridges() {
        return growthBridges;
    }

    boolean mayExposeIdentity(String owner, String name, String descriptor) {
        return members.mayExposeIdentity(owner, name, descriptor);
    }

    /** The substitute of {@code iterator} only meters {@code remove}, so code that never calls that keeps the JDK's fast loops. */
    Optional<String> substitute(String owner, String name, String descriptor) {
        return name.equals("iterator") && !metersIterators
                ? Optional.empty()
                : members.substitute(owner, name, descriptor);
    }

    /** The descriptor of the static method that replaces a member. */
    String replacement(String owner, String name, String descriptor, boolean hasReceiver) {
        return hasReceiver
                ? "(L" + members.declarer(owner, name, descriptor) + ";" + descriptor.substring(1)
                : descriptor;
    }

    /**
     * Returns the target for a lambda or method reference. A JDK or core method is called through a bridge in this class, so
     * that it is metered when a stream calls it.
     *
     * @param factory the descriptor of the instruction that makes the lambda from what it captures
     */
    Handle counted(Handle target, String factory, int line) {
        boolean isOwn =
                !target.getOwner().startsWith("[") && !ClassNames.isProvided(ClassNames.binary(target.getOwner()));
        if (isOwn
                && !mayExposeIdentity(target.getOwner(), target.getName(), target.getDesc())
                && charge(target.getOwner(), target.getName(), target.getDesc()) == Charge.NONE
                && substitute(target.getOwner(), target.getName(), target.getDesc())
                        .isEmpty()) {
            return target;
        }
        Type owner = Type.getObjectType(target.getOwner());
        boolean isConstructor = target.getTag() == Opcodes.H_NEWINVOKESPECIAL;
        List<Type> parameters = new ArrayList<>(Arrays.asList(Type.getArgumentTypes(target.getDesc())));
        if (!isConstructor && target.getTag() != Opcodes.H_INVOKESTATIC) {
            parameters.add(0, owner);
        }
        Type[] captured = Type.getArgumentTypes(factory);
        for (int i = 0; i < captured.length; i++) {
            parameters.set(i, captured[i]); // the JVM requires exact types for a static method
        }
        Type result = isConstructor ? owner : Type.getReturnType(target.getDesc());
        Bridge bridge = new Bridge(
                "lambda$counted$" + bridges.size(),
                Type.getMethodDescriptor(result, parameters.toArray(Type[]::new)),
                target,
                line);
        bridges.add(bridge);
        return new Handle(Opcodes.H_INVOKESTATIC, self, bridge.name(), bridge.descriptor(), isInterface);
    }

    @Override
    public void visitEnd() {
        for (Bridge bridge : bridges) {
            StepCounter whole = new StepCounter(null);
            write(bridge, whole);
            int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
            MethodVisitor out = super.visitMethod(access, bridge.name(), bridge.descriptor(), null, null);
            write(bridge, new MethodInstrumenter(this, out, whole, bridge.name(), bridge.descriptor()));
        }
        growthBridges.ifPresent(written -> written.writeTo(cv));
        super.visitEnd();
    }

    private static void write(Bridge bridge, MethodVisitor out) {
        Handle target = bridge.target();
        out.visitCode();
        Label start = new Label();
        out.visitLabel(start);
        out.visitLineNumber(bridge.line(), start);
        if (target.getTag() == Opcodes.H_NEWINVOKESPECIAL) {
            out.visitTypeInsn(Opcodes.NEW, target.getOwner());
            out.visitInsn(Opcodes.DUP);
        }
        int slots = 0;
        for (Type parameter : Type.getArgumentTypes(bridge.descriptor())) {
            out.visitVarInsn(parameter.getOpcode(Opcodes.ILOAD), slots);
            slots += parameter.getSize();
        }
        int opcode = switch (target.getTag()) {
            case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
            case Opcodes.H_INVOKEVIRTUAL -> Opcodes.INVOKEVIRTUAL;
            case Opcodes.H_INVOKEINTERFACE -> Opcodes.INVOKEINTERFACE;
            default -> Opcodes.INVOKESPECIAL;
        };
        out.visitMethodInsn(opcode, target.getOwner(), target.getName(), target.getDesc(), target.isInterface());
        out.visitInsn(Type.getReturnType(bridge.descriptor()).getOpcode(Opcodes.IRETURN));
        out.visitMaxs(slots + 2, slots);
        out.visitEnd();
    }
}
