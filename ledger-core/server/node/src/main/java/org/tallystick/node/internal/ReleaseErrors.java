package org.tallystick.node.internal;

import org.tallystick.model.LedgerException;

/** Reports why a release has failed. */
public final class ReleaseErrors {
    private ReleaseErrors() {}

    /** Wraps a cause that may list one problem per line. The message joins them, since a {@link LedgerException} has one line. */
    public static LedgerException of(Throwable cause) {
        String message = cause.getMessage() == null ? cause.toString() : cause.getMessage();
        return new LedgerException(message.strip().replaceAll(":\\n[ -]*", ": ").replaceAll("\\n[ -]*", " | "), cause);
    }
}
