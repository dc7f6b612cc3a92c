package org.tallystick.spring;

import org.tallystick.model.LedgerException;

/** Why a listener cannot go on, with the remedy. Unlike the message of a listener's own exception, health may show this one. */
final class ListenerException extends LedgerException {
    private static final long serialVersionUID = 1L;

    ListenerException(String message) {
        super(message);
    }
}
