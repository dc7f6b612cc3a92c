package org.tallystick.support;

import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.Executor;

/** A scheduler and executor on simulated time, whose tasks run on the test's thread. */
final class ManualScheduler implements Scheduler, Executor {
    private record Entry(Duration due, long sequence, Runnable task) {}

    private final Queue<Entry> entries =
            new PriorityQueue<>(Comparator.comparing(Entry::due).thenComparingLong(Entry::sequence));
    private Duration now = Duration.ZERO;
    private long sequence;

    @Override
    public Scheduled schedule(Duration delay, Runnable task) {
        Entry entry = new Entry(now.plus(delay), sequence++, task);
        entries.add(entry);
        return () -> entries.remove(entry);
    }

    @Override
    public void execute(Runnable task) {
        schedule(Duration.ZERO, task);
    }

    Duration now() {
        return now;
    }

    int pending() {
        return entries.size();
    }

    void advance(Duration time) {
        Duration end = now.plus(time);
        while (!entries.isEmpty() && entries.element().due().compareTo(end) <= 0) {
            Entry next = entries.remove();
            now = next.due();
            next.task().run();
        }
        now = end;
    }
}
