package org.tallystick.api;

import org.tallystick.model.LedgerException;

/**
 * A key's history, or its value as of a height or a time, is unknown: the node lacks the changes of some blocks, or that point is
 * not final yet. The key may have had a value.
 *
 * <p>Retry: if {@code isNotFinalYet()}.
 *
 * <p>Remedy: Read as of a final block, use a node that has executed and retained all blocks, or rebuild the history.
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
