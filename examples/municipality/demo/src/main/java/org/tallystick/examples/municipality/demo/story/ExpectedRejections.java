package org.tallystick.examples.municipality.demo.story;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.tallystick.gateway.WebApplication.OperationRejectedException;

/** Records the rejection reason of each invalid input. Thread-safe. */
final class ExpectedRejections {
    private final List<BadInput> inputs = new CopyOnWriteArrayList<>();

    /**
     * An input that must be rejected.
     *
     * @param found the reason, or {@code accepted}
     */
    public record BadInput(String tried, String expected, String found) {
        boolean isRight() {
            return expected.equals(found);
        }
    }

    void expect(String reason, String tried, Runnable attempt) {
        try {
            attempt.run();
            note(reason, tried, "accepted");
        } catch (OperationRejectedException rejection) {
            note(reason, tried, rejection.getMessage());
        }
    }

    /** Records an outcome that is not an exception, such as the ground on which a node disputes. */
    void note(String reason, String tried, String found) {
        inputs.add(new BadInput(tried, reason, found));
    }

    List<BadInput> all() {
        return List.copyOf(inputs);
    }
}
