package org.tallystick.internal.code;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.tallystick.internal.code.check.Charge;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.internal.limiter.Sizes;
import org.tallystick.internal.limiter.ValueText;

/**
 * Emits bytecode that charges the {@link ExecutionLimiter} in advance for operations whose cost depends on their operands. Each
 * sequence is branch-free, and leaves the operand stack unchanged.
 */
final class SizeCharges {
    static final String LIMITER = Type.getInternalName(ExecutionLimiter.class);
    static final String VALUE_TEXT = Type.getInternalName(ValueText.class);
    static final String TO_TEXT = "(Ljava/lang/Object;)Ljava/lang/String;";

    private static final Type OBJECT = Type.getType(Object.class);
    private static final Type STRING = Type.getType(String.class);

    /** The JVM creates the inner arrays of a multidimensional one slowly, as if each were larger by this much. */
    private static final long BYTES_PER_INNER_ARRAY = 32;

    /** Members that read or modify their operands in place. They are charged steps but no memory. */
    private static final Set<String> IN_PLACE = Set.of(
            "arraycopy",
            "clear",
            "compare",
            "compareTo",
            "contains",
            "containsAll",
            "containsKey",
            "containsValue",
            "endsWith",
            "equals",
            "fill",
            "forEach",
            "frequency",
            "get",
            "getOrDefault",
            "hashCode",
            "indexOf",
            "lastIndexOf",
            "max",
            "min",
            "remove",
            "removeAll",
            "removeIf",
            "retainAll",
            "reverse",
            "startsWith");

    /** Members that call {@code equals} on their operands or the operands' elements. */
    private static final Set<String> USES_EQUALS = Set.of(
            "contains",
            "containsAll",
            "containsValue",
            "equals",
            "frequency",
            "indexOf",
            "lastIndexOf",
            "remove",
            "removeAll",
            "retainAll");

    private final MethodVisitor out;
    private final int limiterVariable;
    private final int firstSpare;
    private int maxLocals;

    /** An operand spilled to a spare local variable. */
    private record Operand(Type type, int variable) {
        boolean isObject() {
            return type.getSort() == Type.OBJECT || type.getSort() == Type.ARRAY;
        }
    }

    /** @param firstSpare the first unused local variable slot */
    SizeCharges(MethodVisitor out, int limiterVariable, int firstSpare) {
        this.out = out;
        this.limiterVariable = limiterVariable;
        this.firstSpare = firstSpare;
        this.maxLocals = firstSpare;
    }

    /** Returns the method's local variable count, including the temporaries used. */
    int maxLocals() {
        return maxLocals;
    }

    /**
     * Charges for a method or constructor call.
     *
     * @param call writes the call itself
     */
    void invocation(Charge charge, boolean hasReceiver, String owner, String name, String descriptor, Runnable call) {
        if (charge == Charge.NONE) {
            call.run();
            return;
        }
        List<Operand> arguments = store(Type.getArgumentTypes(descriptor));
        if (charge == Charge.STAGE) {
            stage(owner, arguments, call);
            return;
        } else if (charge == Charge.VIEW) {
            loadLimiter();
            call("beforeRangeView", "()V");
        }
        List<Operand> operands = new ArrayList<>(arguments);
        if (hasReceiver) {
            out.visitInsn(Opcodes.DUP);
            operands.add(storeAfter(arguments));
        }
        if (charge == Charge.ARITHMETIC) {
            arithmetic(operands);
        } else if (charge == Charge.HEAVY || charge == Charge.HEAVY_DEEP) {
            loadLimiter();
            sum(operands, charge == Charge.HEAVY ? "shallowSize" : "deepSize");
            call("compute", "(J)V");
        } else if (charge != Charge.LINK) {
            chargeOperands(charge, name, operands, arguments);
        }
        arguments.forEach(this::load);
        if (charge == Charge.CODEC) {
            passTopTo("coded");
        }
        call.run();
        if (charge == Charge.CODEC) {
            passTopTo("coded");
        } else if (charge == Charge.ARITHMETIC && Type.getReturnType(descriptor).getSort() >= Type.ARRAY) {
            passTopTo("computed");
        } else if (charge == Charge.LINK) {
            loadLimiter();
            out.visitInsn(Opcodes.SWAP);
            sum(operands, "links");
            call("link", "(Ljava/lang/Object;J)Ljava/lang/Object;");
            out.visitTypeInsn(Opcodes.CHECKCAST, Type.getReturnType(descriptor).getInternalName());
        }
    }

