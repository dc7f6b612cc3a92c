package org.tallystick.internal.code.check;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.tallystick.internal.code.check.AllowList.Trait;
import org.tallystick.internal.code.check.CallRules.Invocation;
import org.tallystick.internal.code.check.MemberResolver.Target;
import org.tallystick.internal.code.check.Operand.Origin;
import org.tallystick.internal.code.check.Problems.SourceLocation;

/** Checks the instructions of one method. Each rule looks at the operands before the instruction is applied to them. */
final class MethodCheck extends MethodVisitor {
    static final String THREAD_ADVICE = Advice.insteadOf("java/lang/Thread");

    private static final String ERROR_ADVICE =
            "catch ContractRevert or RuntimeException, or use finally; an Error occurs at a different point on each node";
    private static final String THROWABLE = "java/lang/Throwable";
    private static final Set<String> MAY_BE_A_REVERT =
            Set.of(THROWABLE, "java/lang/Exception", "org/tallystick/contract/ContractRevert");

    private final CheckSite site;
    private final MemberResolver members;
    private final CallRules calls;
    private final OperandStack stack;
    private final String method;
    private final String node;
    private final Map<String, Integer> lines;
    private final Map<Label, String> forbiddenHandlers = new HashMap<>();
    private String forbiddenCatch;

    /** The handlers for {@code Throwable} so far that are not known to belong to a try-with-resources statement. */
    private final Deque<SourceLocation> throwableHandlers = new ArrayDeque<>();

    /**
     * Creates a checker for one method.
     *
     * @param method the method's {@link AllowList#key}
     * @param lines receives the method's first line number and the line of each field's first assignment
     */
    MethodCheck(CheckSite site, String method, OperandStack stack, Map<String, Integer> lines) {
        super(Opcodes.ASM9, stack);
        this.site = site;
        this.members = site.members();
        this.calls = new CallRules(site);
        this.stack = stack;
        this.method = method;
        this.node = Purity.method(site.type().name(), method);
        this.lines = lines;
        site.atLine(0);
        site.purity().calls(Purity.any(method), node);
    }

    @Override
    public void visitLineNumber(int line, Label start) {
        site.atLine(line);
        lines.putIfAbsent(method, line);
    }

    @Override
    public void visitTryCatchBlock(Label start, Label end, Label handler, String type) {
        if (type != null && !members.has(type, Trait.CATCHABLE)) { // a null type means 'finally'
            forbiddenHandlers.put(handler, type);
        }
        super.visitTryCatchBlock(start, end, handler, type);
    }

    @Override
    public void visitLabel(Label label) {
        forbiddenCatch = forbiddenHandlers.remove(label);
        super.visitLabel(label);
    }

    /** A frame follows the label and the line number of its instruction, so a handler is reported here. */
    @Override
    public void visitFrame(int kind, int localCount, Object[] localTypes, int stackCount, Object[] stackTypes) {
        if (THROWABLE.equals(forbiddenCatch)) {
            throwableHandlers.push(site.location());
        } else if (forbiddenCatch != null) {
            site.reject(
                    "catching " + Problems.simpleName(forbiddenCatch),
                    forbiddenCatch.endsWith("Exception")
                            ? "test for the case beforehand, or catch RuntimeException; JDKs differ in what they throw"
                            : ERROR_ADVICE);
        } else {
            requireKnown(stackCount, stackTypes);
        }
        requireKnown(localCount, localTypes);
        super.visitFrame(kind, localCount, localTypes, stackCount, stackTypes);
    }

    /** The verifier may load these classes. Report a forbidden one once, not at every branch. */
    private void requireKnown(int count, Object[] types) {
        for (int i = 0; i < count; i++) {
            if (types[i] instanceof String name) {
                site.requireKnownUnlessRejected(name);
            }
        }
    }

    @Override
    public void visitInsn(int opcode) {
        boolean isFloatConstant = opcode >= Opcodes.FCONST_0 && opcode <= Opcodes.DCONST_1;
        boolean isFloatConversion = opcode >= Opcodes.I2F && opcode <= Opcodes.D2F && opcode != Opcodes.L2I;
        if (isFloatConstant || isFloatConversion) { // sufficient, as arithmetic needs a source for its operands
            site.rejectFloatingPoint();
        } else if (opcode == Opcodes.MONITORENTER) {
            site.reject("synchronized", THREAD_ADVICE);
        } else if (opcode == Opcodes.ATHROW
                && MAY_BE_A_REVERT.contains(stack.peek(0).type())) {
            // Its reason could leak a comparator's captured values, which the immutability check cannot see.
            site.purity().effect(node, site.location(), "throwing what may be a ContractRevert");
        } else if (opcode == Opcodes.IALOAD) {
            stack.setOrigin(1, Origin.ANY); // reading is safe even for a compiler-generated array
        } else if (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE) {
            Operand array = stack.peek(opcode == Opcodes.LASTORE || opcode == Opcodes.DASTORE ? 3 : 2);
            if (array.origin() != Origin.NEW_ARRAY) {
                site.purity().effect(node, site.location(), "changing an array");
            }
        }
        super.visitInsn(opcode);
    }

    @Override
    public void visitIntInsn(int opcode, int operand) {
        if (opcode == Opcodes.NEWARRAY && (operand == Opcodes.T_FLOAT || operand == Opcodes.T_DOUBLE)) {
            site.rejectFloatingPoint();
        }
        super.visitIntInsn(opcode, operand);
    }

