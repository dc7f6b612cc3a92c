package org.tallystick.internal.code.check;

import java.util.Set;
import org.objectweb.asm.Type;

/**
 * The memory that an allowed member takes. From protocol 3, the member pays for whatever its {@link Charge} has not covered.
 * It follows from the member's signature, so that a new line of the allow list cannot lack it.
 */
public enum Growth {
    /** Nothing, a small constant, or what the charge covers. */
    NONE,
    /** It creates the string or the bytes that it returns. */
    RESULT,
    /** It lengthens a builder: its first argument if that is one, and otherwise its receiver. */
    BUFFER,
    /** It copies its only argument into a new builder, or into a writer. */
    ARGUMENT,
    /** It adds one element to a collection or a map, or one number to a writer. */
    ELEMENT;

    private static final String BUILDER = "java/lang/StringBuilder";
    private static final String WRITER = "org/tallystick/codec/CanonicalWriter";

    private static final Set<String> TEXTS_AND_BYTES =
            Set.of("Ljava/lang/String;", "Ljava/lang/CharSequence;", "[C", "[B", "Lorg/tallystick/model/Bytes;");

    /** Methods that return an existing object, or whose charge covers the longest result. */
    private static final Set<String> GETTERS = Set.of(
            "asText", "code", "getId", "getMessage", "getName", "lineSeparator", "name", "pattern", "text", "values");

    private static final Set<String> ADDERS = Set.of(
            "add",
            "addFirst",
            "addLast",
            "compute",
            "computeIfAbsent",
            "merge",
            "offer",
            "offerFirst",
            "offerLast",
            "push",
            "put",
            "putFirst",
            "putIfAbsent",
            "putLast");

    /** Classifies a method or constructor in the allow list's files. */
    static Growth of(String declarer, String name, String descriptor) {
        String result = Type.getReturnType(descriptor).getDescriptor();
        if (name.equals("<init>")) {
            return declarer.equals(BUILDER) && descriptor.startsWith("(L") ? ARGUMENT : NONE;
        } else if (result.equals("L" + WRITER + ";")) {
            return descriptor.startsWith("(L") ? ARGUMENT : ELEMENT;
        } else if (TEXTS_AND_BYTES.contains(result) || name.equals("collect")) { // a collector may join strings
            return GETTERS.contains(name) ? NONE : RESULT;
        } else if (takesBuilder(descriptor)
                || (declarer.equals(BUILDER) && (result.equals("L" + BUILDER + ";") || name.equals("setLength")))) {
            return BUFFER;
        }
        return declarer.startsWith("java/util/") && ADDERS.contains(name) ? ELEMENT : NONE;
    }

    /** Returns whether a method's first parameter is a builder. */
    public static boolean takesBuilder(String descriptor) {
        return descriptor.startsWith("(L" + BUILDER + ";");
    }
}
