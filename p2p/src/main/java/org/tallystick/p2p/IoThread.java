package org.tallystick.p2p;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.FastThreadLocalThread;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.LogScope;
import org.tallystick.support.RetryPolicy;
import org.tallystick.support.Scheduler;
import org.tallystick.support.TaskWarnings;
import org.tallystick.support.ThrottledLogger;
import org.tallystick.support.internal.ClassLoaders;

/**
 * The single event loop thread that owns all of a port's state and sockets. One thread keeps up with what two cores can verify,
 * and needs no locks. It deliberately has no event loop group, which would leave Netty's global executor thread running for a
 * second after shutdown.
 */
final class IoThread {
    private static final ThrottledLogger LOG = ThrottledLogger.of(IoThread.class);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    private final NodeRuntime runtime;
    private final boolean epoll;
    private final AtomicReference<Thread> thread;
    private final EventLoop loop;
    private final NodeRuntime owner; // receives fatal errors
    private final LogScope logScope;
    private final TaskWarnings portWarnings;
    private final TaskWarnings ownWarnings;
    private boolean muted;

    IoThread(String name, NodeRuntime runtime, boolean nativeAllowed) {
        this(name, runtime, nativeAllowed, new TaskWarnings());
    }

    /** @param warnings collects the failures that every ledger on the port reports */
    IoThread(String name, NodeRuntime runtime, boolean nativeAllowed, TaskWarnings warnings) {
        this.runtime = runtime;
        this.epoll = nativeAllowed && isEpollHarmless() && Epoll.isAvailable();
        this.thread = new AtomicReference<>();
        this.loop = newLoop(body -> newThread(name, body));
        this.owner = runtime;
        this.logScope = SystemRuntime.logScopeOf(runtime);
        this.ownWarnings = warnings;
        this.portWarnings = warnings;
    }

    /** Wraps an existing event loop, which the caller runs and shuts down. */
    IoThread(EventLoop loop, NodeRuntime runtime) {
        this.runtime = runtime;
        this.epoll = false;
        this.thread = new AtomicReference<>();
        this.loop = loop;
        this.owner = runtime;
        this.logScope = SystemRuntime.logScopeOf(runtime);
        this.ownWarnings = new TaskWarnings();
        this.portWarnings = ownWarnings;
    }

    private IoThread(IoThread port, NodeRuntime owner) {
        this.runtime = port.runtime;
        this.epoll = port.epoll;
        this.thread = port.thread;
        this.loop = port.loop;
        this.owner = owner;
        this.logScope = SystemRuntime.logScopeOf(owner);
        this.ownWarnings = new TaskWarnings();
        this.portWarnings = port.portWarnings;
    }

    /** Unloading one copy of Netty's native code can break the other copies in the JVM. */
    private static boolean isEpollHarmless() {
        return ClassLoaders.outlivesRedeployment(Epoll.class);
    }

    /** Returns a view of this thread for one ledger's tasks, so that their errors stop only that ledger. */
    IoThread forLedger(NodeRuntime ledger) {
        return new IoThread(this, ledger);
    }

    /** Drops the tasks submitted through this object, including queued ones. I/O thread only. */
    void mute() {
        muted = true;
    }

    @SuppressWarnings("deprecation") // Netty 4.1 has no alternative
    private EventLoop newLoop(ThreadFactory threads) {
        try {
            IoHandlerFactory handler = epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
            return new SingleThreadIoEventLoop(null, threads, handler);
        } catch (NoClassDefFoundError e) {
            LOG.debug("this is Netty 4.1", e);
        }
        EventLoopGroup group; // the type common to both Netty versions
        if (epoll) {
            group = new EpollEventLoopGroup(1, threads);
        } else {
            group = new NioEventLoopGroup(1, threads);
        }
        return group.next();
    }

    /** Returns the log scope of this view's ledger. The thread itself runs in that of the port. */
    LogScope logScope() {
        return logScope;
    }

    boolean isEpoll() {
        return epoll;
    }

    EventLoop loop() {
        return loop;
    }

    Class<? extends SocketChannel> socketType() {
        return epoll ? EpollSocketChannel.class : NioSocketChannel.class;
    }

