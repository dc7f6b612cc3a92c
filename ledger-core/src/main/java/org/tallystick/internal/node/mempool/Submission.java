package org.tallystick.internal.node.mempool;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.SubmitResult;
import org.tallystick.contract.Payer;
import org.tallystick.model.Transaction;

/**
 * A transaction that the application has submitted, or has relayed for a client.
 *
 * @param payer assuming that the signatures are valid
 * @param source the key under which it is queued: its payer, or the client that has delivered it
 * @param future completes with the outcome
 */
record Submission(Transaction body, Payer payer, Object source, CompletableFuture<SubmitResult> future) {
    /**
     * The source of relayed transactions. Their signatures are unverified, so they are charged to the delivering client rather
     * than the claimed sender. A client's reserved calls have a separate queue.
     */
    private record Client(String name, boolean reserved) {}

    static Submission of(Transaction body, Payer payer, Optional<String> client) {
        Object source = client.isPresent() ? new Client(client.get(), payer.isReserved()) : payer;
        return new Submission(body, payer, source, new CompletableFuture<>());
    }

    boolean isRelayed() {
        return source instanceof Client;
    }
}
