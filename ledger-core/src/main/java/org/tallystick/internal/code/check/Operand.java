package org.tallystick.internal.code.check;

/**
 * The abstract value of an operand stack slot or local variable.
 *
 * @param type the internal name of its class or array; empty for a primitive value, and when it is not known
 * @param lambda its node for {@link Purity} if the origin is {@link Origin#LAMBDA}, else empty
 */
record Operand(String type, Origin origin, String lambda) {
    static final Operand UNKNOWN = of("");

    /** The origin of a value, common to all control flow paths. */
    enum Origin {
        ANY,
        THIS,
        /** An array allocated by this method. */
        NEW_ARRAY,
        /** See {@link OwnClass#isCompilerArray}. */
        COMPILER_ARRAY,
        LAMBDA
    }

    static Operand of(String type) {
        return new Operand(type, Origin.ANY, "");
    }

    Operand from(Origin source) {
        return new Operand(type, source, "");
    }

    Operand asLambda(String node) {
        return new Operand(type, Origin.LAMBDA, node);
    }

    boolean hasOriginOf(Operand other) {
        return origin == other.origin && lambda.equals(other.lambda);
    }
}
