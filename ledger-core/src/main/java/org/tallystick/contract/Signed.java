package org.tallystick.contract;

import java.util.List;
import java.util.Objects;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;
import org.tallystick.model.TransactionSignature;

/**
 * A call field with a signed statement. {@link ContractCodec#sign} creates one offline, and {@link CallContext#accept} verifies
 * it.
 *
 * @param ledger the chain id of the ledger that it is for
 * @param contract the id of the contract that it is for
 * @param statement what was signed
 * @param signer the account whose statement it is
 * @param signatures as many as the account needs, with its keys of the moment when the call is executed
 */
public record Signed<T extends Statement>(
        Hash ledger,
        @MaxBytes(64) String contract,
        T statement,
        AccountId signer,
        @MaxItems(16) List<TransactionSignature> signatures) {
    /** Copies the list. */
    public Signed {
        Objects.requireNonNull(statement, "statement");
        signatures = List.copyOf(signatures);
    }

    /** Compares the fields in declaration order, so that a contract pays the same on every JDK. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Signed<?> that
                && Objects.equals(ledger, that.ledger)
                && Objects.equals(contract, that.contract)
                && Objects.equals(statement, that.statement)
                && Objects.equals(signer, that.signer)
                && Objects.equals(signatures, that.signatures);
    }

    @Override
    public int hashCode() {
        return Objects.hash(ledger, contract, statement, signer, signatures);
    }
}
