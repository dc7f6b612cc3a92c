package org.tallystick.api;

import org.tallystick.model.Parameters;
import org.tallystick.support.Experimental;

/**
 * The versions of the library and of the Java runtime.
 *
 * @param version the library's Maven version, such as {@code 1.2.0}
 * @param protocol the highest {@linkplain Parameters#protocol protocol version} that the library can execute
 * @param javaVersion the version of the Java runtime, such as {@code 21.0.5+11}
 */
@Experimental
public record BuildInfo(String version, int protocol, String javaVersion) {
    /** A constant survives shading, unlike a manifest or a resource. A test compares it with the POM. */
    private static final String VERSION = "0.11.0";

    /** Returns the versions in this process. */
    public static BuildInfo current() {
        return new BuildInfo(VERSION, Parameters.MAX_PROTOCOL, Runtime.version().toString());
    }

    /** Returns one line, such as {@code Tallystick 1.2.0, protocol 2, Java 21.0.5+11}. */
    public String describe() {
        return "Tallystick " + version + ", protocol " + protocol + ", Java " + javaVersion;
    }
}
