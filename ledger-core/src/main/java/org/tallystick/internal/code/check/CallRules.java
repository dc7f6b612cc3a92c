package org.tallystick.internal.code.check;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.tallystick.internal.code.check.AllowList.Condition;
import org.tallystick.internal.code.check.AllowList.Trait;
import org.tallystick.internal.code.check.MemberResolver.Target;
import org.tallystick.internal.code.check.Operand.Origin;

/** Checks direct calls, method references and invokedynamic call sites. */
final class CallRules {
    private static final String EQUALS = AllowList.key("equals", "(Ljava/lang/Object;)Z");
    private static final Set<String> RECORD_METHODS =
            Set.of(MemberResolver.HASH_CODE, MemberResolver.TO_STRING, EQUALS);

    private final CheckSite site;
    private final MemberResolver members;

    CallRules(CheckSite site) {
        this.site = site;
        this.members = site.members();
    }

    /**
     * A call of a method or constructor.
     *
     * @param kind the tag of a method handle, such as {@link Opcodes#H_INVOKESTATIC}
     * @param operands the receiver, if there is one, and the arguments
     */
    record Invocation(int kind, String owner, String name, String descriptor, List<Operand> operands) {
        String member() {
            return AllowList.key(name, descriptor);
        }

        boolean isVirtual() {
            return kind == Opcodes.H_INVOKEVIRTUAL || kind == Opcodes.H_INVOKEINTERFACE;
        }

        Operand firstArgument() {
            return operands.get(kind == Opcodes.H_INVOKESTATIC ? 0 : 1);
        }
    }

    /** Checks a call, and adds it to the call graph. */
    void check(String caller, Invocation call) {
        String member = call.member();
        Target target = members.resolve(call.owner(), member);
        if (member.equals(MemberResolver.HASH_CODE) && !mayHaveHashCode(call, target)) {
            site.reject(Problems.simpleName(call.owner()) + ".hashCode", Advice.insteadOf("java/lang/Object/hashCode"));
        } else if (target instanceof Target.Own own) {
            OwnClass declarer = own.declarer();
            boolean isFixed = !call.isVirtual()
                    || declarer.is(Opcodes.ACC_FINAL)
                    || declarer.declares(member, Opcodes.ACC_FINAL | Opcodes.ACC_PRIVATE);
            boolean isDefault = declarer.is(Opcodes.ACC_INTERFACE) && !declarer.declares(member, Opcodes.ACC_STATIC);
            site.purity()
                    .calls(caller, isFixed && !isDefault ? Purity.method(declarer.name(), member) : Purity.any(member));
            if (member.equals(MemberResolver.TO_STRING) && call.kind() != Opcodes.H_INVOKESTATIC) {
                checkText(call);
            }
        } else if (target instanceof Target.Allowed allowed) {
            checkCondition(allowed.member().condition(), caller, call);
            if (!allowed.member().pure()) {
                site.purity().effect(caller, site.location(), Problems.simpleName(call.owner()) + "." + call.name());
            } else if (call.isVirtual() && members.has(allowed.declarer(), Trait.SUPERTYPE)) {
                site.purity().calls(caller, Purity.any(member));
            }
        } else {
            site.rejectMember(call.owner(), call.name());
        }
    }

    /** A virtual call is checked again when it runs. {@code super.hashCode()} is not, so it must reach the contract's method. */
    private boolean mayHaveHashCode(Invocation call, Target target) {
        if (!call.isVirtual()) {
            return target instanceof Target.Own own
                    && own.declarer().declares(MemberResolver.HASH_CODE, Opcodes.ACC_PUBLIC);
        }
        String receiver = call.operands().get(0).type();
        return members.own(receiver).isPresent() || members.mayBeValue(receiver);
    }

    /** Checks the last operand. {@code super.toString()} runs the owner's method regardless of the receiver. */
    private void checkText(Invocation call) {
        if (call.kind() != Opcodes.H_INVOKESPECIAL || !call.member().equals(MemberResolver.TO_STRING)) {
            site.requireText(call.operands().get(call.operands().size() - 1).type());
        } else if (!members.isText(call.owner())) {
            site.rejectText(call.owner());
        }
    }

