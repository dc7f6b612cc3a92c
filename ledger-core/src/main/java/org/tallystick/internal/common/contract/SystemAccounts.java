package org.tallystick.internal.common.contract;

import org.tallystick.model.AccountId;
import org.tallystick.model.ContractId;

/** The keyless accounts that the helpers of built-in contracts must recognise. */
public final class SystemAccounts {
    /** The sender of the calls in approved proposals. */
    public static final AccountId GOVERNANCE = new ContractId("governance").account();

    private SystemAccounts() {}
}
