package org.tallystick.internal.code.check;

import org.objectweb.asm.Type;
import org.tallystick.internal.code.check.Problems.Place;

/** The place in a class that is being checked, and what all rules need there. */
final class Site {
    private final OwnClass type;
    private final Members members;
    private final Purity purity;
    private final Problems problems;
    private String file;
    private int line;

    Site(OwnClass type, Members members, Purity purity, Problems problems) {
        this.type = type;
        this.members = members;
        this.purity = purity;
        this.problems = problems;
        this.file = type.name().replace('/', '.'); // for a class without debug information
    }

    OwnClass type() {
        return type;
    }

    Members members() {
        return members;
    }

    Purity purity() {
        return purity;
    }

    Place place() {
        return new Place(file, line);
    }

    void inFile(String name) {
        file = name;
    }

    void atLine(int number) {
        line = number;
    }

    void refuse(String what, String advice) {
        problems.add(place(), what, advice);
    }

    void refuseFloatingPoint() {
        refuse("floating point", Advice.insteadOf("java/lang/Double"));
    }

    /** Refuses what only a tool other than javac 17 or later, with {@code --release 17}, writes. */
    void refuseByteCode(String what) {
        refuse(what, CodeCheck.COMPILE_WITH_JAVAC);
    }

    /** Refuses a class, or an array of it, unless it is the contract's own or on the allow list. */
    void requireKnown(String name) {
        requireKnown(Type.getObjectType(name));
    }

    /** The same, but silent when the code is refused anyway. */
    void requireKnownUnlessRefused(String name) {
        if (problems.isEmpty()) {
            requireKnown(name);
        }
    }

    /** The same for all classes in a descriptor: one that only some JDKs have would load on some nodes only. */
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
            refuseFloatingPoint();
        } else if (element.getSort() == Type.OBJECT && !members.isKnown(element.getInternalName())) {
            refuse(element.getClassName(), adviceFor(element.getInternalName(), ""));
        }
    }

    /** Refuses a member that is neither the contract's own nor on the allow list. */
    void refuseMember(String owner, String name) {
        String simpleName = Problems.simpleName(owner);
        refuse(name.equals("<init>") ? "new " + simpleName : simpleName + "." + name, adviceFor(owner, name));
    }

    private String adviceFor(String owner, String name) {
        if (!members.isKnown(owner) && !CodeCheck.isReserved(owner.replace('/', '.'))) {
            return Advice.exactly(owner.substring(0, Math.max(0, owner.lastIndexOf('/'))))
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

    /** Refuses to turn a value into text, unless that text is the same on every node. */
    void requireText(String operandType) {
        if (operandType.equals(AllowList.OBJECT)) { // javac drops the type of what a generic method returns
            refuse(
                    "the text of Object",
                    "put the value in a variable of its own type first; only some types have one text on every node");
        } else if (!members.isText(operandType)) {
            boolean isNamed = !operandType.isEmpty() && !operandType.startsWith("[");
            refuse(
                    "the text of " + (isNamed ? Problems.simpleName(operandType) : "an object"),
                    "use its fields, or a toString that you wrote; this text can show the identity of an object");
        }
    }
}