    @Override
    public void visitLdcInsn(Object value) {
        if (value instanceof Float || value instanceof Double) {
            site.rejectFloatingPoint();
        } else if (value instanceof Type type && type.getSort() != Type.METHOD) {
            site.requireKnown(type);
        } else if (!(value instanceof String || value instanceof Number)) {
            site.rejectBytecode("a method handle as a constant");
        }
        super.visitLdcInsn(value);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        site.requireKnown(type);
        super.visitTypeInsn(opcode, type);
    }

    @Override
    public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
        site.requireKnown(descriptor);
        super.visitMultiANewArrayInsn(descriptor, dimensions);
    }

    @Override
    public void visitJumpInsn(int opcode, Label target) {
        boolean comparesIdentity = opcode == Opcodes.IF_ACMPEQ || opcode == Opcodes.IF_ACMPNE;
        if (comparesIdentity && !hasCertainIdentity(stack.peek(0)) && !hasCertainIdentity(stack.peek(1))) {
            site.reject(
                    "== on objects", "use equals; whether equal values are one object depends on the host's caches");
        }
        super.visitJumpInsn(opcode, target);
    }

    private boolean hasCertainIdentity(Operand operand) {
        return members.isEnum(operand.type())
                || operand.type().equals("java/lang/Class")
                || (operand.origin() == Origin.THIS && method.startsWith("equals "));
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        String field = AllowList.key(name, descriptor);
        Target target = members.resolve(owner, field);
        boolean isWrite = opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC;
        boolean isCompilerArray = false;
        if (target instanceof Target.Own own) {
            OwnClass declarer = own.declarer();
            if (isWrite) {
                checkWrite(opcode, declarer, name, descriptor);
            }
            isCompilerArray = OwnClass.isCompilerArray(declarer.members().get(field), descriptor)
                    && !isInitialiser("<clinit> ", declarer);
        } else if (target instanceof Target.Forbidden || opcode != Opcodes.GETSTATIC) {
            site.rejectMember(owner, name);
        }
        super.visitFieldInsn(opcode, owner, name, descriptor);
        if (isCompilerArray && !isWrite) {
            stack.setOrigin(0, Origin.COMPILER_ARRAY);
        }
    }

    private void checkWrite(int opcode, OwnClass declarer, String name, String descriptor) {
        String field = AllowList.key(name, descriptor);
        boolean initialises = opcode == Opcodes.PUTSTATIC
                ? isInitialiser("<clinit> ", declarer)
                : isInitialiser("<init> ", declarer)
                        && stack.peek(Type.getType(descriptor).getSize()).origin() == Origin.THIS;
        if (declarer.name().equals(site.type().name())) {
            lines.putIfAbsent(field, site.location().line());
        }
        if (!initialises) {
            site.purity().effect(node, site.location(), "changing the field " + name);
            if (declarer.declares(field, Opcodes.ACC_FINAL)) {
                site.rejectBytecode("a second assignment to the final field " + name);
            }
        }
    }

    private boolean isInitialiser(String name, OwnClass type) {
        return method.startsWith(name) && type.name().equals(site.type().name());
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        int kind = switch (opcode) {
            case Opcodes.INVOKESTATIC -> Opcodes.H_INVOKESTATIC;
            case Opcodes.INVOKESPECIAL -> Opcodes.H_INVOKESPECIAL;
            default -> Opcodes.H_INVOKEVIRTUAL;
        };
        List<Operand> operands = new ArrayList<>();
        int slots = OperandStack.argumentSlots(descriptor) + (opcode == Opcodes.INVOKESTATIC ? 0 : 1);
        for (int depth = slots - 1; depth >= 0; depth--) {
            operands.add(stack.peek(depth));
        }
        calls.check(node, new Invocation(kind, owner, name, descriptor, operands));
        if (owner.equals(THROWABLE) && name.equals("addSuppressed")) {
            acceptResourceHandlers();
        }
        if (owner.startsWith("[")) {
            site.requireKnown(owner);
            stack.setOrigin(0, Origin.ANY); // the call is clone(), which is safe even for a compiler-generated array
        }
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    }

    /**
     * For each resource, javac writes two handlers and then calls {@code addSuppressed}. Safety does not depend on recognising
     * them: the execution limiter lets no handler see an {@link Error}.
     */
    private void acceptResourceHandlers() {
        throwableHandlers.poll();
        throwableHandlers.poll();
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        site.requireKnown(Type.getMethodType(descriptor));
        super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
        switch (bootstrap.getOwner() + "." + bootstrap.getName()) {
            case "java/lang/invoke/LambdaMetafactory.metafactory" ->
                stack.set(0, stack.peek(0).asLambda(calls.checkLambda(name, descriptor, arguments)));
            case "java/lang/invoke/StringConcatFactory.makeConcatWithConstants" ->
                calls.checkConcatenation(descriptor, arguments);
            case "java/lang/runtime/ObjectMethods.bootstrap" -> calls.checkRecordMethod(method, name, arguments);
            case "java/lang/invoke/LambdaMetafactory.altMetafactory" ->
                site.reject(
                        "a lambda that is serializable or has several interfaces", "use a plain lambda, or a class");
            default ->
                site.rejectBytecode("the bootstrap method " + Problems.simpleName(bootstrap.getOwner()) + "."
                        + bootstrap.getName());
        }
    }

    @Override
    public void visitEnd() {
        if (stack.hasLostCompilerArray()) {
            site.rejectBytecode("another use of the array of an enum or a switch than to read it");
        }
        if (!forbiddenHandlers.isEmpty()) {
            site.rejectBytecode("a handler in the middle of an instruction");
        }
        for (SourceLocation handler : throwableHandlers) {
            site.atLine(handler.line());
            site.reject("catching Throwable", ERROR_ADVICE);
        }
    }
}
