package org.tallystick.spring;

import java.time.Duration;
import java.util.List;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.tallystick.api.AccountClient;
import org.tallystick.support.Threads;

/** An application whose listener ends the process. */
@ImportAutoConfiguration(LedgerAutoConfiguration.class)
final class Quitter {
    static final int STATUS = 7;

    @LedgerEventListener("quitter")
    @SuppressWarnings("SystemExitOutsideMain")
    void quit(Bell.Rung rung) {
        List<Thread> listener = List.of(Thread.currentThread());
        // This runs after the application has closed, and waits as closing does, but without a limit that would hide a
        // wait.
        SpringApplication.getShutdownHandlers()
                .add(() -> System.out.println("closed: " + Threads.joinAll(listener, Duration.ofHours(1))));
        System.exit(STATUS);
    }

    public static void main(String[] arguments) throws InterruptedException {
        new SpringApplicationBuilder(Quitter.class, InMemoryLedger.class, Bell.class)
                .bannerMode(Banner.Mode.OFF)
                .run()
                .getBean(AccountClient.class)
                .callForOutcome(new Bell.Ring(1));
        Thread.currentThread().join();
    }
}
