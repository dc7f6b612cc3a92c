package org.tallystick.gateway.internal.access;

import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.tallystick.api.Ledger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.gateway.ReaderStatement;
import org.tallystick.gateway.internal.reply.HttpProblem;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.model.AccountId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;

/** Checks that an account has signed a statement or a transaction with its present keys. Thread-safe; waits for the node. */
final class StatementVerifier {
    private final Ledger ledger;
    private final SignatureVerifier verifier = SignatureProvider.PORTABLE.verifier();

    StatementVerifier(Ledger ledger) {
        this.ledger = ledger;
    }

    /**
     * Checks a statement that is shown for the first time. A stranger can make any number of good signatures, so only the
     * first is verified before the keys are known to be those of the account.
     *
     * @param gatewayAddresses the statement must be signed for the origin of one of these
     * @throws HttpProblem when the statement does not count
     */
    void verifyNew(ReaderStatement statement, List<URI> gatewayAddresses) {
        List<TransactionSignature> signatures = statement.signatures();
        requireInTime(statement);
        requireSigned(statement, signatures.subList(0, 1), gatewayAddresses);
        requirePresentKeys(statement);
        if (signatures.size() > 1) {
            requireSigned(statement, signatures, gatewayAddresses);
        }
    }

    /**
     * Checks what can have changed since {@link #verifyNew}: the time, and the keys of the account.
     *
     * @throws HttpProblem when the statement no longer counts
     */
    void verifyAgain(ReaderStatement statement) {
        requireInTime(statement);
        requirePresentKeys(statement);
    }

    /** Whether a transaction has good signatures by enough of its sender's present keys. */
    boolean isSignedBySender(EncodedTransaction signed) {
        AccountId sender = signed.transaction().body().sender();
        List<TransactionSignature> signatures = signed.transaction().witnesses();
        return areKeysOf(sender, signatures)
                && areValid(signatures, TransactionCodec.signingMessage(ledger.chainId(), signed.id()));
    }

    private void requireInTime(ReaderStatement statement) {
        Instant now = ledger.now();
        if (!now.isBefore(statement.until())) {
            throw HttpProblem.unauthorized("EXPIRED", "the statement has ended; the time here is " + now);
        }
        if (statement.until().isAfter(now.plus(ReaderStatement.MAX_VALIDITY))) {
            throw HttpProblem.unauthorized(
                    "VALID_TOO_LONG",
                    "a statement ends within " + ReaderStatement.MAX_VALIDITY.toMinutes()
                            + " minutes; the time here is " + now);
        }
    }

    private void requirePresentKeys(ReaderStatement statement) {
        if (!areKeysOf(statement.account(), statement.signatures())) {
            throw HttpProblem.unauthorized(
                    "WRONG_SIGNERS",
                    "these are not the present keys of account " + statement.account() + ", once each, or too few");
        }
    }

    private void requireSigned(
            ReaderStatement statement, List<TransactionSignature> signatures, List<URI> gatewayAddresses) {
        List<String> origins =
                gatewayAddresses.stream().map(WebOrigins::origin).distinct().toList();
        for (String origin : origins) {
            byte[] message = StatementCodec.message(ledger.chainId(), origin, statement.account(), statement.until());
            if (areValid(signatures, message)) {
                return;
            }
        }
        String expected = origins.isEmpty() ? "an address of this gateway" : String.join(" or ", origins);
        throw HttpProblem.unauthorized("BAD_SIGNATURE", "the statement is not signed for this ledger and " + expected);
    }

    private boolean areValid(List<TransactionSignature> signatures, byte[] message) {
        return signatures.stream().allMatch(signed -> verifier.verify(signed.key(), message, signed.signature()));
    }

    private boolean areKeysOf(AccountId account, List<TransactionSignature> signatures) {
        Set<PublicKey> keys = signatures.stream().map(TransactionSignature::key).collect(Collectors.toSet());
        boolean namesEachKeyOnce = keys.size() == signatures.size();
        return namesEachKeyOnce
                && AccountCodec.areKeysOf(account, ledger.state().keys(account).join(), keys);
    }
}
