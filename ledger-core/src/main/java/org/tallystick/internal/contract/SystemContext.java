package org.tallystick.internal.contract;

import java.util.List;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.EncodedCall;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.LedgerConfig;

/** What the built-in contracts may do beyond a {@link CallContext}. Changes by any other contract fail its call. */
public interface SystemContext extends CallContext {
    /** The validators and parameters of this block. */
    LedgerConfig config();

    /** The validators and parameters that were decided last; those of {@link #config} unless a change is under way. */
    LedgerConfig decidedConfig();

    /** Whether a contract is in force and has a call of a name; the empty name stands for any. */
    boolean hasCall(String contract, String call);

    /** Replaces the keys of an account; for {@code AccountsContract}. */
    void setAccount(AccountId account, AccountRecord keys);

    /**
     * Makes calls with the governors as their sender; for the contract {@code governance}.
     *
     * @throws ContractRevert when one reverts; none has an effect then
     */
    void callAll(List<EncodedCall> calls) throws ContractRevert;
}
