package org.tallystick.support.internal;

/** Decides whether optional native code can be loaded without harming an application server. Thread-safe. */
public final class ClassLoaders {
    private static final String SPRING_BOOT_LAUNCHER = "org.springframework.boot.loader.launch.LaunchedClassLoader";

    private ClassLoaders() {}

    /**
     * Returns whether a class stays loaded when the application is redeployed. That holds on the JVM's class path or module path,
     * in an executable Spring Boot archive, and in a parent of the library's class loader, such as a server's shared class path.
     * For any other class loader the result is false. Does not initialise the class.
     */
    public static boolean outlivesRedeployment(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        ClassLoader library = ClassLoaders.class.getClassLoader();
        return loader == null
                || loader.getClass().getName().equals(SPRING_BOOT_LAUNCHER)
                || delegatesTo(ClassLoader.getSystemClassLoader(), loader)
                || (library != null && delegatesTo(library.getParent(), loader));
    }

    private static boolean delegatesTo(ClassLoader first, ClassLoader wanted) {
        for (ClassLoader loader = first; loader != null; loader = loader.getParent()) {
            if (loader.equals(wanted)) {
                return true;
            }
        }
        return false;
    }
}
