package org.tallystick.application;

import java.util.List;
import org.tallystick.application.Orders.Step;
import org.tallystick.gateway.WebApplication.OperationRejectedException;

/**
 * The context of a signed write. Its first transaction marks it as received, so it never takes effect again, whatever happens
 * afterwards. Validate first, and put changes that must be atomic into that transaction. For staff, the marker is the journal
 * entry.
 */
public interface WriteRequest extends Request, Clerk {
    /**
     * Drafts an order by filing its calls. Nothing executes until the caller signs it and another person approves it. Return
     * the draft, or a record with it as a field; the web UI then signs it.
     *
     * @param steps 1 to {@link Orders#MAX_STEPS}
     * @throws OperationRejectedException {@code NotAllowed} unless the caller has the kind's role; {@code NothingToDo} without steps
     */
    Orders.Draft prepare(Orders.OrderKind kind, List<Step> steps);

    /** Drafts an order with a single step. */
    default Orders.Draft prepare(Orders.OrderKind kind, Step step) {
        return prepare(kind, List.of(step));
    }
}
