package org.tallystick.internal.code.check;

/** The cost, in steps and bytes, that the execution limiter charges before an allowed member is called. */
public enum Charge {
    /** No charge: the cost is bounded by a small constant, or is paid in resource units. */
    NONE,
    /** The sum of the sizes of the receiver and the arguments: characters, bytes or elements. */
    SIZE,
    /** Like {@link #SIZE}, for a member that computes rather than copies: a fixed price, and one more step per byte. */
    HEAVY,
    /** Like {@link #HEAVY}, but includes the operands' contents recursively. */
    HEAVY_DEEP,
    /** Like {@link #SIZE}, but includes the elements' contents recursively. */
    DEEP,
    /** Like {@link #DEEP}, but excludes the receiver. */
    ARGUMENTS,
    /** A table encodes or decodes a value. Each byte may be a field, so it costs more than a byte that is copied. */
    CODEC,
    /** The product of the deep sizes of the receiver and the arguments, each plus one. */
    PRODUCT,
    /** Quadratic in the digits of the operands, of which an {@code int} adds its value. The result's size is checked. */
    ARITHMETIC,
    /** The value of the single {@code int} argument. */
    COUNT,
    /** The second argument minus the first. */
    RANGE,
    /** Like {@link #ARGUMENTS}, for a range view of a sorted collection, which must not become a constant. */
    VIEW,
    /** The result is a comparator, predicate or collector. Each invocation is charged, and its length counts towards the depth. */
    LINK,
    /** The result is a stream with one more stage. Each element is charged for it, and it counts towards the depth. */
    STAGE
}
