package org.tallystick.internal.client;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallBatch;
import org.tallystick.api.RevertedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.support.internal.Throwables;

/** Sends a gatekeeper's calls. Their contracts cannot be paused, so a pause of {@code batch} must not block them. Stateless. */
public final class AdmissionCalls {
    private AdmissionCalls() {}

    /** Sends the calls in one transaction. While batches are paused, sends each after the previous one has succeeded. */
    public static CompletableFuture<Void> send(AccountClient gatekeeper, List<Call<?>> calls) {
        if (calls.size() <= 1) {
            return sendSingly(gatekeeper, calls);
        }
        return gatekeeper
                .call(new CallBatch(calls))
                .<Void>thenApply(results -> null)
                .exceptionallyCompose(failure ->
                        isPause(failure) ? sendSingly(gatekeeper, calls) : CompletableFuture.failedFuture(failure));
    }

    private static boolean isPause(Throwable failure) {
        return Throwables.unwrap(failure) instanceof RevertedException reverted
                && reverted.reason().orElse(null) instanceof AccessContract.Stopped;
    }

    private static CompletableFuture<Void> sendSingly(AccountClient gatekeeper, List<Call<?>> calls) {
        CompletableFuture<Void> sent = CompletableFuture.completedFuture(null);
        for (Call<?> call : calls) {
            sent = sent.thenCompose(previous -> gatekeeper.call(call)).thenApply(result -> null);
        }
        return sent;
    }
}
