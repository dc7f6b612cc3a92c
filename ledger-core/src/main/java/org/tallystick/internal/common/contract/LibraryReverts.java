package org.tallystick.internal.common.contract;

import org.tallystick.contract.ContractRevert;
import org.tallystick.internal.common.text.RevertText;

/** The library's reverts that have no reason record. Their receipts have only the code, and clients look up the message. */
public final class LibraryReverts {
    private LibraryReverts() {}

    /** Creates the revert for one of the codes that {@link RevertText} lists. */
    public static ContractRevert of(String code) {
        return ContractRevert.withLocalMessage(code, RevertText.ofLibrary(code));
    }
}
