package org.tallystick.application.internal;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.tallystick.application.DossierContract;
import org.tallystick.application.DossierContract.Intent;
import org.tallystick.application.Operation;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Signed;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;

/** Verifies the signatures of a write as the ledger would, before any handler runs. Thread-safe. */
final class IntentVerifier {
    /** The maximum time until a write expires. */
    static final Duration MAX_VALIDITY = Duration.ofMinutes(10);

    private final ContractCodec codec = new DossierContract().codec();
    private final SignatureVerifier verifier = SignatureProvider.PORTABLE.verifier();

    /**
     * Returns the signed statement, provided that the caller signed it.
     *
     * @param keys the keys of the caller's account; empty if it has only its initial key
     */
    Signed<Intent> require(
            Hash chainId,
            AccountId caller,
            Optional<AccountRecord> keys,
            Intent intent,
            List<TransactionSignature> signatures) {
        Operation.require(isSigned(codec.message(chainId, intent, caller), caller, keys, signatures), "WrongSignature");
        return new Signed<>(chainId, codec.id().name(), intent, caller, signatures);
    }

    /** Whether enough keys of an account, and no others, have signed a message. */
    boolean isSigned(
            Bytes content, AccountId caller, Optional<AccountRecord> keys, List<TransactionSignature> signatures) {
        byte[] message = content.toArray();
        Predicate<PublicKey> isCallers =
                key -> keys.map(account -> account.keys().contains(key))
                        .orElseGet(() -> AccountCodec.idOf(key).equals(caller));
        long signers =
                signatures.stream().map(TransactionSignature::key).distinct().count();
        return signers == signatures.size()
                && signers >= keys.map(AccountRecord::threshold).orElse(1)
                && signatures.stream()
                        .allMatch(signed -> isCallers.test(signed.key())
                                && verifier.verify(signed.key(), message, signed.signature()));
    }

    static void requireInTime(Instant validUntil, Instant now) {
        Operation.require(
                !now.isAfter(validUntil) && !validUntil.isAfter(now.plus(MAX_VALIDITY)), "RequestExpired", "now", now);
    }
}
