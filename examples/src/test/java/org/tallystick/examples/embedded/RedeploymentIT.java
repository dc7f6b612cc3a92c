package org.tallystick.examples.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A server that replaces an application again and again, and does not end its own process or threads. */
@Timeout(180)
@Tag("own-jvm") // Netty's native code stops working in a JVM in which another copy of it was unloaded
class RedeploymentIT {
    private static final int ROUNDS = 10;
    private static final int WARM_UP = 4;

    /** The JDK keeps the last class whose records were compared, and for a minute the one that started a process. */
    private static final int KEPT_BY_JDK = 2;

    @TempDir
    private Path directory;

    private static URL url(String path) {
        try {
            return Path.of(path).toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException(path, e);
        }
    }

    /** Runs a {@link Deployment} with new copies of all classes but the JDK's. */
    @SuppressWarnings("unchecked")
    private static WeakReference<ClassLoader> deploy(Path directory) throws Exception {
        URL[] classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(RedeploymentIT::url)
                .toArray(URL[]::new);
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader())) {
            thread.setContextClassLoader(loader);
            Class<?> application = loader.loadClass(Deployment.class.getName());
            assertThat(application).isNotSameAs(Deployment.class);
            ((Consumer<Path>) application.getConstructor().newInstance()).accept(directory);
            return new WeakReference<>(loader);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** The threads of all copies of RocksDB, which the JVM does not know. */
    private static long threads() throws IOException {
        try (Stream<Path> tasks = Files.list(Path.of("/proc/self/task"))) {
            return tasks.filter(RedeploymentIT::isOfRocksDb).count();
        }
    }

    private static boolean isOfRocksDb(Path task) {
        try {
            return Files.readString(task.resolve("comm")).startsWith("rocksdb");
        } catch (IOException e) {
            return false; // it has ended
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void tenDeploymentsOnOneStoreKeepNoMoreThanTwo() throws Exception {
        List<WeakReference<ClassLoader>> loaders = new ArrayList<>();
        long[] memoryBefore = new long[1];
        for (int round = 0; round < ROUNDS; round++) {
            loaders.add(deploy(directory));
            if (round == WARM_UP) {
                memoryBefore[0] = ProcessMemory.keptKb();
            }
        }
        await().atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> {
                    long memory = ProcessMemory.keptKb(); // after a collection
                    assertThat(loaders.stream().filter(loader -> loader.get() != null))
                            .as("class loaders")
                            .hasSizeLessThanOrEqualTo(KEPT_BY_JDK);
                    assertThat(threads())
                            .as("native threads")
                            .isLessThanOrEqualTo(2 * (KEPT_BY_JDK + 1)); // and this class's own
                    assertThat(memory - memoryBefore[0])
                            .as("memory kept by %d more deployments, in KiB", ROUNDS - 1 - WARM_UP)
                            .isLessThan(48 << 10);
                });
    }
}
