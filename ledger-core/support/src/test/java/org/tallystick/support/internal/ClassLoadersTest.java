package org.tallystick.support.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import org.junit.jupiter.api.Test;
import org.tallystick.support.Backoff;

class ClassLoadersTest {
    private static final String NATIVE_CODE = Backoff.class.getName();

    private final URL[] classPath = {
        ClassLoaders.class.getProtectionDomain().getCodeSource().getLocation()
    };

    @Test
    void theClassesOfTheJvmOutliveARedeployment() {
        assertThat(ClassLoaders.outlivesRedeployment(String.class)).isTrue();
        assertThat(ClassLoaders.outlivesRedeployment(Test.class)).isTrue();
    }

    @Test
    void aClassThatIsDeployedWithTheLibraryDoesNot() throws Exception {
        try (URLClassLoader application = new URLClassLoader(classPath, null)) {
            assertThat(outlivesRedeployment(application)).isFalse();
        }
    }

    @Test
    void aClassOnTheSharedClassPathOfAServerDoes() throws Exception {
        try (URLClassLoader shared = new URLClassLoader(classPath, null);
                URLClassLoader application = new URLClassLoader(classPath, shared) {
                    @Override
                    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                        return name.equals(ClassLoaders.class.getName()) ? findClass(name) : shared.loadClass(name);
                    }
                }) {
            assertThat(outlivesRedeployment(application)).isTrue();
        }
    }

    private static boolean outlivesRedeployment(ClassLoader application) throws ReflectiveOperationException {
        return (boolean) application
                .loadClass(ClassLoaders.class.getName())
                .getMethod("outlivesRedeployment", Class.class)
                .invoke(null, application.loadClass(NATIVE_CODE));
    }
}
