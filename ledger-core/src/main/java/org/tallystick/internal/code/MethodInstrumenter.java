package org.tallystick.internal.code;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.tallystick.internal.code.check.Charge;
import org.tallystick.internal.code.check.Growth;
import org.tallystick.internal.code.check.MemberResolver;
import org.tallystick.internal.limiter.ExceptionMessages;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.internal.limiter.HashCodes;
import org.tallystick.internal.limiter.RecordMethods;
import org.tallystick.internal.limiter.Sizes;

/**
 * Instruments one method with calls to the {@link ExecutionLimiter}. Requires expanded frames.
 *
 * <p>All of the method's instructions are charged on entry and again at each exception handler; each backward jump is charged
 * for the instructions that it spans. This bounds every path, and straight-line code needs no counting.
 *
 * <p>Handlers are entered through trampolines at the end of the method, which no handler covers. An error that the limiter
 * throws there leaves the method, even if a handler covers itself.
 *
 * <p>The limiter and the call depth are stored in two extra local variables. Line numbers and variable names are preserved.
 */
final class MethodInstrumenter extends StepCounter {
    /** Approximates the JVM's cost of throwing and unwinding. */
    private static final int STEPS_PER_THROW = 500;

    /** Each multiple of this many variables and operands adds one to a frame's weight in the call depth. */
    private static final int SLOTS_PER_FRAME = 32;

    /** Class initialisation uses a lot of stack inside the JVM. */
    private static final int FRAMES_PER_INITIALISER = 4;

    private static final int ADDED_STACK = 8;
    private static final String HASH_CODES = Type.getInternalName(HashCodes.class);
    private static final String MESSAGES = Type.getInternalName(ExceptionMessages.class);
    private static final String RECORD_METHODS = Type.getInternalName(RecordMethods.class);

    private final ClassInstrumenter owner;
    private final StepCounter totals;
    private final String name;
    private final String descriptor;
    private final int limiterVariable;
    private final int depthVariable;
    private final int frames;
    private final SizeCharges charges;
    private final GrowthCharges growthCharges;
    private final Label prologue = new Label();
    private final Map<Label, Integer> stepsBefore = new HashMap<>();
    private final Map<Label, Label> handlerEntries = new LinkedHashMap<>();
    private final Map<Label, Frame> handlerFrames = new HashMap<>();
    private Label lastLabel;
    private int line;
    private boolean isGenerated;

    private record Frame(List<Object> locals, List<Object> stack) {}

    /** @param totals the totals from a previous pass over the method */
    MethodInstrumenter(ClassInstrumenter owner, MethodVisitor out, StepCounter totals, String name, String descriptor) {
        super(out);
        this.owner = owner;
        this.totals = totals;
        this.name = name;
        this.descriptor = descriptor;
        this.limiterVariable = totals.maxLocals();
        this.depthVariable = limiterVariable + 1;
        this.frames = (name.equals("<clinit>") ? FRAMES_PER_INITIALISER : 1)
                + (totals.maxLocals() + totals.maxStack()) / SLOTS_PER_FRAME;
        this.charges = new SizeCharges(out, limiterVariable, depthVariable + 1);
        this.growthCharges = new GrowthCharges(out, limiterVariable, depthVariable + 1);
    }

    @Override
    public void visitCode() {
        mv.visitCode();
        mv.visitLabel(prologue);
        charges.push(totals.steps());
        charges.push(frames);
        charges.callStatic("enter", "(II)L" + SizeCharges.LIMITER + ";");
        mv.visitInsn(Opcodes.DUP);
        mv.visitVarInsn(Opcodes.ASTORE, limiterVariable);
        charges.call("depth", "()I");
        mv.visitVarInsn(Opcodes.ISTORE, depthVariable);
        if (name.equals("<init>")) {
            charges.allocate(Sizes.HEADER + Sizes.ELEMENT * owner.instanceFields());
        }
    }

    @Override
    public void visitTryCatchBlock(Label start, Label end, Label handler, String type) {
        super.visitTryCatchBlock(start, end, handlerEntries.computeIfAbsent(handler, first -> new Label()), type);
    }

    @Override
    public void visitLabel(Label label) {
        stepsBefore.put(label, steps());
        lastLabel = label;
        super.visitLabel(label);
    }

    /** The first source line starts at the prologue, and again after it if a loop jumps back there. */
    @Override
    public void visitLineNumber(int number, Label start) {
        line = number;
        if (steps() == 0) {
            super.visitLineNumber(number, prologue);
        }
        if (steps() > 0 || totals.beginsWithJumpTarget()) {
            super.visitLineNumber(number, start);
        }
    }

    @Override
    public void visitLocalVariable(String variable, String type, String signature, Label start, Label end, int index) {
        boolean isFromTheStart = stepsBefore.getOrDefault(start, -1) == 0;
        super.visitLocalVariable(variable, type, signature, isFromTheStart ? prologue : start, end, index);
    }

