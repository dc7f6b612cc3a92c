package org.tallystick.internal.code.check;

/** The cost, in steps and bytes, that the execution limiter charges before an allowed member is called. */
public enum Charge {
    /** No charge: the cost is bounded by a small constant, or is paid in resource units. */
    NONE,
    /** The sum of the sizes of the receiver and the arguments: characters, bytes or elements. */
    SIZE,
    /** Like {@link #SIZE}, but includes the elements' contents recursively. */
    DEEP,
    /** Like {@link #DEEP}, but excludes the receiver. */
    ARGUMENTS,
    /** The product of the deep sizes of the receiver and the arguments, each plus one. */
    PRODUCT,
    /** The value of the single {@code int} argument. */
    COUNT,
    /** The second argument minus the first. */
    RANGE,
    /** The result delegates to its operands, like a stream stage. The chain length counts towards the depth limit. */
    LINK,
    /** No charge in advance: the method of the same name in {@code Replacements} is called instead, and charges incrementally. */
    REPLACED
}
