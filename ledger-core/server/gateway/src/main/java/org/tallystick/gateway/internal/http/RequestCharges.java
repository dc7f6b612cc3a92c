package org.tallystick.gateway.internal.http;

import java.util.Set;
import java.util.concurrent.CancellationException;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.request.RequestProgress;
import org.tallystick.gateway.internal.response.GatewayReply;
import org.tallystick.gateway.internal.response.GatewayResponse;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.HttpStatus;
import org.tallystick.gateway.internal.response.RequestParts;
import org.tallystick.gateway.internal.shares.GatewayCapacity;
import org.tallystick.gateway.internal.shares.WorkBudgets;

/**
 * Fixed rate-limit charges for requests. An anonymous client pays for every request, in addition to its worker time; a member
 * pays only for those that it wastes. Thread-safe.
 */
final class RequestCharges {
    /** The base charge for every request, including rejected ones. */
    static final double REQUEST_MILLIS = 1;

    /** The charge for a transaction that was not finalised, since the node verified its signatures for nothing. */
    private static final double WASTED_TRANSACTION_MILLIS = 5;

    /** The code with which the node reverts a query that reaches its limit. */
    private static final String OUT_OF_RESOURCES = "out-of-resources";

    private static final double BYTES_PER_MILLI = 64_000;

    /** The errors that answer a valid request, or that are the node's fault. */
    private static final Set<HttpStatus> STATUSES_OF_VALID_REQUESTS = Set.of(
            HttpStatus.PERMANENT_REDIRECT,
            HttpStatus.NOT_FOUND,
            HttpStatus.CONFLICT,
            HttpStatus.GONE,
            HttpStatus.UNPROCESSABLE_CONTENT,
            HttpStatus.SERVICE_UNAVAILABLE,
            HttpStatus.GATEWAY_TIMEOUT);

    private final WorkBudgets budgets;

    RequestCharges(WorkBudgets budgets) {
        this.budgets = budgets;
    }

    /**
     * Charges for a request that has ended. A small transaction that has become final is free: the ledger limits its sender.
     *
     * @param reply null if the request has failed, or its client has disconnected
     * @param failure null if it has a reply
     */
    void chargeRequest(RequestProgress progress, GatewayReply reply, Throwable failure) {
        boolean isChargedByPart = reply instanceof RequestParts;
        if (isChargedByPart || (progress.madeFinal() && progress.bodySize() <= GatewayCapacity.FREE_BYTES)) {
            return;
        }
        boolean isWastedTransaction = progress.transaction().isPresent() && !progress.madeFinal();
        boolean isWasted = isWastedTransaction || progress.isWasted() || isInvalidOrAbandoned(failure);
        if (!isWasted && !progress.payer().isAnonymous()) {
            return;
        }
        long bytes = progress.bodySize();
        if (reply instanceof GatewayResponse response) {
            bytes += response.body().size();
        }
        double baseMillis = isWastedTransaction ? WASTED_TRANSACTION_MILLIS : REQUEST_MILLIS;
        double millis = baseMillis + bytes / BYTES_PER_MILLI;
        if (progress.hadBudget()) {
            budgets.charge(progress.payer(), millis);
        } else {
            budgets.chargeWithinBudget(progress.payer(), millis);
        }
    }

    private static boolean isInvalidOrAbandoned(Throwable failure) {
        if (failure == null) {
            return false;
        }
        return failure instanceof CancellationException
                || !STATUSES_OF_VALID_REQUESTS.contains(
                        HttpProblem.of(failure, loggedWithTheResponse -> {}).status());
    }

    /** Charges the penalty if a query ran out of resources or timed out. On a busy node an endless query times out first. */
    void chargeFailedQuery(AuthorizedRequest request, HttpProblem problem) {
        if (problem.reason().equals(OUT_OF_RESOURCES) || problem.status() == HttpStatus.GATEWAY_TIMEOUT) {
            request.progress().markWasted();
            budgets.charge(request.payer(), WorkBudgets.QUERY_PENALTY_MILLIS);
        }
    }
}
