package org.tallystick.internal.code;

import org.tallystick.internal.code.check.CodeCheck;

/** Distinguishes classes provided by every node from those that a contract must bundle. Takes binary names. */
public final class ClassNames {
    private ClassNames() {}

    /** Whether a class belongs to the JDK or to the core. */
    public static boolean isProvided(String name) {
        return CodeCheck.isReserved(name);
    }

    static boolean isOfCore(String name) {
        return name.startsWith("org.tallystick.") && CodeCheck.isReserved(name);
    }

    static String binary(String internalName) {
        return internalName.replace('/', '.');
    }

    static String internal(String binaryName) {
        return binaryName.replace('.', '/');
    }
}
