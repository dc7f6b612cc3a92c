package org.tallystick.examples.municipality;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.tallystick.application.Clerk;
import org.tallystick.application.Operation;

/** Shows how far a task gets when each of its writes fails. */
public final class RejectingClerk {
    private static final String REASON = "AwaitsErasure";

    private RejectingClerk() {}

    /** Runs the task, which must propagate the rejection, and returns the number of attempted writes. */
    public static int attemptsOf(Consumer<Clerk> task) {
        AtomicInteger attempts = new AtomicInteger();
        Clerk rejecting = (Clerk) Proxy.newProxyInstance(
                RejectingClerk.class.getClassLoader(), new Class<?>[] {Clerk.class}, (self, method, arguments) -> {
                    attempts.incrementAndGet();
                    throw Operation.rejection(REASON);
                });
        assertThatThrownBy(() -> task.accept(rejecting)).hasMessage(REASON);
        return attempts.get();
    }
}
