package org.tallystick.internal.code.check;

/** Thrown if a class file exceeds the {@link NestingLimit}. The message names the structure, and is the same on every node. */
public final class NestingException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    NestingException(String structure) {
        super(NestingLimit.describe(structure));
    }
}
