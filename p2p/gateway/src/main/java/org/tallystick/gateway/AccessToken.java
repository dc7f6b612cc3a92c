package org.tallystick.gateway;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.tallystick.crypto.Signer;
import org.tallystick.gateway.internal.access.AccessTokenCodec;
import org.tallystick.gateway.internal.access.WebOrigins;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.TransactionSignature;

/**
 * A self-signed, expiring bearer token that authenticates an account at one gateway. Send its {@link #token()} as
 * {@code Authorization: Bearer}. Keep it secret while it is valid, since it can be replayed. Immutable.
 *
 * @param account the reader
 * @param until the expiry, in whole milliseconds; at most {@link #MAX_VALIDITY} ahead of the node's time
 * @param signatures as many as the account requires, each from a different key
 */
public record AccessToken(AccountId account, Instant until, List<TransactionSignature> signatures) {
    /** The maximum time until a token expires. */
    public static final Duration MAX_VALIDITY = Duration.ofMinutes(10);

    /** Copies the list. */
    public AccessToken {
        signatures = List.copyOf(signatures);
    }

    /**
     * Signs a token for the gateway at an address such as {@code https://ledger.example.org}. Only the origin of the
     * address is signed, not its path.
     *
     * @throws IllegalArgumentException when no gateway can have that address
     */
    public static AccessToken sign(Hash chainId, URI gateway, AccountId account, Instant until, Signer... signers) {
        String origin = WebOrigins.origin(WebOrigins.normalize(gateway));
        byte[] message = AccessTokenCodec.message(chainId, origin, account, until);
        List<TransactionSignature> signatures = Stream.of(signers)
                .map(signer -> new TransactionSignature(signer.publicKey(), signer.sign(message)))
                .toList();
        return new AccessToken(account, until, signatures);
    }

    /**
     * Returns the encoded token: the account, the expiry in Unix milliseconds, and each key and signature in hexadecimal,
     * separated by dots.
     */
    public String token() {
        StringJoiner token = new StringJoiner(".");
        token.add(account.toString()).add(Long.toString(until.toEpochMilli()));
        for (TransactionSignature signed : signatures) {
            token.add(signed.key().encoded().toHex()).add(signed.signature().toHex());
        }
        return token.toString();
    }

    /** Omits the signatures. */
    @Override
    public String toString() {
        return "reader " + account + " until " + until;
    }
}
