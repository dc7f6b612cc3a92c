package org.tallystick.contract.members;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.members.Payer.Purpose;
import org.tallystick.contract.members.QuotaRecords.Budget;
import org.tallystick.contract.members.QuotaRecords.Quota;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

/** What nodes read and write about quotas in the state of the members contract. */
public final class QuotaState {
    private static final MembersContract TABLES = new MembersContract();
    private static final Quota RESERVED = new Quota(QuotaRecords.RESERVED_BYTES_PER_DAY, Quota.MAX);
    private static final int BUDGETS = TABLES.budgets.stateKey(Payer.of("")).get(0);

    /** The key of the {@link Directory}, which says among how many organisations room is shared. */
    public static final Bytes DIRECTORY = TABLES.directory.stateKey();

    private QuotaState() {}

    /** The quotas of all organisations, each as of its last transaction. */
    public static List<QuotaUse> all(StateReader state) {
        return MembersState.directory(state).organisations().stream()
                .map(organisation -> Payer.of(organisation.name()))
                .map(payer -> use(state, payer, budget(state, payer)))
                .toList();
    }

    /** The quotas that a sender's transaction must fit: the payer's, then the sender's own limit if it has one. */
    public static List<QuotaUse> of(StateReader state, Payer payer, AccountId sender) {
        Budget shared = budget(state, payer);
        QuotaUse ofPayer = use(state, payer, shared);
        if (payer.purpose() != Purpose.CALLS) {
            return List.of(ofPayer);
        }
        Payer account = new Payer(Purpose.CALLS, payer.organisation(), Optional.of(sender));
        Budget own = budget(state, account);
        return own.quota()
                .or(shared::eachAccount)
                .map(limit -> List.of(ofPayer, own.use(account, limit)))
                .orElseGet(() -> List.of(ofPayer));
    }

    /**
     * The key and value that record a charge.
     *
     * @param use before the charge, refilled to the block's time
     * @param growth of the state in bytes; negative when it shrinks
     */
    public static Map.Entry<Bytes, Bytes> charge(StateReader state, QuotaUse use, long bytes, long growth) {
        Budget settings = budget(state, use.payer()); // the transaction itself may have changed them
        Budget charged = new Budget(
                settings.quota(),
                settings.eachAccount(),
                use.bytesUsed() + bytes,
                Math.max(0, use.stateUsed() + growth),
                use.asOf());
        return Map.entry(TABLES.budgets.stateKey(use.payer()), TABLES.budgets.encode(charged));
    }

    /** Whether a key of the contract is that of a payer's quota and use, which nearly every block changes. */
    public static boolean isBudget(Bytes key) {
        return key.get(0) == BUDGETS;
    }

    private static Budget budget(StateReader state, Payer payer) {
        return TABLES.budgets.get(state, payer).orElse(Budget.UNUSED);
    }

    private static QuotaUse use(StateReader state, Payer payer, Budget budget) {
        if (payer.purpose() != Purpose.CALLS) {
            return budget.use(payer, RESERVED);
        }
        return budget.use(
                payer, budget.quota().or(() -> TABLES.defaultQuota.get(state)).orElse(Quota.DEFAULT));
    }
}
