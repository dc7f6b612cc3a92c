package org.tallystick.internal.node;

import org.tallystick.model.LedgerException;

/** Fails requests to a node that is closed to be opened again, as after a disk error. The request can be retried. */
final class NodeReopeningException extends LedgerException {
    private static final long serialVersionUID = 1L;

    NodeReopeningException(String cause) {
        super("the node is being reopened: " + cause);
    }
}