    private void arithmetic(List<Operand> operands) {
        loadLimiter();
        sum(operands, "digits");
        for (Operand operand : operands) {
            if (operand.type().equals(Type.INT_TYPE)) {
                loadLimiter();
                load(operand);
                call("digits", "(I)J");
                out.visitInsn(Opcodes.LADD);
            }
        }
        call("arithmetic", "(J)V");
    }

    /** Adds a stage to the stream on top of the stack. */
    private void stage(String streamType, List<Operand> arguments, Runnable call) {
        loadLimiter();
        out.visitInsn(Opcodes.SWAP);
        call("beforeStage", "(Ljava/lang/Object;)Ljava/lang/Object;");
        out.visitTypeInsn(Opcodes.CHECKCAST, streamType);
        arguments.forEach(this::load);
        call.run();
        passTopTo("afterStage");
    }

    /** Calls a method of the limiter with a copy of the object on top of the stack. */
    private void passTopTo(String method) {
        out.visitInsn(Opcodes.DUP);
        loadLimiter();
        out.visitInsn(Opcodes.SWAP);
        call(method, "(Ljava/lang/Object;)V");
    }

    private void chargeOperands(Charge charge, String name, List<Operand> operands, List<Operand> arguments) {
        loadLimiter();
        switch (charge) {
            case SIZE -> sum(operands, "shallowSize");
            case DEEP -> deepSum(name, operands, arguments);
            case ARGUMENTS, VIEW, CODEC -> sum(arguments, USES_EQUALS.contains(name) ? "keySize" : "deepSize");
            case PRODUCT -> product(operands, USES_EQUALS.contains(name) ? "searchedSize" : "deepSize");
            case COUNT -> {
                out.visitLdcInsn((long) Sizes.ELEMENT);
                load(arguments.stream()
                        .filter(argument -> argument.type().equals(Type.INT_TYPE))
                        .findFirst()
                        .orElseThrow());
                callStatic("arraySize", "(JI)J");
            }
            case RANGE -> {
                arguments.forEach(this::loadAsLong);
                callStatic("rangeSize", "(JJ)J");
            }
            default -> throw new IllegalStateException("no instructions for the charge " + charge);
        }
        call(IN_PLACE.contains(name) ? "scan" : "allocate", "(J)V");
    }

    /**
     * Charges for string concatenation, after converting the objects among its parts with {@link ValueText}.
     *
     * @param constants those of the recipe
     * @return the descriptor for the converted parts
     */
    String concatenation(String descriptor, Object[] constants) {
        Type[] types = Type.getArgumentTypes(descriptor);
        List<Operand> parts = store(types);
        for (int i = 0; i < types.length; i++) {
            if (parts.get(i).isObject() && !types[i].equals(STRING)) {
                load(parts.get(i));
                out.visitMethodInsn(Opcodes.INVOKESTATIC, VALUE_TEXT, "of", TO_TEXT, false);
                out.visitVarInsn(Opcodes.ASTORE, parts.get(i).variable());
                types[i] = STRING;
            }
        }
        long fixed = (long) Sizes.BOXED_ELEMENT * parts.size();
        for (Object constant : constants) {
            fixed += constant.toString().length();
        }
        loadLimiter();
        sum(parts, "deepSize");
        out.visitLdcInsn(fixed);
        out.visitInsn(Opcodes.LADD);
        call("allocate", "(J)V");
        parts.forEach(this::load);
        return Type.getMethodDescriptor(Type.getReturnType(descriptor), types);
    }

    /** Charges for a record's generated {@code equals}, {@code hashCode} or {@code toString}. */
    void recordMethod(String name, String descriptor, Object[] bootstrapArguments) {
        List<Operand> operands = store(Type.getArgumentTypes(descriptor));
        loadLimiter();
        out.visitLdcInsn((long) Sizes.BOXED_ELEMENT * bootstrapArguments.length);
        for (Object argument : bootstrapArguments) {
            if (argument instanceof Handle field && field.getDesc().length() > 1) { // otherwise it is a primitive
                loadLimiter();
                load(operands.get(0));
                out.visitFieldInsn(Opcodes.GETFIELD, field.getOwner(), field.getName(), field.getDesc());
                call(name.equals("equals") ? "comparedSize" : "deepSize", "(Ljava/lang/Object;)J");
                out.visitInsn(Opcodes.LADD);
            }
        }
        call(name.equals("toString") ? "print" : "scan", "(J)V");
        operands.forEach(this::load);
    }

