package org.tallystick.internal.code;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.tallystick.internal.limiter.ExecutionLimitError;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.model.ContractCode;

/**
 * Class loader for the instrumented classes of one contract version. They can access each other, the JDK and the core, but no
 * other host classes. It holds no resources, and is unloaded once the contract is unreachable.
 */
final class CodeLoader extends ClassLoader {
    private final ContractCode code;
    private final SortedMap<String, byte[]> undefined;

    /** Instruments code that has passed the check, or throws {@link InvalidCodeException}. */
    CodeLoader(ContractCode code) {
        super(ExecutionLimitError.LOADER_PREFIX + code.id() + "-v" + code.version(), CodeLoader.class.getClassLoader());
        this.code = code;
        this.undefined = ClassInstrumenter.instrument(code);
        clearAssertionStatus(); // -ea is host-specific
        Module core = ExecutionLimiter.class.getModule();
        core.getPackages().stream()
                .filter(name -> name.startsWith(ExecutionLimiter.class.getPackageName())) // with the substitutes
                .forEach(name -> core.addExports(name, getUnnamedModule()));
    }

    ContractCode code() {
        return code;
    }

    /** Loads and verifies every class without running any of its code. */
    List<Class<?>> linkAll() throws ClassNotFoundException {
        List<Class<?>> classes = new ArrayList<>();
        for (String name : code.classes().keySet()) {
            Class<?> type = Class.forName(name, false, this);
            var unused =
                    type.getDeclaredConstructors(); // triggers linking on HotSpot; other JVMs link at initialisation
            classes.add(type);
        }
        return classes;
    }

    /** Also runs every static initialiser, so that no call triggers initialisation. Requires an active execution limiter. */
    List<Class<?>> initialiseAll() throws ClassNotFoundException {
        List<Class<?>> classes = linkAll();
        for (Class<?> type : classes) {
            Class.forName(type.getName(), true, this);
            var unused = type.getEnumConstants(); // the JDK calls values() once and caches the result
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
            if (loaded != null) {
                return loaded;
            }
            byte[] classFile = undefined.remove(name);
            if (classFile == null) {
                throw new ClassNotFoundException(name + " is not part of " + code);
            }
            return defineClass(name, classFile, 0, classFile.length);
        }
    }
}
