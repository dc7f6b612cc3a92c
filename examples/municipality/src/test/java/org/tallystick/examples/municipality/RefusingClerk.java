package org.tallystick.examples.municipality;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.tallystick.application.Clerk;
import org.tallystick.application.Operation;

/** Shows how far a task gets when each of its writes fails. */
public final class RefusingClerk {
    private static final String REASON = "AwaitsErasure";

    private RefusingClerk() {}

    /** Runs the task, which must pass the refusal on, and returns the number of writes that it has tried. */
    public static int attemptsOf(Consumer<Clerk> task) {
        AtomicInteger attempts = new AtomicInteger();
        Clerk refusing = (Clerk) Proxy.newProxyInstance(
                RefusingClerk.class.getClassLoader(), new Class<?>[] {Clerk.class}, (self, method, arguments) -> {
                    attempts.incrementAndGet();
                    throw Operation.rejection(REASON);
                });
        assertThatThrownBy(() -> task.accept(refusing)).hasMessage(REASON);
        return attempts.get();
    }
}
