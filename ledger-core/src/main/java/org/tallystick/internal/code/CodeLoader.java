package org.tallystick.internal.code;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;

/**
 * Defines the classes of one version of a contract. They see one another, the JDK and the core, and nothing else of the host.
 * It holds no resource: the JVM unloads it once nothing refers to the contract.
 */
final class CodeLoader extends ClassLoader {
    private final ContractCode code;

    CodeLoader(ContractCode code) {
        super(code.id() + "-v" + code.version(), CodeLoader.class.getClassLoader());
        this.code = code;
        clearAssertionStatus(); // -ea is a setting of one host
    }

    ContractCode code() {
        return code;
    }

    /** Loads, verifies and initialises every class, so that no call is the first to do so. */
    List<Class<?>> initialiseAll() throws ClassNotFoundException {
        List<Class<?>> classes = new ArrayList<>();
        for (Map.Entry<String, Bytes> entry : code.classes().entrySet()) {
            classes.add(Class.forName(entry.getKey(), true, this));
        }
        return classes;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (ClassNames.isProvided(name)) {
            return Class.forName(name, false, getParent());
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        Bytes classFile = code.classes().get(name);
        if (classFile == null) {
            throw new ClassNotFoundException(name + " is not part of " + code);
        }
        return defineClass(name, classFile.toArray(), 0, classFile.size());
    }
}
