package org.tallystick.examples.municipality.harness;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Plays all races of a request with one rival, such as an order that runs or a task. A step of the request is a query, a list, a read
 * of dossiers or orders, or a transaction. For one thread.
 */
public final class HarnessRace {

    private Optional<Runnable> rival = Optional.empty();
    private int turn;
    private int steps;
    private boolean isOver;

    /** Plays a scene again and again. It calls {@link #run} once, and each time the rival comes one step later, until it comes last. */
    public void atEveryStep(Consumer<HarnessRace> scene) {
        isOver = false;
        for (turn = 1; !isOver; turn++) {
            scene.accept(this);
        }
    }

    /** Has the rival come before one step, counted from 1. For a scene that cannot be played twice on one ledger. */
    public HarnessRace atStep(int step) {
        turn = step;
        return this;
    }

    /** The number of this scene, from 1. */
    public int turn() {
        return turn;
    }

    /** Returns the response to a request. The competing action has run when this returns. */
    public <T> T run(Supplier<T> request, Runnable other) {
        rival = Optional.of(other);
        steps = 0;
        try {
            return request.get();
        } finally {
            isOver = rival.isPresent();
            letRivalAct();
        }
    }

    /** The same for a task. */
    public void runTask(Runnable task, Runnable other) {
        run(
                () -> {
                    task.run();
                    return true;
                },
                other);
    }

    void step() {
        if (++steps == turn) {
            letRivalAct();
        }
    }

    private void letRivalAct() {
        Optional<Runnable> due = rival;
        rival = Optional.empty();
        due.ifPresent(Runnable::run);
    }
}
