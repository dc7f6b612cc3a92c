package org.tallystick.internal.common.crypto;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Security;
import org.tallystick.model.LedgerException;

/**
 * The JDK security providers that the library uses. Every algorithm lookup names one explicitly, so it is unaffected by
 * providers that the application later adds, reorders or removes. Thread-safe.
 */
public enum JdkProvider {
    /** Hashes, certificates and random numbers. */
    SUN("SUN", "java.base"),
    /** Ciphers and key derivation. */
    JCE("SunJCE", "java.base"),
    /** Elliptic curve keys. */
    EC("SunEC", "jdk.crypto.ec"),
    /** TLS. */
    JSSE("SunJSSE", "java.base");

    private static final boolean HAS_LOGGING = hasLogging();

    private final String registered;
    private final String module;

    @SuppressWarnings("ImmutableEnumChecker") // never mutated here
    private final Provider held;

    JdkProvider(String registered, String module) {
        this.registered = registered;
        this.module = module;
        this.held = Security.getProvider(registered);
    }

    /**
     * The provider, to be passed to {@code getInstance}.
     *
     * @throws LedgerException when the JVM has no such provider, or lacks {@code java.logging}; the message says how to add it
     */
    public Provider get() {
        requireLogging();
        if (held == null) {
            throw new LedgerException("the JDK's security provider " + registered + " is missing: add the module "
                    + module + " to the Java runtime, and the provider to its conf/security/java.security");
        }
        return held;
    }

    private static boolean hasLogging() {
        try {
            Class.forName("java.util.logging.Logger", false, JdkProvider.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    /** BouncyCastle and protobuf need this module, and without it would fail with an error that names only a class. */
    public static void requireLogging() {
        if (!HAS_LOGGING) {
            throw new LedgerException(
                    "the Java runtime lacks the module java.logging: add it to the --add-modules of jlink, or of java");
        }
    }

    /** Returns a random generator for secrets, backed by the operating system where the JDK supports it. */
    public static SecureRandom random() {
        try {
            boolean direct = SUN.get().getService("SecureRandom", "NativePRNG") != null; // not on Windows
            return SecureRandom.getInstance(direct ? "NativePRNG" : "DRBG", SUN.get());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("DRBG is not available", e);
        }
    }

    /** Looks up a new SHA-256 digest. */
    public static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256", SUN.get());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}
