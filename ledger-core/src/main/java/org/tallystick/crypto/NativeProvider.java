package org.tallystick.crypto;

import java.security.Provider;
import org.tallystick.model.LedgerException;

/** Locates the Amazon Corretto provider on the class path. The instance is used directly, without registering it with the JVM. */
final class NativeProvider {
    static final String ALGORITHM = "Ed25519";
    private static final String CLASS = "com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider";

    private NativeProvider() {}

    /** Checks whether the provider is on the class path, without loading it. */
    static boolean isAvailable() {
        try {
            Class.forName(CLASS, false, NativeProvider.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException | LinkageError e) {
            return false;
        }
    }

    /** Loads the provider, or throws. The first call takes a few hundred milliseconds. */
    static Provider load() {
        try {
            Class<?> type = Class.forName(CLASS, true, NativeProvider.class.getClassLoader());
            return (Provider) type.getField("INSTANCE").get(null);
        } catch (ReflectiveOperationException | LinkageError | ClassCastException e) {
            throw new LedgerException("the native signature provider cannot be loaded: " + e, e);
        }
    }
}
