package org.tallystick.gateway.internal;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.tallystick.spi.runtime.NodeRuntime;

/** A runtime without threads: tasks run, and time passes, only when the test says so. */
public final class ManualRuntime implements NodeRuntime {
    private final Queue<NamedTask> tasks = new ArrayDeque<>();
    private final List<ManualTimer> timers = new ArrayList<>();
    private long nanos;

    private record NamedTask(String executor, Runnable work) {}

    private record ManualTimer(long dueNanos, Runnable work) {}

    /** The names of the executors at which tasks wait, one for each task. */
    public List<String> waitingExecutors() {
        return tasks.stream().map(NamedTask::executor).toList();
    }

    /** Runs all waiting tasks, and those that they cause. */
    public void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().work().run();
        }
    }

    /** Runs the first waiting task; returns false if there is none. */
    public boolean runNextTask() {
        if (tasks.isEmpty()) {
            return false;
        }
        tasks.remove().work().run();
        return true;
    }

    /** Moves the clock, and runs the timers that are then due. */
    public void advance(Duration time) {
        nanos += time.toNanos();
        List<ManualTimer> due =
                timers.stream().filter(timer -> timer.dueNanos() <= nanos).toList();
        timers.removeAll(due);
        due.forEach(timer -> timer.work().run());
    }

    @Override
    public long wallClockMillis() {
        return TimeUnit.NANOSECONDS.toMillis(nanos);
    }

    @Override
    public long nanoTime() {
        return nanos;
    }

    @Override
    public RandomGenerator random() {
        throw new UnsupportedOperationException("the gateway needs no random numbers");
    }

    @Override
    public Executor serial(String name) {
        return work -> tasks.add(new NamedTask(name, work));
    }

    @Override
    public Executor callbacks(String name) {
        return serial(name);
    }

    @Override
    public Executor parallel() {
        return serial("parallel");
    }

    @Override
    public int parallelism() {
        return 1;
    }

    @Override
    public Scheduled schedule(Duration delay, Runnable work) {
        ManualTimer timer = new ManualTimer(nanos + delay.toNanos(), work);
        timers.add(timer);
        return () -> timers.remove(timer);
    }

    @Override
    public void close() {
        tasks.clear();
        timers.clear();
    }
}