    private void checkCondition(Condition condition, String caller, Invocation call) {
        String what = Problems.simpleName(call.owner()) + "." + call.name();
        switch (condition) {
            case ALWAYS -> {}
            case PRINTS -> checkText(call);
            case KEY -> {
                if (call.firstArgument().origin() == Origin.LAMBDA) {
                    site.purity().require(call.firstArgument().lambda());
                } else {
                    site.reject(what, "write the key here, as a lambda or method reference, so that it can be checked");
                }
            }
            case IN_EQUALS -> {
                if (!caller.equals(Purity.method(site.type().name(), EQUALS))) {
                    site.rejectMember(call.owner(), call.name());
                }
            }
        }
    }

    /**
     * Checks a lambda or method reference.
     *
     * @param name the interface method name
     * @param descriptor the call site descriptor, from captured values to the interface
     * @param arguments the bootstrap arguments: erased method type, implementation, and instantiated method type
     * @return the lambda's node in the call graph
     */
    String checkLambda(String name, String descriptor, Object[] arguments) {
        Type erased = (Type) arguments[0];
        Handle body = (Handle) arguments[1];
        Type actual = (Type) arguments[2];
        String implemented = Type.getReturnType(descriptor).getInternalName();
        if (members.isKnown(implemented) && members.own(implemented).isEmpty()) {
            ClassCheck.requireSupertype(site, implemented);
        }
        site.requireKnown(erased);
        site.requireKnown(actual);
        String lambda = site.purity().lambda();
        site.purity().calls(Purity.any(AllowList.key(name, erased.getDescriptor())), lambda);
        if (body.getTag() < Opcodes.H_INVOKEVIRTUAL) {
            site.rejectBytecode("a handle of a field");
            return lambda;
        }
        // The JVM casts each operand to the type declared here. The rules treat every primitive as a Long.
        List<Operand> operands = Stream.of(Type.getType(descriptor), actual)
                .flatMap(method -> Arrays.stream(method.getArgumentTypes()))
                .map(type -> Operand.of(type.getSort() < Type.ARRAY ? "java/lang/Long" : type.getInternalName()))
                .toList();
        check(lambda, new Invocation(body.getTag(), body.getOwner(), body.getName(), body.getDesc(), operands));
        return lambda;
    }

    /** Checks the operands of a string concatenation. The JVM has verified that they match the descriptor. */
    void checkConcatenation(String descriptor, Object[] constants) {
        for (Type part : Type.getArgumentTypes(descriptor)) {
            if (part.getSort() >= Type.ARRAY) {
                site.requireText(part.getInternalName());
            }
        }
        for (Object constant : constants) {
            if (!(constant instanceof String)) {
                site.rejectBytecode("a constant in a concatenation that is not a string");
            }
        }
    }

    /**
     * Checks that a record's generated {@code equals}, {@code hashCode} or {@code toString} appears only in the corresponding
     * method, so that the call rules cannot be bypassed.
     */
    void checkRecordMethod(String enclosing, String name, Object[] arguments) {
        OwnClass type = site.type();
        boolean isAsJavacWrites = type.isRecord()
                && RECORD_METHODS.contains(enclosing)
                && enclosing.startsWith(name + " ")
                && type.declares(enclosing, Opcodes.ACC_FINAL)
                && !type.declares(enclosing, Opcodes.ACC_STATIC)
                && Type.getObjectType(type.name()).equals(arguments[0]);
        for (int i = 2; i < arguments.length; i++) {
            isAsJavacWrites &= arguments[i] instanceof Handle getter
                    && getter.getTag() == Opcodes.H_GETFIELD
                    && getter.getOwner().equals(type.name());
        }
        if (!isAsJavacWrites) {
            site.rejectBytecode("a generated method of a record in another place");
        }
    }
}
