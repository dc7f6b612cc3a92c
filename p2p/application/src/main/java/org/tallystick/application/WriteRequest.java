package org.tallystick.application;

import java.util.List;
import org.tallystick.application.Orders.Step;
import org.tallystick.gateway.WebApplication.OperationRejectedException;

/**
 * A signed request. Its first transaction also marks it as received, so it never acts again, whatever happens afterwards. Put what
 * belongs together into that transaction, and check before it. For staff the mark is the entry in the journal.
 */
public interface WriteRequest extends Request, Clerk {
    /**
     * Files the calls of an order. Nothing more happens until the caller signs it, and another person approves it. Answer with the
     * draft, or with a record that has it as a field; the page then has it signed.
     *
     * @param steps 1 to {@link Orders#MAX_STEPS}
     * @throws OperationRejectedException {@code NotAllowed} unless the caller has the kind's role; {@code NothingToDo} without steps
     */
    Orders.Draft prepare(Orders.OrderKind kind, List<Step> steps);

    /** The same for an order of one step. */
    default Orders.Draft prepare(Orders.OrderKind kind, Step step) {
        return prepare(kind, List.of(step));
    }
}
