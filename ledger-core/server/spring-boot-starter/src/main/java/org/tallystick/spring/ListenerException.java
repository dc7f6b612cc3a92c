package org.tallystick.spring;

import org.tallystick.model.LedgerException;

/**
 * Explains why a listener is blocked, with the remedy. Unlike a listener's own exception, its message is safe to show in the
 * health status.
 */
final class ListenerException extends LedgerException {
    private static final long serialVersionUID = 1L;

    ListenerException(String message) {
        super(message);
    }
}
