package org.tallystick.internal.limiter;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.internal.common.schema.BuiltInVersions;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.model.Bytes;
import org.tallystick.model.Parameters;

/**
 * The library bills some encoding and decoding to the running contract. Work that happens once in a JVM must never be billed:
 * a node that has just restarted would compute another receipt than its peers.
 */
class LibraryInitialisationTest {
    @Test
    void noClassOrBuiltInContractIsBilledToTheCallThatFirstUsesIt() throws Exception {
        URL[] locations = {LibraryClasses.locationOf(ExecutionLimiter.class), LibraryClasses.locationOf(getClass())};
        try (URLClassLoader fresh = new ChildFirstClassLoader(locations)) {
            Callable<?> firstUse = (Callable<?>)
                    fresh.loadClass(FirstUse.class.getName()).getConstructor().newInstance();

            assertThat(firstUse.call()).isEqualTo(List.of(Billed.class.getName()));
        }
    }

    /** Shows that the test detects such a class. */
    static final class Billed {
        static final Bytes ENCODED =
                new CanonicalWriter(0).raw(Bytes.wrap(new byte[4096])).toBytes();

        private Billed() {}
    }

    /** Initialises each class and each built-in contract under a limiter, and returns the names of those that took steps. */
    public static final class FirstUse implements Callable<List<String>> {
        private final List<String> billed = new ArrayList<>();

        @Override
        public List<String> call() throws Exception {
            for (String internalName : LibraryClasses.internalNames()) {
                initialise(internalName.replace('/', '.'));
            }
            for (String name : BuiltInContracts.names()) {
                check(
                        name,
                        () -> BuiltInContracts.named(name)
                                .map(contract -> contract.codec().ref()));
                check(
                        name,
                        () -> BuiltInContracts.schema(name, BuiltInVersions.versionIn(Parameters.MAX_PROTOCOL, name)));
            }
            initialise(Billed.class.getName());
            return billed;
        }

        private void initialise(String name) throws Exception {
            check(name, () -> Class.forName(name));
        }

        private void check(String name, ExecutionLimiter.Work<?, Exception> work) throws Exception {
            ExecutionLimiter limiter = ExecutionLimiter.forQuery();
            limiter.run(work);
            if (limiter.steps() > 0) {
                billed.add(name);
            }
        }
    }

    private static final class ChildFirstClassLoader extends URLClassLoader {
        ChildFirstClassLoader(URL[] locations) {
            super(locations, LibraryInitialisationTest.class.getClassLoader());
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (findResource(name.replace('.', '/') + ".class") == null) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }
}
