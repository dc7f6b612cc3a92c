package org.tallystick.internal.code;

import java.util.List;

/** Tells the classes that every node has from those that a contract must bring. Takes binary names. */
final class ClassNames {
    private static final List<String> JDK = List.of("java.", "javax.", "jdk.", "sun.", "com.sun.");
    private static final List<String> CORE = List.of(
            "org.tallystick.api.",
            "org.tallystick.codec.",
            "org.tallystick.contract.",
            "org.tallystick.crypto.",
            "org.tallystick.internal.",
            "org.tallystick.model.",
            "org.tallystick.proof.",
            "org.tallystick.schema.",
            "org.tallystick.spi.");

    private ClassNames() {}

    /** Whether a class belongs to the JDK or to the core. */
    static boolean isProvided(String name) {
        return JDK.stream().anyMatch(name::startsWith) || isOfCore(name);
    }

    static boolean isOfCore(String name) {
        return CORE.stream().anyMatch(name::startsWith);
    }

    static String binary(String internalName) {
        return internalName.replace('/', '.');
    }

    static String internal(String binaryName) {
        return binaryName.replace('.', '/');
    }
}
