package org.tallystick.contract;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.StatementRejected.Cause;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;

/** Validates a signed statement for a call. */
record StatementCheck(Signed<?> signed, ContractCodec codec, CallContext context) {
    /** Second key byte for used statement numbers. Index keys have their table number there, which is never 0. */
    private static final int USED_NUMBERS = 0;

    /**
     * Consumes the statement's number, or reverts with {@link StatementRejected}. Signatures are verified last, as they are
     * expensive.
     */
    void accept() throws ContractRevert {
        Statement statement = signed.statement();
        require(signed.ledger().equals(context.chainId()), Cause.OTHER_LEDGER);
        require(signed.contract().equals(codec.schema().contract().name()), Cause.OTHER_CONTRACT);
        require(!context.timestamp().isAfter(statement.validUntil()), Cause.EXPIRED);
        require(statement.submitter().map(context.sender()::equals).orElse(true), Cause.OTHER_SUBMITTER);
        Bytes usedKey = usedKey();
        require(context.get(usedKey).isEmpty(), Cause.ALREADY_USED);
        requireSignatures();
        long validUntil = statement.validUntil().toEpochMilli();
        context.put(usedKey, new CanonicalWriter(Long.BYTES).i64(validUntil).toBytes());
    }

    /** The state key that marks the signer's number as used. */
    private Bytes usedKey() {
        return new CanonicalWriter(2 + Hash.SIZE + Long.BYTES)
                .u8(KeyIndex.LIBRARY_TABLE)
                .u8(USED_NUMBERS)
                .hash(signed.signer().hash())
                .i64(signed.statement().number())
                .toBytes();
    }

    private void requireSignatures() throws ContractRevert {
        Optional<AccountRecord> account = context.account(signed.signer());
        Set<PublicKey> keys = new HashSet<>();
        for (TransactionSignature signature : signed.signatures()) {
            PublicKey key = signature.key();
            boolean isSignersKey = account.isPresent()
                    ? account.get().keys().contains(key)
                    : AccountCodec.idOf(key).equals(signed.signer());
            require(isSignersKey, Cause.FOREIGN_KEY);
            keys.add(key);
        }
        require(keys.size() >= account.map(AccountRecord::threshold).orElse(1), Cause.TOO_FEW_SIGNATURES);
        Bytes message = codec.message(signed.ledger(), signed.statement(), signed.signer());
        for (TransactionSignature signature : signed.signatures()) {
            require(context.verify(signature.key(), message, signature.signature()), Cause.WRONG_SIGNATURE);
        }
    }

    private static void require(boolean condition, Cause otherwise) throws ContractRevert {
        if (!condition) {
            throw new ContractRevert(new StatementRejected(otherwise));
        }
    }
}
