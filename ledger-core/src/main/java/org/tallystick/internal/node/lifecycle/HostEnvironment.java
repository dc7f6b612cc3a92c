package org.tallystick.internal.node.lifecycle;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.internal.common.runtime.HostLibrary;
import org.tallystick.model.LedgerException;

/** Diagnoses missing Java runtime modules and class path dependencies, with a one-sentence remedy. */
public final class HostEnvironment {
    private static final int MAX_CAUSES = 16;
    private static final Map<String, HostLibrary> LIBRARIES_BY_PACKAGE = Map.of(
            "io/netty/", HostLibrary.NETTY,
            "com/google/protobuf/", HostLibrary.PROTOBUF,
            "org/bouncycastle/", HostLibrary.BOUNCY_CASTLE,
            "org/objectweb/asm/", HostLibrary.ASM,
            "org/rocksdb/", HostLibrary.ROCKSDB);

    /** The JDK modules in this module's descriptor. On the class path, the JVM would miss one only at its first use. */
    private static final List<String> REQUIRED_MODULES = List.of("java.logging", "java.management");

    /** The JDK modules required by the CLI, the projection and its drivers. */
    private static final Map<String, String> MODULES_BY_PACKAGE = Map.of(
            "java/util/logging/",
            "java.logging",
            "java/sql/",
            "java.sql",
            "javax/sql/",
            "java.sql",
            "javax/naming/",
            "java.naming",
            "java/lang/management/",
            "java.management");

    private HostEnvironment() {}

    private static String missingModuleMessage(String module) {
        return "the Java runtime lacks the module " + module + ": add it to the --add-modules of jlink, or of java";
    }

    /** Throws {@link LedgerException} if a library that every node uses has an unsupported version. */
    public static void requireLibraries() {
        List.of(HostLibrary.ASM, HostLibrary.BOUNCY_CASTLE, HostLibrary.PROTOBUF)
                .forEach(HostLibrary::require);
    }

    /** Opens a component; throws {@link LedgerException} if a dependency is missing or unsupported. */
    public static <T> T open(Supplier<T> opening) {
        requireLibraries();
        List.of(JdkProvider.values()).forEach(JdkProvider::get);
        return explaining(opening);
    }

    /** Like {@link #open}, for a component that needs no cryptography. */
    public static <T> T explaining(Supplier<T> opening) {
        for (String module : REQUIRED_MODULES) {
            if (ModuleLayer.boot().findModule(module).isEmpty()) {
                throw new LedgerException(missingModuleMessage(module));
            }
        }
        try {
            return opening.get();
        } catch (RuntimeException | LinkageError e) {
            Optional<String> lacking = explain(e);
            if (lacking.isEmpty()) {
                throw e;
            }
            throw new LedgerException(lacking.get(), e);
        }
    }

    /** Explains what is missing when a class or native code cannot be used; empty for other errors. */
    public static Optional<String> explain(Throwable error) {
        Throwable cause = error;
        for (int i = 0; i < MAX_CAUSES && cause != null; i++) {
            if (cause instanceof IllegalCallerException) {
                return Optional.of("the Java runtime denies native access, which the store needs: start java with"
                        + " --enable-native-access=ALL-UNNAMED, or =rocksdbjni on the module path");
            }
            if (cause instanceof NoClassDefFoundError
                    || cause instanceof IncompatibleClassChangeError
                    || cause instanceof VerifyError) {
                return Optional.of(missingClassMessage(cause.toString()));
            }
            cause = cause.getCause();
        }
        return Optional.empty();
    }

    private static String missingClassMessage(String error) {
        for (Map.Entry<String, HostLibrary> library : LIBRARIES_BY_PACKAGE.entrySet()) {
            if (error.replace('.', '/').contains(library.getKey())) {
                return library.getValue().explain(error);
            }
        }
        for (Map.Entry<String, String> module : MODULES_BY_PACKAGE.entrySet()) {
            if (error.replace('.', '/').contains(module.getKey())) {
                return missingModuleMessage(module.getValue()) + " (" + error + ")";
            }
        }
        return "the class path or the Java runtime lacks a class: " + error;
    }
}
