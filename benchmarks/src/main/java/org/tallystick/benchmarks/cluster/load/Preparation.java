package org.tallystick.benchmarks.cluster.load;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.tallystick.benchmarks.cluster.node.ClusterException;
import org.tallystick.contract.Call;

/** Makes the calls that come before the load, such as those that fund accounts, over many lanes at once. */
public final class Preparation implements RequestDesk.EndListener {
    /** Lanes of the treasury. */
    public static final int LANES = 128;

    private final RequestDesk desk;
    private final RequestFactory factory;
    private final Iterator<Call<?>> waiting;

    // Guarded by this, as is what waits.
    private int begun;
    private int ended;
    private int failed;

    private Preparation(RequestDesk desk, RequestFactory factory, Iterator<Call<?>> calls) {
        this.desk = desk;
        this.factory = factory;
        this.waiting = calls;
    }

    /**
     * Makes calls from some slots, and returns when all of them are final.
     *
     * @param patience the longest time in which no call ends
     * @throws ClusterException after that time, or if a call is rejected
     */
    public static void run(
            RequestDesk desk, RequestFactory factory, List<Slot> slots, Iterator<Call<?>> calls, Duration patience)
            throws InterruptedException, ClusterException {
        Preparation preparation = new Preparation(desk, factory, calls);
        desk.listener(preparation);
        slots.forEach(preparation::next);
        desk.flush();
        preparation.await(patience);
    }

    private void next(Slot slot) {
        Call<?> call;
        int number;
        synchronized (this) {
            if (!waiting.hasNext()) {
                return;
            }
            call = waiting.next();
            number = begun++;
        }
        desk.submit(factory.sign(slot, call), number, System.nanoTime());
    }

    private synchronized void await(Duration patience) throws InterruptedException, ClusterException {
        while (ended < begun || waiting.hasNext()) {
            int before = ended;
            long end = System.nanoTime() + patience.toNanos();
            while (ended == before) {
                long left = end - System.nanoTime();
                if (left <= 0) {
                    throw new ClusterException("waited " + patience.toSeconds() + " s for " + (begun - ended)
                            + " calls that prepare the load");
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        }
        if (failed > 0) {
            throw new ClusterException(failed + " calls that prepare the load were rejected: " + desk.notes());
        }
    }

    @Override
    public void onEnd(LoadRequest request, boolean usedSequence) {
        if (usedSequence) {
            request.slot().used();
        }
        next(request.slot());
        synchronized (this) {
            ended++;
            failed += usedSequence ? 0 : 1;
            notifyAll();
        }
    }

    @Override
    public void onPause() {
        desk.flush();
    }
}
