package org.tallystick.gateway.internal.access;

import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.tallystick.api.Ledger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.gateway.ReaderStatement;
import org.tallystick.gateway.internal.reply.HttpProblem;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;

/** Checks that an account has signed a statement or a transaction with its present keys. Thread-safe; waits for the disk. */
final class StatementVerifier {
    private final Ledger ledger;
    private final SignatureVerifier verifier;

    StatementVerifier(Ledger ledger, SignatureVerifier verifier) {
        this.ledger = ledger;
        this.verifier = verifier;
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
        requireInTime(statement, ledger.now());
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
        requireInTime(statement, ledger.now());
        requirePresentKeys(statement);
    }

    /** Whether a transaction has good signatures by enough of its sender's present keys. */
    boolean isSignedBySender(EncodedTransaction signed) {
        AccountId sender = signed.transaction().body().sender();
        List<TransactionSignature> signatures = signed.transaction().witnesses();
        return areKeysOf(sender, signatures)
                && areValid(verifier, signatures, TransactionCodec.signingMessage(ledger.chainId(), signed.id()));
    }

    /** @throws HttpProblem when the statement has ended, or ends too late */
    static void requireInTime(ReaderStatement statement, Instant now) {
        if (!now.isBefore(statement.until())) {
            throw HttpProblem.untimely("EXPIRED", "the statement has ended", now);
        }
        if (statement.until().isAfter(now.plus(ReaderStatement.MAX_VALIDITY))) {
            String limit = "a statement ends within " + ReaderStatement.MAX_VALIDITY.toMinutes() + " minutes";
            throw HttpProblem.untimely("VALID_TOO_LONG", limit, now);
        }
    }

    /** Whether some key has signed a statement for a ledger and one of some addresses. It asks no ledger. */
    static boolean hasFirstSignatureFor(
            SignatureVerifier verifier, Hash chainId, ReaderStatement statement, List<URI> gatewayAddresses) {
        return areSignedFor(
                verifier,
                chainId,
                originsOf(gatewayAddresses),
                statement,
                statement.signatures().subList(0, 1));
    }

    private static List<String> originsOf(List<URI> gatewayAddresses) {
        return gatewayAddresses.stream().map(WebOrigins::origin).distinct().toList();
    }

    private static boolean areSignedFor(
            SignatureVerifier verifier,
            Hash chainId,
            List<String> origins,
            ReaderStatement statement,
            List<TransactionSignature> signatures) {
        return origins.stream()
                .map(origin -> StatementCodec.message(chainId, origin, statement.account(), statement.until()))
                .anyMatch(message -> areValid(verifier, signatures, message));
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
        List<String> origins = originsOf(gatewayAddresses);
        if (areSignedFor(verifier, ledger.chainId(), origins, statement, signatures)) {
            return;
        }
        String expected = origins.isEmpty() ? "an address of this gateway" : String.join(" or ", origins);
        throw HttpProblem.unauthorized("BAD_SIGNATURE", "the statement is not signed for this ledger and " + expected);
    }

    private static boolean areValid(SignatureVerifier verifier, List<TransactionSignature> signatures, byte[] message) {
        return signatures.stream().allMatch(signed -> verifier.verify(signed.key(), message, signed.signature()));
    }

    /** Whether some signatures name enough of an account's present keys, and no other. It verifies none. */
    boolean areKeysOf(AccountId account, List<TransactionSignature> signatures) {
        Set<PublicKey> keys = signatures.stream().map(TransactionSignature::key).collect(Collectors.toSet());
        boolean namesEachKeyOnce = keys.size() == signatures.size();
        return namesEachKeyOnce
                && AccountCodec.areKeysOf(account, ledger.state().keysHere(account), keys);
    }
}
