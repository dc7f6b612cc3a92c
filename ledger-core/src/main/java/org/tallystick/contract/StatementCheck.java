package org.tallystick.contract;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.StatementRejected.Cause;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;

/** Decides whether a signed statement counts for a call. */
record StatementCheck(Signed<?> signed, ContractCodec codec, CallContext context) {
    void accept() throws ContractRevert {
        Statement statement = signed.statement();
        require(signed.ledger().equals(context.chainId()), Cause.OTHER_LEDGER);
        require(signed.contract().equals(codec.schema().contract().name()), Cause.OTHER_CONTRACT);
        require(!context.timestamp().isAfter(statement.validUntil()), Cause.EXPIRED);
        require(
                statement
                        .submitter()
                        .filter(only -> !only.equals(context.sender()))
                        .isEmpty(),
                Cause.OTHER_SUBMITTER);
        // Table 0 of a contract is the library's own; indexes begin with another byte there.
        Bytes number = new CanonicalWriter(42)
                .u8(0)
                .u8(0)
                .hash(signed.signer().hash())
                .i64(statement.number())
                .toBytes();
        require(context.get(number).isEmpty(), Cause.ALREADY_USED);
        requireSignatures();
        context.put(
                number,
                new CanonicalWriter(8)
                        .i64(statement.validUntil().toEpochMilli())
                        .toBytes());
    }

    private void requireSignatures() throws ContractRevert {
        Optional<AccountRecord> account = context.account(signed.signer());
        Set<PublicKey> keys = new HashSet<>();
        for (TransactionSignature signature : signed.signatures()) {
            PublicKey key = signature.key();
            boolean own = account.isPresent()
                    ? account.get().keys().contains(key)
                    : AccountCodec.idOf(key).equals(signed.signer());
            require(own, Cause.FOREIGN_KEY);
            keys.add(key);
        }
        require(keys.size() >= account.map(AccountRecord::threshold).orElse(1), Cause.TOO_FEW_SIGNATURES);
        Bytes message = codec.message(signed.ledger(), signed.statement(), signed.signer());
        for (TransactionSignature signature : signed.signatures()) {
            require(context.verify(signature.key(), message, signature.signature()), Cause.WRONG_SIGNATURE);
        }
    }

    private static void require(boolean holds, Cause otherwise) throws ContractRevert {
        if (!holds) {
            throw new ContractRevert(new StatementRejected(otherwise));
        }
    }
}
