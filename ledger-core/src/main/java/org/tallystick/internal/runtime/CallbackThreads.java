package org.tallystick.internal.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Runs tasks that may block for ever, as code of the application may. One thread, the leader, takes all tasks from the
 * queue. When two looks find it at the same task while others wait, a new thread takes its place, and it ends with that
 * task. So each task that blocks costs a thread of its own, and tasks that do not block never change threads.
 */
final class CallbackThreads implements Executor {
    private static final Logger LOG = LoggerFactory.getLogger(CallbackThreads.class);
    private static final long SHORTEST_LOOK_MS = 1;
    private static final long FIRST_LOOK_MS = 8;
    private static final long LONGEST_LOOK_MS = 32;
    private static final long WARN_NANOS = 5_000_000_000L;

    /** A close leaves the waiting tasks behind when all threads are busy and none of them begins for this long. */
    private static final long STALL_NANOS = 1_000_000_000L;

    /** Of more tasks than this that block at the same time, the log has no trace. */
    private static final int MAX_WARNINGS = 10;

    /** How long a close waits for threads that are about to end. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofMillis(100);

    private final NodeRuntime runtime;
    private final int maxThreads;
    private final Consumer<Runnable> runner;
    private final Function<Runnable, Thread> factory;
    private final BlockingQueue<Runnable> queue = new LinkedBlockingQueue<>();
    private final List<Worker> workers = new ArrayList<>(); // guarded by this; some may have ended
    private volatile Worker leader; // written under this
    private volatile boolean watched; // written under this
    private volatile boolean stopped;
    private long pause; // guarded by this; between two looks, in milliseconds
    private boolean full; // guarded by this

    /**
     * @param runtime gives time
     * @param maxThreads when this many tasks block, those behind them wait until one returns
     * @param runner runs a task and throws nothing
     * @param factory makes a thread, which it does not start
     */
    CallbackThreads(
            NodeRuntime runtime, int maxThreads, Consumer<Runnable> runner, Function<Runnable, Thread> factory) {
        this.runtime = runtime;
        this.maxThreads = maxThreads;
        this.runner = runner;
        this.factory = factory;
    }

    private final class Worker implements Runnable {
        private final Thread thread = factory.apply(this);
        private volatile Runnable task; // null between two
        private Runnable seen; // guarded by the group, as the rest
        private long since;
        private boolean told;

        @Override
        public void run() {
            for (Runnable next = take(); next != null; next = leader == this || stopped ? take() : null) {
                task = next;
                runner.accept(next);
                task = null;
            }
            retire(this);
        }

        /** The next task; null when there is none and none is to come. */
        private Runnable take() {
            while (true) {
                try {
                    return stopped ? queue.poll() : queue.take();
                } catch (InterruptedException e) {
                    LOG.debug("the application has interrupted a thread that it does not own", e);
                }
            }
        }
    }

    @Override
    public void execute(Runnable task) {
        queue.add(Objects.requireNonNull(task, "task"));
        if (!watched || stopped) {
            watch();
        }
    }

    private synchronized void watch() {
        if (leader == null) {
            lead();
        }
        if (!watched) {
            watched = true;
            pause = FIRST_LOOK_MS;
            runtime.schedule(Duration.ofMillis(pause), this::look);
        }
    }

    private synchronized void lead() {
        leader = new Worker();
        workers.add(leader);
        leader.thread.start();
    }

    private synchronized void retire(Worker worker) {
        if (leader == worker) {
            leader = null;
            if (!queue.isEmpty()) {
                lead();
            }
        }
    }

    /**
     * Sees to it that tasks do not wait behind one that blocks; as long as there are any.
     *
     * @return whether they have to wait, as too many block
     */
    private synchronized boolean look() {
        boolean busy = false;
        boolean blocked = false; // the leader, while others wait
        long now = runtime.nanoTime();
        workers.removeIf(worker -> !worker.thread.isAlive());
        for (Worker worker : workers) {
            Runnable task = worker.task;
            busy |= task != null;
            if (task == null || task != worker.seen) {
                worker.seen = task;
                worker.since = now;
                worker.told = false;
            } else {
                blocked |= worker == leader && !queue.isEmpty();
            }
        }
        boolean wasFull = full;
        full = blocked && workers.size() >= maxThreads;
        if (full && !wasFull) {
            LOG.error("{} application callbacks are blocked; all others wait until one returns", maxThreads);
        } else if (blocked && !full) {
            lead();
        }
        warn(now, WARN_NANOS);
        watched = busy || pause < LONGEST_LOOK_MS; // else the next task restarts it
        watched |= !queue.isEmpty(); // one that came before it could see that
        pause = blocked && !full ? SHORTEST_LOOK_MS : Math.min(2 * pause, LONGEST_LOOK_MS);
        if (watched) {
            runtime.schedule(Duration.ofMillis(pause), this::look);
        }
        return full;
    }

    private synchronized void warn(long now, long patience) {
        long told = workers.stream().filter(worker -> worker.told).count();
        for (Worker worker : workers) {
            if (worker.seen != null && !worker.told && now - worker.since >= patience && told < MAX_WARNINGS) {
                told++;
                worker.told = true;
                Exception where = new Exception("blocked here");
                where.setStackTrace(worker.thread.getStackTrace());
                LOG.warn(
                        "a callback of the application has not returned for {} ms, on thread {}",
                        (now - worker.since) / 1_000_000,
                        worker.thread.getName(),
                        where);
            }
        }
    }

    /**
     * Has all tasks begin, unless too many block, and does not wait for those that do. Later tasks run too, but may wait
     * for one that blocks. Idempotent; a task may call it.
     */
    void close() {
        stopped = true;
        boolean hopeless = false;
        while (!hopeless && (wakeIdle() || !queue.isEmpty())) {
            if (!queue.isEmpty()) {
                watch();
            }
            joinOthers(Duration.ofMillis(SHORTEST_LOOK_MS));
            hopeless = look() && !queueShrinks();
        }
        if (!joinOthers(REQUEST_TIMEOUT)) {
            look();
            warn(runtime.nanoTime(), 0);
        }
    }

    /** Tells tasks that block from those that are slow, or that the machine has paused. One look cannot. */
    private boolean queueShrinks() {
        int waiting = queue.size();
        long end = runtime.nanoTime() + STALL_NANOS;
        while (waiting > 0 && queue.size() >= waiting) {
            if (runtime.nanoTime() - end >= 0) {
                return false;
            }
            joinOthers(Duration.ofMillis(SHORTEST_LOOK_MS));
        }
        return true;
    }

    /**
     * Gives a task to each thread that waits for one; another may take it, so there is to be another look.
     *
     * @return whether a thread is between two tasks: it may have missed the close, and be about to wait
     */
    private synchronized boolean wakeIdle() {
        List<Worker> idle = workers.stream()
                .filter(worker -> worker.task == null && worker.thread.isAlive())
                .toList();
        idle.stream()
                .filter(worker -> worker.thread.getState() == Thread.State.WAITING)
                .forEach(worker -> queue.add(() -> {}));
        return !idle.isEmpty();
    }

    private boolean joinOthers(Duration patience) {
        List<Thread> others = new ArrayList<>();
        synchronized (this) {
            workers.forEach(worker -> others.add(worker.thread));
        }
        others.remove(Thread.currentThread());
        return SystemRuntime.joinAll(others, patience);
    }
}
