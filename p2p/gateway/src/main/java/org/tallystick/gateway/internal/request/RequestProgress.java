package org.tallystick.gateway.internal.request;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.tallystick.gateway.internal.reply.GatewayReply;
import org.tallystick.gateway.internal.reply.HttpProblem;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.gateway.internal.shares.JobQueue;
import org.tallystick.model.Hash;

/**
 * What changes while a request is under way: its body, its queued step, its reply, and the facts that decide its charge.
 *
 * <p>One thread at a time works on a request, but the thread of its connection can {@linkplain #end end} it at any time. That
 * frees the body and takes the step out of its queue, so a client that hangs up leaves nothing behind.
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

    /** @param address pays until the reader has shown an account that pays for itself */
    public RequestProgress(GatewayPayer address) {
        this.payer = address;
    }

    /** Completes with the reply, fails with the problem, or is cancelled when the client has gone. The first of these counts. */
    public CompletableFuture<GatewayReply> reply() {
        return reply;
    }

    /** The bytes of the body that have arrived so far. */
    public int bodySize() {
        return bodySize;
    }

    public void setBodySize(int bytes) {
        bodySize = bytes;
    }

    /** Takes over the body, which has arrived whole. */
    public void setBody(byte[] whole) {
        body = Optional.of(whole);
    }

    /** Hands the body to its one reader, so that a request that then waits for the node does not keep it in memory. */
    byte[] takeBody() {
        Optional<byte[]> taken = body;
        body = Optional.empty();
        return taken.orElseThrow(HttpProblem::clientGone);
    }

    /** Queues the next step of this request. The step leaves the queue when the request ends. */
    public <T> CompletableFuture<T> queue(JobQueue worker, GatewayPayer atCostOf, Supplier<T> step) {
        CompletableFuture<T> result = worker.submit(atCostOf, step);
        queuedStep = Optional.of(result);
        if (ended) {
            result.cancel(false);
        }
        return result;
    }

    /** The request has its reply, so it needs neither its body nor a step that still waits. */
    public void dropWork() {
        body = Optional.empty();
        queuedStep.ifPresent(step -> step.cancel(false));
    }

    /** The answer has been written, or the connection is gone. */
    public void end() {
        ended = true;
        reply.cancel(false);
        dropWork();
    }

    /** The payer that is charged when the request ends, even if it is refused. */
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

    /** The id of the transaction that this request has handed to the node. */
    public Optional<Hash> transaction() {
        return transaction;
    }

    public void setTransaction(Hash id) {
        transaction = Optional.of(id);
    }

    /** Whether its transaction has become final through this request, and was not final before. */
    public boolean madeFinal() {
        return madeFinal;
    }

    public void setMadeFinal(boolean madeFinal) {
        this.madeFinal = madeFinal;
    }
}
