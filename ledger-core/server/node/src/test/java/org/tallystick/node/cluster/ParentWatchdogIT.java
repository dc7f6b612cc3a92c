package org.tallystick.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A file lock shows whether the grandchild lives: in a container without an init process a dead orphan keeps its id. */
@Timeout(300)
class ParentWatchdogIT {
    /** Starts a {@link LockingProgram}, and passes the end of its start on. */
    static final class ParentProgram {
        public static void main(String[] arguments) throws IOException, InterruptedException {
            ChildJvm child = ChildJvm.command(LockingProgram.class)
                    .arguments(arguments[0])
                    .start();
            System.out.println(child.ask("locked?"));
            new CountDownLatch(1).await();
        }
    }

    /** Locks a file, and never ends. */
    static final class LockingProgram {
        public static void main(String[] arguments) throws IOException, InterruptedException {
            try (FileChannel file = open(Path.of(arguments[0]))) {
                System.out.println(file.lock().isValid());
                new CountDownLatch(1).await();
            }
        }
    }

    private static FileChannel open(Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    private static boolean isUnlocked(Path file) throws IOException {
        try (FileChannel channel = open(file);
                FileLock lock = channel.tryLock()) {
            return lock != null;
        }
    }

    @Test
    void aChildEndsWhenItsParentIsKilled(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("lock");
        try (ChildJvm parent =
                ChildJvm.command(ParentProgram.class).arguments(file).start()) {
            assertThat(parent.ask("locked?")).isEqualTo("true");
            assertThat(isUnlocked(file)).isFalse();

            parent.kill();

            await().atMost(Duration.ofMinutes(2)).until(() -> isUnlocked(file));
        }
    }
}