    Class<? extends ServerChannel> serverType() {
        return epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    long now() {
        return runtime.nanoTime();
    }

    /** A random number. */
    long nextRandom() {
        return runtime.random().nextLong();
    }

    /** Throws if called on this thread, where waiting for it would deadlock. */
    void requireOtherThread() {
        if (loop.inEventLoop()) {
            throw new IllegalStateException("close() was called by the listener on the transport's own thread");
        }
    }

    /** Runs a task and waits for it; if the thread no longer accepts tasks, waits for it to terminate instead. */
    void await(Runnable task) {
        requireOtherThread();
        try {
            if (!loop.submit(() -> run(task)).awaitUninterruptibly(REQUEST_TIMEOUT.toMillis())) {
                LOG.error(
                        "thread {} is not responding; is a listener blocking?",
                        thread.get().getName());
            }
        } catch (RejectedExecutionException e) {
            join();
        }
    }

    /** Submits a task; returns false if the thread has terminated. */
    boolean execute(Runnable task) {
        try {
            loop.execute(() -> run(task));
            return true;
        } catch (RejectedExecutionException e) {
            LOG.trace("the transport has closed", e);
            return false;
        }
    }

    /** Runs a task and logs any exception, which Netty would at most log as a warning. */
    void run(Runnable task) {
        if (muted) {
            return;
        }
        try {
            task.run();
        } catch (RuntimeException e) {
            LOG.in(logScope).error("a task of the transport failed", e);
        } catch (Error e) {
            LOG.in(logScope).error("a task of the transport failed with an error", e);
            report(e);
        }
    }

    /** Reports a fatal error to the node, on a separate thread. It is also a warning, since a shared port has no node to stop. */
    void report(Error error) {
        ownWarnings.uncaughtException(Thread.currentThread(), error);
        owner.parallel().execute(() -> {
            throw error;
        });
    }

    /** Runs a task on the port's executor for CPU-bound work. */
    void inParallel(Runnable task) {
        runtime.parallel().execute(task);
    }

    /**
     * Returns a builder for a loop of the port. Its rounds start on this thread, inline if it is woken here.
     *
     * @param task completes "The background task that"
     * @param retryDelay positive
     */
    BackgroundTask.Builder backgroundTask(String task, Duration retryDelay) {
        Executor onThisThread = round -> {
            if (loop.inEventLoop()) {
                round.run();
            } else {
                execute(round);
            }
        };
        return BackgroundTask.builder(RetryPolicy.of(Backoff.fixed(retryDelay), task), Scheduler.of(loop), onThisThread)
                .reportTo(portWarnings);
    }

    /** Returns a future that completes on this thread after a delay. */
    CompletableFuture<Void> after(Duration delay) {
        return CompletableFuture.runAsync(() -> {}, completion -> schedule(delay, completion));
    }

    /** Starts a timer. Its failure is a permanent health finding, so use {@link #backgroundTask} for a loop that recovers. */
    Future<?> schedule(Duration delay, Runnable task) {
        Runnable reported = () -> {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                ownWarnings.uncaughtException(Thread.currentThread(), e);
                throw e;
            }
        };
        return loop.schedule(() -> run(reported), delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Returns the warnings about failed tasks of the port and of this view's ledger. Thread-safe. */
    List<String> warnings() {
        return Stream.of(portWarnings, ownWarnings)
                .flatMap(source -> source.list().stream())
                .distinct()
                .toList();
    }

    /** Stops the thread after its current task. I/O thread only. */
    void stop() {
        loop.shutdownGracefully(0, REQUEST_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Waits for the thread to terminate. */
    void join() {
        Thread running = thread.get();
        if (running == null) {
            return;
        }
        boolean interrupted = false;
        long deadline = runtime.nanoTime() + REQUEST_TIMEOUT.toNanos();
        long left = REQUEST_TIMEOUT.toNanos();
        while (running.isAlive() && left > 0) {
            try {
                TimeUnit.NANOSECONDS.timedJoin(running, left);
            } catch (InterruptedException e) {
                interrupted = true; // closing must finish; the interrupt is restored below
            }
            left = deadline - runtime.nanoTime();
        }
        if (running.isAlive()) {
            Exception where = new Exception("stuck here");
            where.setStackTrace(running.getStackTrace());
            LOG.error("thread {} does not terminate; is a listener blocking?", running.getName(), where);
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private Thread newThread(String name, Runnable body) {
        Thread made = new FastThreadLocalThread(() -> logScope.run(body), name);
        made.setDaemon(true);
        made.setUncaughtExceptionHandler((t, e) -> LOG.error("uncaught exception on thread {}", t.getName(), e));
        thread.set(made);
        return made;
    }
}
