package org.tallystick.api;

import org.tallystick.model.LedgerException;

/**
 * The value of a key as of a height or a time is unknown: that point is not final yet, or the node lacks the history that decides
 * it. The key may have had a value.
 *
 * <p>Retry: if {@code isNotFinalYet()}.
 *
 * <p>Remedy: Read as of a final block, or use a node that has executed and retained all blocks.
 */
public final class HistoryUnavailableException extends LedgerException {
    private static final long serialVersionUID = 1L;

    private final boolean isNotFinalYet;

    /** Creates the exception with the cause and its remedy. */
    public HistoryUnavailableException(String message, boolean isNotFinalYet) {
        super(message);
        this.isNotFinalYet = isNotFinalYet;
    }

    /** Returns whether the height or time is after the node's last final block. Otherwise the node lacks history. */
    public boolean isNotFinalYet() {
        return isNotFinalYet;
    }
}
