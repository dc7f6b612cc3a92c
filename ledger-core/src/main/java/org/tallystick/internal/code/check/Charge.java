package org.tallystick.internal.code.check;

/** The cost, in steps and bytes, that the execution limiter charges before an allowed member is called. */
public enum Charge {
    /** Nothing: the cost is bounded by a small constant, or is paid in resource units. */
    NONE,
    /** The sum of the sizes of the receiver and the arguments: characters, bytes or elements. */
    SIZE,
    /** As {@link #SIZE}, with all that the elements hold. */
    DEEP,
    /** As {@link #DEEP}, without the receiver. */
    ARGUMENTS,
    /** The product of the deep sizes of the receiver and the arguments, each plus one. */
    PRODUCT,
    /** The value of the one {@code int} argument. */
    COUNT,
    /** The second argument minus the first. */
    RANGE,
    /** The result calls its operands, as a stage of a stream does. The length of the chain counts against the depth. */
    LINK,
    /** No charge in advance: the method of the same name in {@code Replacements} is called instead, and charges incrementally. */
    REPLACED
}