    @Override
    public void visitFrame(int type, int localCount, Object[] locals, int stackCount, Object[] stack) {
        List<Object> all = new ArrayList<>(Arrays.asList(locals).subList(0, localCount));
        int slots = 0;
        for (Object local : all) {
            slots += Opcodes.LONG.equals(local) || Opcodes.DOUBLE.equals(local) ? 2 : 1;
        }
        if (slots > limiterVariable) {
            throw new IllegalArgumentException("a frame has more variables than its method");
        }
        for (; slots < limiterVariable; slots++) {
            all.add(Opcodes.TOP);
        }
        all.add(SizeCharges.LIMITER);
        all.add(Opcodes.INTEGER);
        Frame frame = new Frame(all, Arrays.asList(Arrays.copyOf(stack, stackCount)));
        if (handlerEntries.containsKey(lastLabel)) {
            handlerFrames.putIfAbsent(lastLabel, frame);
        }
        write(frame);
    }

    private void write(Frame frame) {
        Object[] locals = frame.locals().toArray();
        Object[] stack = frame.stack().toArray();
        mv.visitFrame(Opcodes.F_NEW, locals.length, locals, stack.length, stack);
    }

    @Override
    public void visitJumpInsn(int opcode, Label target) {
        chargeJumpBack(target);
        super.visitJumpInsn(opcode, target);
    }

    @Override
    public void visitTableSwitchInsn(int min, int max, Label otherwise, Label... targets) {
        chargeJumpBack(otherwise, targets);
        super.visitTableSwitchInsn(min, max, otherwise, targets);
    }

