package org.tallystick.internal.attachment;

import java.io.IOException;
import java.util.Set;
import org.tallystick.contract.attachments.AttachmentRecords.StoreMark;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;

/**
 * A part of the node's attachments is absent, older or foreign. Only the operator knows whether it is lost or merely not mounted,
 * and says so with a code. The code follows from what is lost, so one that stays in the settings declares no later loss.
 */
final class StoreLoss extends IOException {
    private static final long serialVersionUID = 1L;

    private final String code;

    /**
     * Describes a loss.
     *
     * @param finding a sentence without a full stop
     * @param lost identifies what is lost
     */
    StoreLoss(String finding, String lost) {
        this(finding, new StoreMark(Sha256.hash(Bytes.utf8("tallystick/loss " + lost)), 0));
    }

    private StoreLoss(String finding, StoreMark lost) {
        super(finding);
        this.code = lost.lossCode();
    }

    /** The node does not have the store that the ledger has recorded. */
    static StoreLoss of(StoreMark recorded) {
        return new StoreLoss(
                "the ledger has recorded another or a newer store of attachments for this node than it has", recorded);
    }

    /** The node has stored a file that this copy of its store lacks. */
    static StoreLoss olderCopyOf(StoreMark store) {
        return new StoreLoss("this is an older copy of the node's attachments, without its last files", store);
    }

    String code() {
        return code;
    }

    void throwUnlessIn(Set<String> declared) throws StoreLoss {
        if (!declared.contains(code)) {
            throw this;
        }
    }

    /** The finding with both remedies, without a full stop. */
    String advice() {
        return getMessage()
                + ". Mount or put back the attachments and the vault that this node last used. If they are gone for"
                + " good, start it with the setting declare-loss=" + code + " (in Java: LedgerBuilder.declareLoss)";
    }
}
