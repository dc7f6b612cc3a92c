package org.tallystick.examples.municipality;

import org.tallystick.application.Operation;

/** Sanitises user input. */
public final class TypedText {
    private TypedText() {}

    /** Returns the {@linkplain #clean cleaned} text; rejects the operation with {@code BadText} if it is empty or too long. */
    public static String required(String typed, int maxLength) {
        String text = clean(typed);
        Operation.require(!text.isEmpty() && text.length() <= maxLength, "BadText", "max", maxLength);
        return text;
    }

    /** Replaces each run of control characters and spaces by one space, and strips the ends. */
    public static String clean(String typed) {
        return typed.replaceAll("[\\p{C}\\p{Z}]+", " ").strip();
    }
}
