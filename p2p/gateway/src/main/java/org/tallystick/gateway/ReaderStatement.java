package org.tallystick.gateway;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.tallystick.crypto.Signer;
import org.tallystick.gateway.internal.access.StatementCodec;
import org.tallystick.gateway.internal.access.WebOrigins;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.TransactionSignature;

/**
 * A signed statement with which an account signs in at one gateway until a time. It travels as {@code Authorization: Bearer}
 * and its {@link #token()}. Keep it secret while it is valid: it can be shown more than once. Immutable.
 *
 * @param account the reader
 * @param until at most {@link #MAX_VALIDITY} ahead of the node's time; counts in whole milliseconds
 * @param signatures as many as the account needs, each by another of its keys
 */
public record ReaderStatement(AccountId account, Instant until, List<TransactionSignature> signatures) {
    /** How far ahead the end of a statement may be. */
    public static final Duration MAX_VALIDITY = Duration.ofMinutes(10);

    /** Copies the list. */
    public ReaderStatement {
        signatures = List.copyOf(signatures);
    }

    /**
     * Signs a statement for the gateway at an address such as {@code https://ledger.example.org}. Only the origin of the
     * address is signed, not its path.
     *
     * @throws IllegalArgumentException when no gateway can have that address
     */
    public static ReaderStatement sign(Hash chainId, URI gateway, AccountId account, Instant until, Signer... signers) {
        String origin = WebOrigins.origin(WebOrigins.normalize(gateway));
        byte[] message = StatementCodec.message(chainId, origin, account, until);
        List<TransactionSignature> signatures = Stream.of(signers)
                .map(signer -> new TransactionSignature(signer.publicKey(), signer.sign(message)))
                .toList();
        return new ReaderStatement(account, until, signatures);
    }

    /** Account, Unix milliseconds, and each key and signature in hexadecimal, with points between them. */
    public String token() {
        StringJoiner token = new StringJoiner(".");
        token.add(account.toString()).add(Long.toString(until.toEpochMilli()));
        for (TransactionSignature signed : signatures) {
            token.add(signed.key().encoded().toHex()).add(signed.signature().toHex());
        }
        return token.toString();
    }

    /** Without the signatures. */
    @Override
    public String toString() {
        return "reader " + account + " until " + until;
    }
}
