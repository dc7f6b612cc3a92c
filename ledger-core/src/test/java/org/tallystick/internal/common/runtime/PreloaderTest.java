package org.tallystick.internal.common.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PreloaderTest {
    @Test
    void tasksRunBesideTheCallerAndEndWithIt() {
        List<Thread> threads = new CopyOnWriteArrayList<>();
        CompletableFuture<Void> callerWentOn = new CompletableFuture<>();

        try (Preloader preloader = new Preloader()) {
            preloader.start("slow", () -> {
                callerWentOn.join();
                threads.add(Thread.currentThread());
            });
            preloader.start("missing", () -> {
                threads.add(Thread.currentThread());
                throw new NoClassDefFoundError("missing");
            });
            callerWentOn.complete(null);
        }

        assertThat(threads).hasSize(2).noneMatch(Thread::isAlive);
    }
}
