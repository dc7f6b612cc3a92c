package org.tallystick.gateway.internal.http;

import java.util.Optional;
import org.tallystick.gateway.internal.reply.ForwardedBody;
import org.tallystick.gateway.internal.reply.GatewayReply;
import org.tallystick.gateway.internal.reply.HttpAnswer;
import org.tallystick.gateway.internal.reply.HttpProblem;
import org.tallystick.gateway.internal.reply.HttpStatus;
import org.tallystick.gateway.internal.request.RequestProgress;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.gateway.internal.shares.GatewayPlaces;
import org.tallystick.gateway.internal.shares.WorkBudgets;

/** What a request costs its payer, beside the time that workers spend on it. Thread-safe. */
final class RequestCharges {
    /** What every request costs, even one that is refused. */
    static final double REQUEST_MILLIS = 1;

    /** What a transaction costs that has not become final: the node has checked its signatures for nothing. */
    private static final double FUTILE_TRANSACTION_MILLIS = 5;

    /** What a query costs, beside its time, that has used all its resource units or all its time, and has no answer. */
    private static final double FUTILE_QUERY_MILLIS = 1_500;

    /** The code with which the node reverts such a query. */
    private static final String OUT_OF_RESOURCES = "out-of-resources";

    private static final double BYTES_PER_MILLI = 64_000;

    private final WorkBudgets budgets;

    RequestCharges(WorkBudgets budgets) {
        this.budgets = budgets;
    }

    /**
     * Charges for a request that has ended. A small transaction that has become final is free: the ledger limits its sender.
     *
     * @param reply empty if the request has failed, or its client has gone
     */
    void chargeRequest(RequestProgress progress, Optional<GatewayReply> reply) {
        if (progress.madeFinal() && progress.bodySize() <= GatewayPlaces.FREE_BYTES) {
            return;
        }
        if (reply.filter(ForwardedBody.class::isInstance).isPresent()) {
            return; // the other process knows the reader, and charges for the request
        }
        long bytes = progress.bodySize();
        if (reply.isPresent() && reply.get() instanceof HttpAnswer answer) {
            bytes += answer.body().size();
        }
        double baseMillis = progress.transaction().isPresent() ? FUTILE_TRANSACTION_MILLIS : REQUEST_MILLIS;
        double millis = baseMillis + bytes / BYTES_PER_MILLI;
        if (progress.hadBudget()) {
            budgets.charge(progress.payer(), millis);
        } else {
            budgets.chargeWithinBudget(progress.payer(), millis);
        }
    }

    /** Charges extra if the problem of a query shows that it was futile. On a busy node an endless one times out first. */
    void chargeFailedQuery(GatewayPayer payer, HttpProblem problem) {
        if (problem.reason().equals(OUT_OF_RESOURCES) || problem.status() == HttpStatus.GATEWAY_TIMEOUT) {
            budgets.charge(payer, FUTILE_QUERY_MILLIS);
        }
    }
}
