package org.tallystick.testkit.sim;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Economy;
import org.tallystick.model.Fee;
import org.tallystick.model.Genesis;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.SimCrypto;

/** The fees of simulated accounts. */
public final class SimFees {
    /** Enough for any run at the default terms. */
    public static final Amount INITIAL_BALANCE = Amount.of(1_000_000_000_000L);

    private SimFees() {}

    /** An economy that funds the accounts numbered below {@code funded}. */
    public static Economy economy(SimCrypto crypto, int funded) {
        Map<AccountId, Amount> balances = new TreeMap<>();
        for (int number = 0; number < funded; number++) {
            balances.put(SimClient.accountId(crypto.account(number)), INITIAL_BALANCE);
        }
        return Economy.of("FEE", balances);
    }

    /** Adds the clients' default maximum fee, if the ledger charges fees and the call is not from the governors. */
    public static Transaction offering(Genesis genesis, long tip, Transaction.Builder builder) {
        Transaction body = builder.build();
        boolean isFeeExempt = body.contract().equals(Genesis.GOVERNANCE_CONTRACT)
                || body.contract().equals(Genesis.REGISTRY_CONTRACT);
        if (genesis.economy().isEmpty() || isFeeExempt) {
            return body;
        }
        return builder.fee(new Fee(genesis.economy().get().defaultFeeLimit(), tip, Optional.empty()))
                .build();
    }
}
