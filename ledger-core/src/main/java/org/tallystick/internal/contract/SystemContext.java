package org.tallystick.internal.contract;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.StateReader;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.LedgerConfig;

/** What the built-in contracts may do beyond a {@link CallContext}. Changes by any other contract fail its call. */
public interface SystemContext extends CallContext {
    /** The validators and parameters of this block. */
    LedgerConfig config();

    /** The validators and parameters that were decided last; those of {@link #config} unless a change is under way. */
    LedgerConfig decidedConfig();

    /** Uses resource units for work that nothing else meters; ends the call at its limit. */
    void charge(long units);

    /** Whether a contract is in force and has a call of a name; the empty name stands for any. */
    boolean hasCall(String contract, String call);

    /** Replaces the keys of an account; for {@code AccountsContract}. */
    void setAccount(AccountId account, AccountRecord keys);

    /**
     * Makes calls with the governors as their sender; for the contract {@code governance}.
     *
     * @throws ContractRevert when one reverts; none has an effect then
     */
    void callAll(List<EncodedCall> calls, Decision decision) throws ContractRevert;

    /** An account's balance of the ledger's own token; only with an economy. Metered. */
    Amount tokenBalance(AccountId account);

    /**
     * Moves the ledger's own token; only with an economy. Metered, and announces nothing.
     *
     * @throws Amount.OutOfRangeException when the giver has too little
     */
    void moveTokens(AccountId from, AccountId to, Amount amount);

    /** Reads the state of a contract. Metered. */
    StateReader reader(ContractId of);

    /** This context on the state of another contract; for {@code staking}, which burns tokens and schedules epochs. */
    CallContext stateOf(ContractId other);

    /** Whether the transaction makes this call itself, and not through another contract. */
    boolean isOutermost();

    /** Whether the ledger makes this call, for an attachment that a contract's call declares. No sender chooses its bytes then. */
    boolean isMadeForAttachment();

    /**
     * Makes a call and returns its answer; for {@code batch}, and within {@link #inOrder}. Adds its events, however many there are already.
     *
     * @throws ContractRevert when it reverts. Its changes are not undone, so the caller must revert as well.
     */
    Bytes callAs(AccountId sender, ContractId contract, Bytes call) throws ContractRevert;

    /** Calls of other contracts, made through a context. */
    interface Calls {
        /** Makes them, and returns their answers. */
        List<Bytes> make(SystemContext context) throws ContractRevert;
    }

    /**
     * Makes the calls of one step of an order; for the contract {@code approvals}.
     *
     * @throws ContractRevert when they do; they leave neither changes nor events then
     */
    List<Bytes> inOrder(ApprovedOrder order, Instant preparedAt, Calls calls) throws ContractRevert;

    /** How many events this call has, with those of the calls that it has made. */
    int eventCount();

    /** The encoded calls that a contract's {@link DueQuery} lists at the block's time; none without such a query. */
    List<Bytes> dueCalls(ContractId contract) throws ContractRevert;

    /** The order or proposal of which this call is a part. */
    Optional<Decision> decision();

    /** The governors that approved the proposal of which this call is a part; none outside a proposal, and in a preview. */
    default List<AccountId> approvers() {
        return decision().map(Decision::approvers).orElse(List.of());
    }

    @Override
    default void noteAct(String kind, Bytes subject) {
        Acts.note(this, kind, subject);
    }

    @Override
    default void requireNotOvertaken(String kind, Bytes subject) throws ContractRevert {
        if (Acts.isOvertaken(this, kind, subject)) {
            throw Acts.overtaken();
        }
    }

    /** The schema of each version that was ever in force, the oldest first; no bytes for one without records. Metered. */
    List<Bytes> schemasEverInForce(ContractId contract);
}
