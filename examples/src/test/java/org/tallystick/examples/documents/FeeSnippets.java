package org.tallystick.examples.documents;

import java.util.List;
import java.util.Map;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Economy;
import org.tallystick.model.Economy.FeeTerms;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;

/** The code of {@code features/fees-and-staking.md}. */
final class FeeSnippets {
    private FeeSnippets() {}

    static Hash createNetwork(Genesis.Builder genesis, AccountId treasury) {
        Economy economy = Economy.of("TLY", Map.of(treasury, Amount.of(1_000_000_000_000L)));
        genesis.economy(economy);
        Hash token = FeesContract.asset(economy);
        return token;
    }

    static AccountClient sponsored(Ledger ledger, Signer key, AccountId treasury, Signer treasuryKey) {
        AccountClient newcomer = ledger.account(key).sponsoredBy(treasury, treasuryKey);
        return newcomer;
    }

    static SignedTransaction sponsoredElsewhere(
            Ledger ledger, Signer key, AccountId treasury, Signer treasuryKey, ContractId contract, Bytes call) {
        SignedTransaction asked = ledger.account(key)
                .sponsoredBy(treasury)
                .signTransaction(contract, call)
                .join();
        SignedTransaction complete = TransactionCodec.sponsor(asked, List.of(treasuryKey));
        return complete;
    }

    static Call<?> change() {
        Call<?> change = new FeesContract.SetFeeTerms(new FeeTerms(10, 1_000_000, 4, 500_000, 10_000));
        return change;
    }
}
