package org.tallystick.internal.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import org.tallystick.api.Rejection;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.model.Bytes;

/**
 * Keeps the calls of a {@link Run} independent. If one ends without a receipt while later ones wait for its sequence number, a call
 * without effect takes that number. It competes with the call's own transaction, if a gateway has kept that, so only one of them
 * runs. Guarded by the {@link WritePipeline}.
 */
final class GapFiller {
    private static final Bytes NO_EFFECT = new BatchContract().codec().encode(new BatchContract.CloseKey());

    /** The refusals of a run arrive one by one, and if they are all refused, nothing needs filling. */
    private static final Duration DELAY = Duration.ofMillis(20);

    private final WritePipeline pipeline;
    private final Run run;
    private final List<PendingCall> calls; // those of the run
    private final Map<Long, PendingCall> fillers = new TreeMap<>(); // by sequence number; the latest for each
    private long usedBelow;
    private boolean isScheduled;

    GapFiller(WritePipeline pipeline, Run run) {
        this.pipeline = pipeline;
        this.run = run;
        this.calls = run.calls;
    }

    void onGap() {
        if (!isScheduled) {
            isScheduled = true;
            pipeline.schedule(DELAY, () -> {
                isScheduled = false;
                fill();
            });
        }
    }

    /** Starts fillers for the gaps that have none, or one that has failed. */
    void fill() {
        int last = calls.size() - 1;
        while (last >= 0 && calls.get(last).hasEnded()) {
            last--;
        }
        List<PendingCall> started = new ArrayList<>();
        for (int i = last - 1; i >= 0 && calls.get(i).receipt().isEmpty(); i--) {
            long sequence = calls.get(i).body().sequence();
            PendingCall earlier = fillers.get(sequence);
            if (sequence < usedBelow || (earlier != null && earlier.receipt().isPresent())) {
                break;
            } else if (calls.get(i).hasEnded() && (earlier == null || earlier.hasEnded())) {
                started.add(0, newFiller(sequence, calls.get(last)));
            }
        }
        if (!started.isEmpty()) {
            run.startFillers(started);
        }
    }

    /** A filler has the keys, fee settings and deadline of the last call that needs it. */
    private PendingCall newFiller(long sequence, PendingCall successor) {
        SigningAccountClient client = successor.request.client().withKey(Optional.empty());
        PendingCall filler = pipeline.newCall(new CallRequest(client, BatchContract.ID, NO_EFFECT), successor.deadline);
        fillers.put(sequence, filler);
        return filler;
    }

    long sequenceOf(PendingCall filler) {
        return fillers.entrySet().stream()
                .filter(entry -> entry.getValue().equals(filler))
                .findFirst()
                .orElseThrow()
                .getKey();
    }

    /** Ends the unsigned fillers of a run whose numbers are used, or that nothing waits for any more. */
    void cancelBelow(long nextSequence, Run ofFillers) {
        usedBelow = nextSequence;
        for (PendingCall filler : ofFillers.calls) {
            if (isOver() || sequenceOf(filler) < nextSequence) {
                ofFillers.fail(filler, new CancellationException());
            }
        }
    }

    /** Whether no call is left that a filler could help. */
    boolean isOver() {
        return run.isEmpty();
    }

    /**
     * What refuses a call without effect refuses the whole account, and is the result of the calls behind it. A node may hold them,
     * and they would run if the gap were closed after all, so that result is indeterminate. A call that nobody has is signed
     * again, and gets a verdict of its own.
     */
    void onFillerFailed(PendingCall filler) {
        Rejection refusal = filler.refusal()
                .filter(why -> !why.isTransient() && !Refusals.isAboutThePast(why))
                .orElse(null);
        if (refusal == null || filler.resigning(pipeline.backend) != PendingCall.Resigning.NEVER) {
            return; // the next tick tries again
        }
        long gap = sequenceOf(filler);
        for (PendingCall call : calls) {
            if (!call.hasEnded() && call.body().sequence() > gap) {
                if (!call.tryWithdraw()) {
                    call.abandon(
                            "it waits for an earlier transaction that was refused, " + refusal.reason() + ": "
                                    + refusal.message(),
                            Optional.of(refusal));
                }
                run.onEnded(call);
            }
        }
    }
}
