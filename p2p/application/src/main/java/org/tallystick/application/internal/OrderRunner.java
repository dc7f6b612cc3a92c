package org.tallystick.application.internal;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.api.CallResult;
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
 * Carries out the approved orders of the service's organisation. It keeps nothing itself: the ledger says which step is next, and
 * which orders are not closed. So it goes on after a crash or a takeover, and two of them do no harm. For one thread.
 */
record OrderRunner(RunningKit kit, OrderStore orders) {
    /** A small order waits for at most this many steps of a large one. */
    private static final int STEPS_PER_TURN = 1_000;

    /** The work for one order, which health names by its id if it fails. */
    Chore choreOf(Hash order, Duration pause) {
        return new Chore("carry out the order " + order, pause, () -> advance(order));
    }

    private boolean advance(Hash order) {
        Standing standing = orders.summary(order).map(Summary::state).orElse(Standing.EXPIRED);
        if (standing == Standing.APPROVED) {
            return runSteps(orders.content(order).orElseThrow(() -> Operation.refusal("StepsMissing")));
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
        List<Run> turn = runs.subList(next, Math.min(runs.size(), next + STEPS_PER_TURN));
        try {
            ServiceLink.await(kit.link().client().callInOrder(turn)).forEach(CallResult::resultOrThrow);
        } catch (RevertedException e) {
            if (isStuckAt(order.summary())) {
                throw e;
            }
        }
        return true;
    }

    /** The steps of such an order would revert at each turn until it is rejected, and use up the organisation's quota. */
    private boolean isHalted(Hash id) {
        return kit.query(new OrderOf(id)).filter(order -> order.isOpenAt(kit.now())).stream()
                .flatMap(order -> Stream.concat(Stream.of(order.preparer()), order.approver().stream()))
                .anyMatch(signer -> !kit.query(new IsConfirmed(kit.organisation(), signer.account())));
    }

    /** An order that was rejected, has expired or was run by another process since it was read is no fault. */
    private boolean isStuckAt(Summary read) {
        return read.state() == Standing.APPROVED && orders.summary(read.order()).equals(Optional.of(read));
    }
}
