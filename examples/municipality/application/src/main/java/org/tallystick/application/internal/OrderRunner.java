package org.tallystick.application.internal;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.api.RevertedException;
import org.tallystick.application.Clerk;
import org.tallystick.application.DossierContract;
import org.tallystick.application.DossierContract.DossierId;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Standing;
import org.tallystick.application.Orders.Summary;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.ApprovalsContract.OrderOf;
import org.tallystick.contract.approvals.ApprovalsContract.Run;
import org.tallystick.contract.approvals.DeviceRecords.IsConfirmed;
import org.tallystick.model.Hash;

/**
 * Executes the approved orders of the service's organisation. Stateless: the ledger records the open orders and their next
 * steps, so it resumes after a crash or failover, and two instances can safely run concurrently. Not thread-safe.
 */
record OrderRunner(RunningKit kit, OrderStore orders) {
    /** A small order waits for at most this many steps of a large one. */
    private static final int STEPS_PER_BATCH = 1_000;

    /** Returns the task for one order. The health check reports its failures with the order id. */
    ApplicationTask taskOf(Hash order, Duration interval) {
        return new ApplicationTask("execute the order " + order, interval, () -> advance(order));
    }

    private boolean advance(Hash order) {
        Standing standing = orders.summary(order).map(Summary::state).orElse(Standing.EXPIRED);
        if (standing == Standing.APPROVED) {
            return runSteps(orders.content(order).orElseThrow(() -> Operation.rejection("StepsMissing")));
        } else if (standing.hasEnded()) {
            Clerk clerk = ServiceClerk.ofTask(kit);
            orders.content(order)
                    .ifPresent(content -> kit.orderKind(content.summary().kind())
                            .ifPresent(kind -> kind.onEnded().accept(content, clerk)));
            clerk.call(new DossierContract.CloseOrder(new DossierId(kit.organisation(), order)));
            return true;
        }
        return false;
    }

    boolean runSteps(OrderContent order) {
        Operation.require(!isHalted(order.summary().order()), "SignerWithdrawn");
        List<Run> runs = ApprovalsContract.runsOf(order.summary().order(), order.steps());
        int next = order.summary().done() + order.summary().failed();
        List<Run> turn = runs.subList(next, Math.min(runs.size(), next + STEPS_PER_BATCH));
        try {
            ServiceAccount.await(kit.link().client().callInOrder(turn));
        } catch (RevertedException e) {
            if (isStuckAt(order.summary())) {
                throw e;
            }
        }
        return true;
    }

    /** A halted order's steps would revert on every attempt until it is rejected, and exhaust the organisation's quota. */
    private boolean isHalted(Hash id) {
        return kit.query(new OrderOf(id)).filter(order -> order.isOpenAt(kit.now())).stream()
                .flatMap(order -> Stream.concat(Stream.of(order.preparer()), order.approver().stream()))
                .anyMatch(signer -> !kit.query(new IsConfirmed(kit.organisation(), signer.account())));
    }

    /** It is not a failure if the order was rejected, expired or was executed by another process since it was read. */
    private boolean isStuckAt(Summary read) {
        return read.state() == Standing.APPROVED && orders.summary(read.order()).equals(Optional.of(read));
    }
}
