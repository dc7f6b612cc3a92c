package org.tallystick.projection;

import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import org.h2.mvstore.MVStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class H2BackgroundWriterTest {
    @Test
    void aFailureOfTheWriterDoesNotReachTheHandlerOfTheHost(@TempDir Path directory) {
        String file = directory.resolve("lists.mv.db").toString();
        try (MVStore store = MVStore.open(H2WriteOrder.nameOf(file))) {
            store.setAutoCommitDelay(10);
            H2WriteOrder.stopQueueing(store);
            store.<String, String>openMap("map").put("key", "value");

            await().atMost(Duration.ofMinutes(1))
                    .until(() -> Thread.getAllStackTraces().keySet().stream()
                            .filter(thread -> thread.getName().contains(file))
                            .anyMatch(thread -> !(thread.getUncaughtExceptionHandler() instanceof ThreadGroup)));
        }
    }
}
