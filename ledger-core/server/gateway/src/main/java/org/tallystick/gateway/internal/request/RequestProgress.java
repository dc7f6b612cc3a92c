package org.tallystick.gateway.internal.request;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.tallystick.gateway.internal.response.GatewayReply;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.gateway.internal.shares.JobQueue;
import org.tallystick.model.Hash;

/**
 * The mutable state of an in-flight request: its body, queued step, reply, and the data that determines its charge.
 *
 * <p>One thread at a time works on a request, but the connection's thread can {@linkplain #end end} it at any time. That frees
 * the body and dequeues the step, so a client that disconnects leaks nothing.
 */
public final class RequestProgress {
    private final CompletableFuture<GatewayReply> reply = new CompletableFuture<>();
    private volatile Optional<byte[]> body = Optional.empty();
    private volatile int bodySize;
    private volatile Optional<Future<?>> queuedStep = Optional.empty();
    private volatile boolean ended;

    private volatile GatewayPayer payer;
    private volatile boolean hadBudget;
    private volatile Optional<Hash> transaction = Optional.empty();
    private volatile boolean madeFinal;
    private volatile boolean wasted;

    /** @param address the payer until the client has authenticated as an account that is its own payer */
    public RequestProgress(GatewayPayer address) {
        this.payer = address;
    }

    /** Completes with the reply, fails with an error, or is cancelled when the client disconnects, whichever happens first. */
    public CompletableFuture<GatewayReply> reply() {
        return reply;
    }

    /** The number of body bytes received so far. */
    public int bodySize() {
        return bodySize;
    }

    public void setBodySize(int bytes) {
        bodySize = bytes;
    }

    /** Takes ownership of the fully received body. */
    public void setBody(byte[] content) {
        body = Optional.of(content);
    }

    /** Transfers the body to its single consumer, so that a request waiting for the node does not retain it. */
    byte[] takeBody() {
        Optional<byte[]> taken = body;
        body = Optional.empty();
        return taken.orElseThrow(HttpProblem::clientDisconnected);
    }

    /** Queues the next step of this request. The step leaves the queue when the request ends. */
    public <T> CompletableFuture<T> queue(JobQueue worker, GatewayPayer chargedTo, Supplier<T> step) {
        CompletableFuture<T> result = worker.submit(chargedTo, step);
        queuedStep = Optional.of(result);
        if (ended) {
            result.cancel(false);
        }
        return result;
    }

    /** Releases the body and any queued step, once the request has its reply. */
    public void dropWork() {
        body = Optional.empty();
        queuedStep.ifPresent(step -> step.cancel(false));
    }

    /** Called when the response has been written or the connection has closed. */
    public void end() {
        ended = true;
        reply.cancel(false);
        dropWork();
    }

    /** Returns the payer that is charged when the request ends, even if it is rejected. */
    public GatewayPayer payer() {
        return payer;
    }

    public void setPayer(GatewayPayer payer) {
        this.payer = payer;
    }

    /** Whether the payer had budget at the last check. False before the first. */
    public boolean hadBudget() {
        return hadBudget;
    }

    public void setHadBudget(boolean hadBudget) {
        this.hadBudget = hadBudget;
    }

    /** The id of the transaction that this request submitted to the node. */
    public Optional<Hash> transaction() {
        return transaction;
    }

    public void setTransaction(Hash id) {
        transaction = Optional.of(id);
    }

    /** Whether this request caused its transaction to become final, as opposed to finding it already final. */
    public boolean madeFinal() {
        return madeFinal;
    }

    public void setMadeFinal(boolean madeFinal) {
        this.madeFinal = madeFinal;
    }

    /** Whether the handler found the request useless, although its response is no error. */
    public boolean isWasted() {
        return wasted;
    }

    public void markWasted() {
        wasted = true;
    }
}
