package org.tallystick.attachments.internal;

import java.io.IOException;
import java.util.Set;
import org.tallystick.contract.attachments.AttachmentRecords.StoreMark;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;

/**
 * Thrown when part of the attachment store is missing, stale or another node's. Only the operator knows whether it is lost or
 * merely unmounted, and declares a loss with a code. The code is specific to this loss, so leaving it in the settings cannot
 * declare a later one.
 */
final class StoreLossException extends IOException {
    private static final long serialVersionUID = 1L;

    private final String code;

    /**
     * Describes a loss.
     *
     * @param finding a sentence without a full stop
     * @param lost identifies what is lost
     */
    StoreLossException(String finding, String lost) {
        this(finding, new StoreMark(Sha256.hash(Bytes.utf8("tallystick/loss " + lost)), 0));
    }

    private StoreLossException(String finding, StoreMark lost) {
        super(finding);
        this.code = lost.lossCode();
    }

    /** The node does not have the store that the ledger has recorded. */
    static StoreLossException of(StoreMark recorded) {
        return new StoreLossException(
                "the ledger has recorded another or a newer store of attachments for this node than it has", recorded);
    }

    /** This copy of the store lacks a file that the node previously stored. */
    static StoreLossException olderCopyOf(StoreMark store) {
        return new StoreLossException("this is an older copy of the node's attachments, without its last files", store);
    }

    String code() {
        return code;
    }

    void throwUnlessIn(Set<String> declared) throws StoreLossException {
        if (!declared.contains(code)) {
            throw this;
        }
    }

    /** The finding with both remedies, without a full stop. */
    String advice() {
        return getMessage()
                + ". Mount or put back the attachments and the vault that this node last used. If they are"
                + " permanently lost, start it with the setting declare-loss=" + code
                + " (in Java: LedgerBuilder.declareLoss)";
    }
}
