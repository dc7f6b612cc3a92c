package org.tallystick.gateway.internal.http;

import java.util.Optional;
import org.tallystick.gateway.internal.request.RequestProgress;
import org.tallystick.gateway.internal.response.GatewayReply;
import org.tallystick.gateway.internal.response.GatewayResponse;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.HttpStatus;
import org.tallystick.gateway.internal.response.RequestParts;
import org.tallystick.gateway.internal.shares.GatewayCapacity;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.gateway.internal.shares.WorkBudgets;

/** Fixed rate-limit charges for requests, in addition to their worker time. Thread-safe. */
final class RequestCharges {
    /** The base charge for every request, including rejected ones. */
    static final double REQUEST_MILLIS = 1;

    /** The charge for a transaction that was not finalised, since the node verified its signatures for nothing. */
    private static final double WASTED_TRANSACTION_MILLIS = 5;

    /** The code with which the node reverts a query that reaches its limit. */
    private static final String OUT_OF_RESOURCES = "out-of-resources";

    private static final double BYTES_PER_MILLI = 64_000;

    private final WorkBudgets budgets;

    RequestCharges(WorkBudgets budgets) {
        this.budgets = budgets;
    }

    /**
     * Charges for a request that has ended. A small transaction that has become final is free: the ledger limits its sender.
     *
     * @param reply empty if the request has failed, or its client has disconnected
     */
    void chargeRequest(RequestProgress progress, Optional<GatewayReply> reply) {
        boolean isChargedByPart = reply.isPresent() && reply.get() instanceof RequestParts;
        if (isChargedByPart || (progress.madeFinal() && progress.bodySize() <= GatewayCapacity.FREE_BYTES)) {
            return;
        }
        long bytes = progress.bodySize();
        if (reply.isPresent() && reply.get() instanceof GatewayResponse response) {
            bytes += response.body().size();
        }
        boolean isWasted = progress.transaction().isPresent() && !progress.madeFinal();
        double baseMillis = isWasted ? WASTED_TRANSACTION_MILLIS : REQUEST_MILLIS;
        double millis = baseMillis + bytes / BYTES_PER_MILLI;
        if (progress.hadBudget()) {
            budgets.charge(progress.payer(), millis);
        } else {
            budgets.chargeWithinBudget(progress.payer(), millis);
        }
    }

    /** Charges the penalty if a query ran out of resources or timed out. On a busy node an endless query times out first. */
    void chargeFailedQuery(GatewayPayer payer, HttpProblem problem) {
        if (problem.reason().equals(OUT_OF_RESOURCES) || problem.status() == HttpStatus.GATEWAY_TIMEOUT) {
            budgets.charge(payer, WorkBudgets.QUERY_PENALTY_MILLIS);
        }
    }
}
