package org.tallystick.benchmarks.cluster.load;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * Requests that are wanted at fixed moments, whether or not earlier ones have ended. The time counts from the
 * moment a request was wanted, even when it had to wait for a free slot, so a slow cluster cannot hide behind the load. One
 * that a node is too busy for is over; the bytes of such a write serve again for one that is wanted later, which spares signing.
 */
public final class OpenLoop implements Load, RequestDesk.EndListener {
    /** The longest that a request waits for others to go out with it, in nanoseconds; it counts as part of its time. */
    private static final long MAX_TOGETHER = 5_000_000;

    private final double perSecond;
    private final int nodeCount;
    private final BlockingQueue<Slot> free;
    private final Map<Slot, LoadRequest> signed = new ConcurrentHashMap<>();
    private final RequestDesk desk;
    private final RequestFactory factory;
    private final Thread thread = new Thread(this::run, "open-loop");
    private volatile boolean running;
    private volatile long startNanos;
    private volatile long begun;

    /** With as many requests on their way at once as there are slots. */
    public OpenLoop(double perSecond, int nodeCount, List<Slot> slots, RequestDesk desk, RequestFactory factory) {
        this.perSecond = perSecond;
        this.nodeCount = nodeCount;
        this.free = new ArrayBlockingQueue<>(slots.size(), false, slots);
        this.desk = desk;
        this.factory = factory;
        thread.setDaemon(true);
    }

    @Override
    public void start() {
        running = true;
        startNanos = System.nanoTime();
        desk.listener(this);
        thread.start();
    }

    private void run() {
        // At thousands a second, sending and answering each by itself would take more of the machine than the cluster.
        long together = Math.min(MAX_TOGETHER, (long) (perSecond * 500));
        long woken = startNanos;
        try {
            for (long i = 0; running; i++) {
                // Signed before it is due, so that signing is no part of its time.
                LoadRequest request = next();
                long due = startNanos + (long) (i * 1e9 / perSecond);
                if (due - System.nanoTime() > 0) {
                    desk.flush();
                    awaitMoment(Math.max(due, woken + together));
                    woken = System.nanoTime();
                }
                if (running) {
                    desk.submit(request, (int) (i % nodeCount), due);
                    begun = i + 1;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            desk.flush();
        }
    }

    /** The next request, once there is a slot for it. */
    private LoadRequest next() throws InterruptedException {
        Slot slot = free.poll();
        if (slot == null) {
            desk.flush();
            slot = free.take();
        }
        if (factory.drawsRead()) { // drawn first, so that refused writes do not change the mix
            return factory.read(slot);
        }
        LoadRequest before = signed.remove(slot);
        return before != null && factory.isFresh(before) ? factory.again(before) : factory.write(slot);
    }

    private void awaitMoment(long nanos) {
        for (long left = nanos - System.nanoTime(); left > 0 && running; left = nanos - System.nanoTime()) {
            LockSupport.parkNanos(this, Math.min(left, 100_000_000));
        }
    }

    @Override
    public long overdue() {
        return Math.max(0, (long) ((System.nanoTime() - startNanos) / 1e9 * perSecond) - begun);
    }

    @Override
    public void stop() throws InterruptedException {
        running = false;
        thread.interrupt();
        thread.join();
    }

    @Override
    public void onEnd(LoadRequest request, boolean usedSequence) {
        if (usedSequence) {
            request.slot().used();
        }
        free.add(request.slot());
    }

    @Override
    public boolean takesBusy() {
        return true;
    }

    @Override
    public void onBusy(LoadRequest request) {
        if (!request.isRead()) {
            signed.put(request.slot(), request);
        }
        free.add(request.slot());
    }

    @Override
    public void onPause() {
        // Nothing was put off.
    }
}
