package org.tallystick.crypto;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.Provider;
import org.tallystick.model.LedgerException;
import org.tallystick.support.internal.ClassLoaders;

/** Locates the Amazon Corretto provider on the class path. The instance is used directly, without registering it with the JVM. */
final class NativeProvider {
    static final String ALGORITHM = "Ed25519";
    private static final String CLASS = "com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider";
    private static final boolean IS_MUSL = isMusl("/proc/self/maps");

    private NativeProvider() {}

    /** Loads the provider unless that could harm the host; otherwise throws with the reason. */
    static Provider loadIfHarmless() {
        if (!ClassLoaders.outlivesRedeployment(find())) { // its cleaner thread never ends
            throw new LedgerException("AmazonCorrettoCryptoProvider would leak at each redeployment; put its jar on"
                    + " the server's shared class path, or set signatures to native");
        }
        if (IS_MUSL) { // with a compatibility layer the library would load, and could crash the process
            throw new LedgerException("AmazonCorrettoCryptoProvider needs glibc, and this JVM uses musl");
        }
        return load();
    }

    /** Loads the provider, or throws. The first call takes a few hundred milliseconds. */
    static Provider load() {
        Class<?> type = find();
        Thread thread = Thread.currentThread();
        ClassLoader context = thread.getContextClassLoader();
        thread.setContextClassLoader(type.getClassLoader()); // the provider's cleaner thread inherits it
        try {
            Provider provider = (Provider) type.getField("INSTANCE").get(null);
            if (type.getMethod("getLoadingError").invoke(provider) instanceof Throwable error) {
                throw new LedgerException(
                        "the library of AmazonCorrettoCryptoProvider does not load; it needs the jar for this"
                                + " platform, and a writable temporary directory that allows execution: " + error,
                        error);
            }
            return provider;
        } catch (ReflectiveOperationException | LinkageError | ClassCastException e) {
            throw new LedgerException("AmazonCorrettoCryptoProvider cannot be loaded: " + e, e);
        } finally {
            thread.setContextClassLoader(context);
        }
    }

    private static Class<?> find() {
        try {
            return Class.forName(CLASS, false, NativeProvider.class.getClassLoader());
        } catch (ClassNotFoundException | LinkageError e) {
            throw new LedgerException("AmazonCorrettoCryptoProvider is not on the class path", e);
        }
    }

    /** @param memoryMap the file that lists the libraries of a process; only Linux has one */
    static boolean isMusl(String memoryMap) {
        try (InputStream in = new FileInputStream(memoryMap)) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1).contains("/ld-musl-");
        } catch (IOException e) {
            return false;
        }
    }
}