    @Override
    public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] targets) {
        chargeJumpBack(otherwise, targets);
        super.visitLookupSwitchInsn(otherwise, keys, targets);
    }

    private void chargeJumpBack(Label target, Label... others) {
        int earliest = stepsBefore.getOrDefault(target, Integer.MAX_VALUE);
        for (Label other : others) {
            earliest = Math.min(earliest, stepsBefore.getOrDefault(other, Integer.MAX_VALUE));
        }
        if (earliest != Integer.MAX_VALUE) {
            charges.loadLimiter();
            charges.push(steps() - earliest + 1);
            charges.call("step", "(I)V");
        }
    }

    @Override
    public void visitInsn(int opcode) {
        // The text that a record generates may contain identity hash codes, so its length must not be charged.
        if (opcode == Opcodes.ARETURN
                && !isGenerated
                && name.equals("toString")
                && descriptor.equals("()Ljava/lang/String;")) {
            charges.copyOfText(); // the JDK copies the string when printing a list of such objects
        }
        if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
            charges.loadLimiter();
            mv.visitVarInsn(Opcodes.ILOAD, depthVariable);
            charges.push(frames);
            charges.call("leave", "(II)V");
        }
        super.visitInsn(opcode);
    }

    @Override
    public void visitIntInsn(int opcode, int operand) {
        if (opcode == Opcodes.NEWARRAY) {
            charges.array(1, operand == Opcodes.T_BYTE || operand == Opcodes.T_BOOLEAN ? 1 : Sizes.ELEMENT);
        }
        super.visitIntInsn(opcode, operand);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        if (opcode == Opcodes.ANEWARRAY) {
            charges.array(1, Sizes.ELEMENT);
        }
        super.visitTypeInsn(opcode, type);
    }

    @Override
    public void visitMultiANewArrayInsn(String type, int dimensions) {
        charges.array(dimensions, Sizes.ELEMENT);
        super.visitMultiANewArrayInsn(type, dimensions);
    }

    @Override
    public void visitMethodInsn(int opcode, String type, String method, String signature, boolean isInterface) {
        boolean hasReceiver = opcode != Opcodes.INVOKESTATIC && !method.equals("<init>");
        Charge charge = owner.charge(type, method, signature);
        if (method.equals("<init>") && type.endsWith("Exception") && ClassNames.isProvided(ClassNames.binary(type))) {
            charges.stackTrace();
            if (type.startsWith("java/")) {
                registerMessage(signature);
            }
        }
        Growth growth = owner.growth(type, method, signature);
        Optional<String> factory = owner.substitute(type, method, signature).filter(any -> method.equals("<init>"));
        Runnable call = factory.isPresent()
                ? () -> callFactory(factory.get(), type, signature)
                : () -> call(new Invocation(opcode, type, method, signature, isInterface), growth);
        chargeGrowth(growth, signature, () -> charges.invocation(charge, hasReceiver, type, method, signature, call));
    }

    /** In a class with bridges, a constructor and a concatenation have only their charge, which counts each character once. */
    private void chargeGrowth(Growth growth, String signature, Runnable invocation) {
        growthCharges.around(owner.growthBridges().isEmpty() ? growth : Growth.NONE, signature, invocation);
    }

    private void call(Invocation member, Growth growth) {
        Invocation target = substituted(member);
        if (growth != Growth.NONE && owner.growthBridges().isPresent() && target.opcode() != Opcodes.INVOKESPECIAL) {
            if (target.opcode() == Opcodes.INVOKEINTERFACE
                    && MemberResolver.substitute(target.owner()).equals(target.owner())) {
                mv.visitInsn(Opcodes.NOP); // keeps the size, so that all nodes of a protocol accept the same methods
                mv.visitInsn(Opcodes.NOP);
            }
            target = owner.growthBridges().get().to(target, growth, member.descriptor());
        }
        super.visitMethodInsn(
                target.opcode(), target.owner(), target.name(), target.descriptor(), target.isInterface());
    }

    /** Returns the call of a method's substitute, or else the call itself. */
    private Invocation substituted(Invocation member) {
        String type = member.owner();
        String method = member.name();
        boolean isVirtual = member.opcode() == Opcodes.INVOKEVIRTUAL || member.opcode() == Opcodes.INVOKEINTERFACE;
        if (isVirtual && owner.mayExposeIdentity(type, method, member.descriptor())) {
            return method.equals("toString")
                    ? Invocation.ofStatic(SizeCharges.VALUE_TEXT, "textOfReceiver", SizeCharges.TO_TEXT)
                    : Invocation.ofStatic(HASH_CODES, "hashOfReceiver", "(Ljava/lang/Object;)I");
        }
        boolean hasReceiver = member.opcode() != Opcodes.INVOKESTATIC;
        return owner.substitute(type, method, member.descriptor())
                .map(holder -> Invocation.ofStatic(
                        holder, method, owner.replacement(type, method, member.descriptor(), hasReceiver)))
                .orElse(member);
    }

    /** Passes the message among the arguments of an exception's constructor through {@link ExceptionMessages}. */
    private void registerMessage(String signature) {
        boolean hasCause = signature.equals("(Ljava/lang/String;Ljava/lang/Throwable;)V");
        if (hasCause) {
            mv.visitInsn(Opcodes.SWAP);
        }
        if (hasCause || signature.equals("(Ljava/lang/String;)V")) {
            mv.visitMethodInsn(
                    Opcodes.INVOKESTATIC, MESSAGES, "register", "(Ljava/lang/String;)Ljava/lang/String;", false);
        }
        if (hasCause) {
            mv.visitInsn(Opcodes.SWAP);
        }
    }

    /**
     * Calls the substitute of a constructor, and drops the two references to the uninitialised object that {@code new} and
     * {@code dup} have left. The object is never initialised, so the verifier rejects any use of another reference to it.
     */
    private void callFactory(String substitute, String type, String signature) {
        String factory = "new" + type.substring(Math.max(type.lastIndexOf('/'), type.lastIndexOf('$')) + 1);
        String returning = Type.getMethodDescriptor(Type.getObjectType(type), Type.getArgumentTypes(signature));
        super.visitMethodInsn(Opcodes.INVOKESTATIC, substitute, factory, returning, false);
        mv.visitInsn(Opcodes.DUP_X2);
        mv.visitInsn(Opcodes.POP);
        mv.visitInsn(Opcodes.POP2);
    }

    @Override
    public void visitInvokeDynamicInsn(String method, String signature, Handle bootstrap, Object... arguments) {
        Object[] passed = arguments;
        Handle linker = bootstrap;
        switch (bootstrap.getOwner()) {
            case "java/lang/invoke/StringConcatFactory" -> {
                chargeGrowth(
                        Growth.RESULT,
                        signature,
                        () -> super.visitInvokeDynamicInsn(
                                method, charges.concatenation(signature, arguments), bootstrap, arguments));
                return;
            }
            case "java/lang/runtime/ObjectMethods" -> {
                charges.recordMethod(method, signature, arguments);
                isGenerated = true;
                linker = new Handle(Opcodes.H_INVOKESTATIC, RECORD_METHODS, "bootstrap", bootstrap.getDesc(), false);
            }
            case "java/lang/invoke/LambdaMetafactory" -> {
                passed = arguments.clone();
                passed[1] = owner.counted((Handle) arguments[1], signature, line);
            }
            default -> throw new IllegalArgumentException("it has the bootstrap method " + bootstrap.getName());
        }
        super.visitInvokeDynamicInsn(method, signature, linker, passed);
    }

    @Override
    public void visitMaxs(int stack, int locals) {
        handlerEntries.forEach((handler, entry) -> {
            if (!handlerFrames.containsKey(handler)) {
                throw new IllegalArgumentException("a handler has no stack map frame");
            }
            mv.visitLabel(entry);
            write(handlerFrames.get(handler));
            mv.visitInsn(Opcodes.DUP);
            charges.loadLimiter();
            mv.visitInsn(Opcodes.SWAP);
            mv.visitVarInsn(Opcodes.ILOAD, depthVariable);
            charges.push(STEPS_PER_THROW + totals.steps());
            charges.call("caught", "(Ljava/lang/Object;II)V");
            mv.visitJumpInsn(Opcodes.GOTO, handler);
        });
        super.visitMaxs(stack + ADDED_STACK, Math.max(charges.maxLocals(), growthCharges.maxLocals()));
    }
}
