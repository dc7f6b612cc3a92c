package org.tallystick.storage.rocksdb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.internal.common.runtime.DedicatedThread;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.WriteBatch;

/** Each deployment has a copy of RocksDB's native library, and none may depend on one that is unloaded. */
@EnabledOnOs(OS.LINUX)
@Timeout(180)
class RedeployedStoreIT {
    private static final int DEPLOYMENTS = 4;
    private static final List<ByteBuffer> FILLERS = new ArrayList<>(); // stay mapped while they are reachable

    @Test
    void a_deployment_survives_the_unloading_of_the_one_that_first_read_a_table_file(@TempDir Path directory)
            throws Exception {
        Process server = ChildProcess.start(RedeployedStoreIT.class, directory);
        try {
            int exitCode = server.waitFor();

            assertThat(exitCode)
                    .as("%s", new String(server.getInputStream().readAllBytes(), UTF_8))
                    .isZero();
        } finally {
            ChildProcess.kill(server);
        }
    }

    /** The first deployment only loads the library. Later ones write a store and read it again. */
    public static final class Application implements BiConsumer<Path, Boolean> {
        private static final byte[] KEY = {1};

        @Override
        public void accept(Path directory, Boolean isFirst) {
            DedicatedThread.call("application", () -> {
                NativeLibrary.load();
                for (int i = 0; i < 2 && !isFirst; i++) {
                    try (LedgerStore store = RocksDbStorage.at(directory).open(Hash.ZERO, 1)) {
                        store.scan(ColumnFamily.STATE, new byte[0], null, (key, value) -> true);
                        store.commit(new WriteBatch().put(ColumnFamily.STATE, KEY, KEY));
                    }
                }
                return null;
            });
        }
    }

    /** The server. It may keep the first copy of the library and the last. */
    public static void main(String[] directory) throws Exception {
        for (int i = 0; i < DEPLOYMENTS; i++) {
            deploy(Path.of(directory[0], "store"), i == 0);
            do {
                System.gc();
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            } while (copies() > 2);
            FILLERS.addAll(takeFreeAddresses(Path.of(directory[0], "filler")));
        }
    }

    /** A new copy at the address of an unloaded one would hide the fault. */
    private static List<ByteBuffer> takeFreeAddresses(Path file) throws IOException {
        List<ByteBuffer> taken = new ArrayList<>();
        try (FileChannel channel = FileChannel.open(file, CREATE, READ, WRITE)) {
            for (int i = 0; i < 64; i++) {
                taken.add(channel.map(FileChannel.MapMode.READ_WRITE, 0, 4 << 20));
            }
        }
        return taken;
    }

    @SuppressWarnings("unchecked")
    private static void deploy(Path directory, boolean isFirst) throws Exception {
        List<URL> classPath = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            classPath.add(Path.of(entry).toUri().toURL());
        }
        try (URLClassLoader loader =
                new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Class<?> application = loader.loadClass(Application.class.getName());
            ((BiConsumer<Path, Boolean>) application.getConstructor().newInstance()).accept(directory, isFirst);
        }
    }

    private static long copies() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/maps")).stream()
                .filter(mapping -> mapping.contains("librocksdb") && mapping.contains(" r-xp "))
                .count();
    }
}