    /** Charges for an array allocation, with one length per dimension on the stack. */
    void array(int dimensions, int elementBytes) {
        Type[] types = new Type[dimensions];
        Arrays.fill(types, Type.INT_TYPE);
        List<Operand> lengths = store(types);
        loadLimiter();
        out.visitLdcInsn((long) elementBytes);
        for (int i = dimensions - 1; i >= 0; i--) {
            load(lengths.get(i));
            callStatic("arraySize", "(JI)J");
            if (i > 0) {
                out.visitLdcInsn(BYTES_PER_INNER_ARRAY);
                out.visitInsn(Opcodes.LADD);
            }
        }
        call("allocate", "(J)V");
        lengths.forEach(this::load);
    }

    /** Charges for copying the string on top of the stack. */
    void copyOfText() {
        out.visitInsn(Opcodes.DUP);
        Operand text = storeAfter(List.of());
        loadLimiter();
        sum(List.of(text), "shallowSize");
        call("allocate", "(J)V");
    }

    /** Charges for the stack trace of a new exception. */
    void stackTrace() {
        loadLimiter();
        call("newException", "()V");
    }

    void allocate(int bytes) {
        loadLimiter();
        push(bytes);
        out.visitInsn(Opcodes.I2L);
        call("allocate", "(J)V");
    }

    private void sum(List<Operand> operands, String measure) {
        out.visitInsn(Opcodes.LCONST_0);
        for (Operand operand : operands) {
            if (operand.isObject()) {
                measure(operand, measure);
                out.visitInsn(Opcodes.LADD);
            }
        }
    }

    /** A search such as {@code contains} compares its last argument with the elements of the other operand. */
    private void deepSum(String name, List<Operand> operands, List<Operand> arguments) {
        if (!USES_EQUALS.contains(name)) {
            sum(operands, "deepSize");
        } else if (name.equals("equals")) {
            sum(operands, "comparedSize");
        } else {
            Operand wanted = arguments.get(arguments.size() - 1);
            sum(operands.stream().filter(operand -> !operand.equals(wanted)).toList(), "searchedSize");
            measure(wanted, "comparedSize");
            out.visitInsn(Opcodes.LADD);
        }
    }

    private void product(List<Operand> operands, String measure) {
        out.visitInsn(Opcodes.LCONST_0);
        for (Operand operand : operands) {
            if (operand.isObject()) {
                measure(operand, measure);
                callStatic("product", "(JJ)J");
            }
        }
    }

    private void measure(Operand operand, String measure) {
        loadLimiter();
        load(operand);
        call(measure, "(Ljava/lang/Object;)J");
    }

    /** Spills operands from the stack into temporaries, and returns them in order. */
    private List<Operand> store(Type[] types) {
        List<Operand> operands = new ArrayList<>();
        int next = firstSpare;
        for (Type type : types) {
            operands.add(new Operand(type, next));
            next += type.getSize();
        }
        maxLocals = Math.max(maxLocals, next);
        for (int i = types.length - 1; i >= 0; i--) {
            out.visitVarInsn(types[i].getOpcode(Opcodes.ISTORE), operands.get(i).variable());
        }
        return operands;
    }

    /** Spills one more object from the stack into a temporary. */
    private Operand storeAfter(List<Operand> stored) {
        int variable = firstSpare
                + stored.stream().mapToInt(operand -> operand.type().getSize()).sum();
        maxLocals = Math.max(maxLocals, variable + 1);
        out.visitVarInsn(Opcodes.ASTORE, variable);
        return new Operand(OBJECT, variable);
    }

    private void load(Operand operand) {
        out.visitVarInsn(operand.type().getOpcode(Opcodes.ILOAD), operand.variable());
    }

    private void loadAsLong(Operand number) {
        load(number);
        if (number.type().equals(Type.INT_TYPE)) {
            out.visitInsn(Opcodes.I2L);
        }
    }

    void loadLimiter() {
        out.visitVarInsn(Opcodes.ALOAD, limiterVariable);
    }

    void push(int value) {
        if (value <= Byte.MAX_VALUE) {
            out.visitIntInsn(Opcodes.BIPUSH, value);
        } else if (value <= Short.MAX_VALUE) {
            out.visitIntInsn(Opcodes.SIPUSH, value);
        } else {
            out.visitLdcInsn(value);
        }
    }

    /** Emits a call to the execution limiter. */
    void call(String name, String descriptor) {
        out.visitMethodInsn(Opcodes.INVOKEVIRTUAL, LIMITER, name, descriptor, false);
    }

    void callStatic(String name, String descriptor) {
        out.visitMethodInsn(Opcodes.INVOKESTATIC, LIMITER, name, descriptor, false);
    }
}
