package org.tallystick.internal.code.check;

import org.objectweb.asm.Type;
import org.tallystick.internal.code.check.Problems.SourceLocation;

/** The current location in the class being checked, and the context shared by all rules. */
final class CheckSite {
    private final OwnClass type;
    private final MemberResolver members;
    private final Purity purity;
    private final Problems problems;
    private String file;
    private int line;

    CheckSite(OwnClass type, MemberResolver members, Purity purity, Problems problems) {
        this.type = type;
        this.members = members;
        this.purity = purity;
        this.problems = problems;
        this.file = type.name().replace('/', '.'); // for a class without debug information
    }

    OwnClass type() {
        return type;
    }

    MemberResolver members() {
        return members;
    }

    Purity purity() {
        return purity;
    }

    SourceLocation location() {
        return new SourceLocation(file, line);
    }

    void inFile(String name) {
        file = name;
    }

    void atLine(int number) {
        line = number;
    }

    void reject(String what, String advice) {
        problems.add(location(), what, advice);
    }

    void rejectFloatingPoint() {
        reject("floating point", Advice.insteadOf("java/lang/Double"));
    }

    /** Rejects bytecode that javac never generates. */
    void rejectBytecode(String what) {
        reject(what, CodeCheck.COMPILE_WITH_JAVAC);
    }

    /** Rejects a class, or an array of it, unless it belongs to the contract or is on the allow list. */
    void requireKnown(String name) {
        requireKnown(Type.getObjectType(name));
    }

    /** Like {@link #requireKnown(String)}, but reports nothing if the code is already rejected. */
    void requireKnownUnlessRejected(String name) {
        if (problems.isEmpty()) {
            requireKnown(name);
        }
    }

    /** Checks all classes in a descriptor: a class that only some JDKs have would load on only some nodes. */
    void requireKnown(Type used) {
        switch (used.getSort()) {
            case Type.METHOD -> {
                for (Type parameter : used.getArgumentTypes()) {
                    requireKnownValue(parameter);
                }
                requireKnownValue(used.getReturnType());
            }
            default -> requireKnownValue(used);
        }
    }

    private void requireKnownValue(Type used) {
        Type element = used.getSort() == Type.ARRAY ? used.getElementType() : used;
        if (element.getSort() == Type.FLOAT || element.getSort() == Type.DOUBLE) {
            rejectFloatingPoint();
        } else if (element.getSort() == Type.OBJECT && !members.isKnown(element.getInternalName())) {
            reject(element.getClassName(), adviceFor(element.getInternalName(), ""));
        }
    }

    /** Rejects a member that neither belongs to the contract nor is on the allow list. */
    void rejectMember(String owner, String name) {
        String simpleName = Problems.simpleName(owner);
        reject(name.equals("<init>") ? "new " + simpleName : simpleName + "." + name, adviceFor(owner, name));
    }

    private String adviceFor(String owner, String name) {
        if (!members.isKnown(owner) && !CodeCheck.isReserved(owner.replace('/', '.'))) {
            return Advice.exactly(owner.substring(0, Math.max(0, owner.lastIndexOf('/'))))
                    .or(() -> problems.adviceForOmitted(owner))
                    .orElse("put this class into the contract's jar; a node has no other classes to offer");
        }
        String outside = members.has(owner, AllowList.Trait.CATCHABLE) ? "java/lang/Throwable" : owner;
        for (String ancestor : members.ancestors(owner)) {
            String advice = Advice.exactly(ancestor + "/" + name).orElse(null);
            if (advice != null) {
                return advice;
            }
            outside = members.own(outside).isPresent() ? ancestor : outside;
        }
        return Advice.insteadOf(outside);
    }

    /** Rejects a string conversion that would fail for every object of the type. */
    void requireText(String operandType) {
        if (!members.mayBeValue(operandType)) {
            rejectText(operandType);
        }
    }

    void rejectText(String operandType) {
        reject(
                "the text of " + (operandType.startsWith("[") ? "an array" : Problems.simpleName(operandType)),
                "use its fields, or a toString that you wrote; this text can show the identity of an object");
    }
}
