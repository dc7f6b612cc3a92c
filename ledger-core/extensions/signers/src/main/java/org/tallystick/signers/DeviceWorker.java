package org.tallystick.signers;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SafeText;
import org.tallystick.support.Threads;
import org.tallystick.support.ThrottledLogger;

/**
 * Runs a {@link Device} on a dedicated thread, with a timeout and a circuit breaker.
 *
 * <p>While there is a {@link #problem()}, callers fail fast and only health checks reach the device. The queue therefore holds
 * at most one task per waiting caller, and an unavailable device is probed twice per second.
 */
final class DeviceWorker {
    private static final Duration RECONNECT_INTERVAL = Duration.ofMillis(500);

    /** The first connection loads a library or sets up TLS, and then logs in and signs twice. */
    private static final int TIMEOUTS_TO_OPEN = 3;

    /** Has no signing domain prefix of the ledger, so its signature authorises nothing. */
    private static final String SELF_TEST_MESSAGE = "a trial of a key in a device";

    private static final int MAX_REASON_LENGTH = 1_000;

    private final Device device;
    private final Duration timeout;
    private final SignatureVerifier verifier = SignatureProvider.PORTABLE.verifier();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(1, this::newThread);
    private final ThrottledLogger log = SystemRuntime.newLogger(DeviceWorker.class);
    private final AtomicReference<String> problem = new AtomicReference<>();
    private volatile PublicKey publicKey;
    private Future<?> nextCheck; // guarded by this
    private volatile boolean closed; // written under this

    private DeviceWorker(Device device, Duration timeout) {
        this.device = device;
        this.timeout = timeout;
        executor.setRemoveOnCancelPolicy(true);
    }

    /** Connects to the device, releasing all resources on failure. */
    static DeviceWorker start(Device device, Duration timeout) {
        DeviceWorker worker = new DeviceWorker(device, timeout);
        try {
            worker.scheduleCheck(worker.await(worker::connect, timeout.multipliedBy(TIMEOUTS_TO_OPEN)));
            return worker;
        } catch (RuntimeException e) {
            worker.close();
            throw e;
        }
    }

    private Thread newThread(Runnable body) {
        Thread thread = new Thread(body, "tallystick-signer");
        thread.setDaemon(true);
        threads.add(thread);
        return thread;
    }

    PublicKey publicKey() {
        return publicKey;
    }

    Optional<String> problem() {
        return Optional.ofNullable(problem.get());
    }

    Optional<String> warning() {
        return problem.get() == null ? device.warning() : Optional.empty();
    }

    Bytes sign(byte[] message) {
        requireNoProblem();
        return await(() -> signOrReconnect(message), timeout);
    }

    private void requireNoProblem() {
        String known = problem.get();
        if (known != null) {
            throw new DeviceException(known);
        }
    }

    private <T> T await(Callable<T> work, Duration limit) {
        Future<T> task = submit(work);
        try {
            return task.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw markUnavailable(new DeviceException("it has not responded within " + limit.toMillis() + " ms"));
        } catch (ExecutionException e) {
            throw new DeviceException(problem().orElseGet(() -> describeFailure(e.getCause())), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new DeviceException("interrupted while waiting for " + device.name(), e);
        } catch (CancellationException e) {
            throw new DeviceException(device.name() + " is closed", e);
        } finally {
            task.cancel(false);
        }
    }

    private synchronized <T> Future<T> submit(Callable<T> work) {
        if (closed) {
            throw new DeviceException(device.name() + " is closed");
        }
        return executor.submit(work);
    }

    /** Most failures are caused by a lost session. If reconnecting succeeds, a second failure affects only this message. */
    private Bytes signOrReconnect(byte[] message) {
        requireNoProblem(); // a problem may have occurred while this was queued
        try {
            return signVerified(message);
        } catch (DeviceException first) {
            log.debug("{} failed to sign; reconnecting", device.name(), first);
        }
        try {
            scheduleCheck(connect());
        } catch (RuntimeException e) {
            throw markUnavailable(e);
        }
        return signVerified(message);
    }

    /** Never release a faulty signature: together with the correct one for the same message, it can reveal the private key. */
    private Bytes signVerified(byte[] message) {
        Bytes signature = device.sign(message);
        if (!verifier.verify(publicKey, message, signature)) {
            throw new DeviceException("its signature does not match the public key " + publicKey);
        }
        return signature;
    }

    /** Returns the delay until the first check. */
    private Duration connect() {
        PublicKey found = device.connect();
        if (publicKey == null) {
            publicKey = found;
        } else if (!publicKey.equals(found)) {
            throw new DeviceException("it is now " + found + " and was " + publicKey + "; restore the original key");
        }
        byte[] trial = SELF_TEST_MESSAGE.getBytes(StandardCharsets.US_ASCII);
        Bytes first = signVerified(trial);
        if (!first.equals(signVerified(trial))) {
            throw new DeviceException(
                    "its signatures are not deterministic; RFC 8032 requires that, and derived secrets depend on it");
        }
        return keepAlive();
    }

    private Duration keepAlive() {
        Optional<String> known = device.warning();
        Duration delay = device.keepAlive();
        if (known.isEmpty()) {
            device.warning().ifPresent(warning -> log.warn("{} needs attention: {}", device.name(), warning));
        }
        return delay;
    }

    private void check() {
        try {
            Duration pause = problem.get() == null ? keepAliveOrReconnect() : connect();
            if (problem.getAndSet(null) != null) {
                log.info("{} signs again", device.name());
            }
            scheduleCheck(pause);
        } catch (RuntimeException | Error e) { // JNA throws an Error for a faulty library; checks must continue
            log.debug("a check failed", markUnavailable(e));
        }
    }

    private Duration keepAliveOrReconnect() {
        try {
            return keepAlive();
        } catch (DeviceException e) {
            return connect();
        }
    }

    /** Records a failure and returns the exception for it. */
    private DeviceException markUnavailable(Throwable reason) {
        String sentence = describeFailure(reason);
        if (problem.getAndSet(sentence) == null && publicKey != null) {
            log.warn("{}", sentence);
        }
        scheduleCheck(RECONNECT_INTERVAL);
        return new DeviceException(sentence, reason);
    }

    /** Sanitises the reason, which may contain text from the device and reaches logs, health and terminals. */
    private String describeFailure(Throwable reason) {
        String words = reason instanceof DeviceException ? reason.getMessage() : reason.toString();
        return device.name() + " cannot sign: " + SafeText.line(words, MAX_REASON_LENGTH);
    }

    /** Only a check clears a failure, so checks are frequent while one exists. */
    private synchronized void scheduleCheck(Duration delayIfHealthy) {
        Duration delay = problem.get() == null ? delayIfHealthy : RECONNECT_INTERVAL;
        if (nextCheck != null) {
            nextCheck.cancel(false);
        }
        if (!closed) {
            nextCheck = executor.schedule(this::check, delay.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    void close() {
        synchronized (this) {
            if (!closed) {
                closed = true;
                List.copyOf(executor.getQueue()).forEach(task -> ((Future<?>) task).cancel(false));
                executor.execute(device::close);
                executor.shutdown();
            }
        }
        if (!Threads.joinAll(threads, timeout.multipliedBy(2))) {
            log.warn("{} is unresponsive; its thread exits when the call returns", device.name());
        }
    }

    @Override
    public String toString() {
        return device.name();
    }
}
