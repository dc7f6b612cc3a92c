package org.tallystick.internal.contract;

import org.tallystick.codec.AccountCodec;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractId;

/** The keyless accounts that the helpers of built-in contracts must recognise. */
public final class SystemAccounts {
    /** The sender of the calls in approved proposals. */
    public static final AccountId GOVERNANCE = AccountCodec.idOf(new ContractId("governance"));

    private SystemAccounts() {}
}
