package org.tallystick.benchmarks.cluster.load;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.tallystick.benchmarks.cluster.node.ClusterException;
import org.tallystick.contract.Call;

/** Submits a workload's setup calls, such as funding accounts, concurrently over many lanes. */
public final class WorkloadInitializer implements RequestDispatcher.CompletionListener {
    /** The number of treasury lanes. */
    public static final int LANES = 128;

    private final RequestDispatcher dispatcher;
    private final RequestFactory factory;
    private final Iterator<Call<?>> waiting;

    // Guarded by this, as are the pending calls.
    private int submitted;
    private int completed;
    private int failed;

    private WorkloadInitializer(RequestDispatcher dispatcher, RequestFactory factory, Iterator<Call<?>> calls) {
        this.dispatcher = dispatcher;
        this.factory = factory;
        this.waiting = calls;
    }

    /**
     * Submits the calls and waits until all are final.
     *
     * @param timeout the maximum time without a completed call
     * @throws ClusterException on timeout, or if a call is rejected
     */
    public static void run(
            RequestDispatcher dispatcher,
            RequestFactory factory,
            List<Slot> slots,
            Iterator<Call<?>> calls,
            Duration timeout)
            throws InterruptedException, ClusterException {
        WorkloadInitializer preparation = new WorkloadInitializer(dispatcher, factory, calls);
        dispatcher.listener(preparation);
        slots.forEach(preparation::next);
        dispatcher.flush();
        preparation.await(timeout);
    }

    private void next(Slot slot) {
        Call<?> call;
        int number;
        synchronized (this) {
            if (!waiting.hasNext()) {
                return;
            }
            call = waiting.next();
            number = submitted++;
        }
        dispatcher.submit(factory.sign(slot, call), number, System.nanoTime());
    }

    private synchronized void await(Duration timeout) throws InterruptedException, ClusterException {
        while (completed < submitted || waiting.hasNext()) {
            int before = completed;
            long end = System.nanoTime() + timeout.toNanos();
            while (completed == before) {
                long left = end - System.nanoTime();
                if (left <= 0) {
                    throw new ClusterException("waited " + timeout.toSeconds() + " s for " + (submitted - completed)
                            + " workload setup calls");
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        }
        if (failed > 0) {
            throw new ClusterException(failed + " workload setup calls were rejected: " + dispatcher.notes());
        }
    }

    @Override
    public void onComplete(LoadRequest request, boolean usedSequence) {
        if (usedSequence) {
            request.slot().used();
        }
        next(request.slot());
        synchronized (this) {
            completed++;
            failed += usedSequence ? 0 : 1;
            notifyAll();
        }
    }

    @Override
    public void onBatchComplete() {
        dispatcher.flush();
    }
}
