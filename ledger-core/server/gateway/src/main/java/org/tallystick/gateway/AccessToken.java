package org.tallystick.gateway;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.client.remote.TokenMessage;
import org.tallystick.internal.client.remote.WebOrigins;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.TransactionSignature;
import org.tallystick.support.Experimental;

/**
 * A self-signed, expiring bearer token that authenticates an account at one gateway. Send its {@link #token()} as
 * {@code Authorization: Bearer}. Keep it secret while it is valid, since it can be replayed. Immutable.
 *
 * @param account the reader
 * @param until the expiry, in whole milliseconds; at most {@link #MAX_VALIDITY} ahead of the node's time
 * @param signatures as many as the account requires, each from a different key
 */
@Experimental
public record AccessToken(AccountId account, Instant until, List<TransactionSignature> signatures) {
    /** The maximum time until a token expires. */
    public static final Duration MAX_VALIDITY = Duration.ofMinutes(10);

    /** The response header with the instance id of a gateway that has no configured address. It changes at each start. */
    public static final String INSTANCE_HEADER = "ledger-instance";

    private static final int TIMEOUT_MILLIS = 30_000;

    /** Copies the list. */
    public AccessToken {
        signatures = List.copyOf(signatures);
    }

    /**
     * Returns the audience to {@linkplain #sign sign} for at a gateway's address. For a loopback address this sends one request,
     * and adds the gateway's instance id as a fragment if it has one. Other addresses are returned unchanged.
     *
     * @throws UncheckedIOException if a gateway on loopback is unreachable, or silent for 30 seconds
     * @throws IllegalArgumentException when no gateway can have that address
     */
    public static URI fetchAudience(URI gateway) {
        URI address = WebOrigins.normalize(gateway);
        if (!WebOrigins.isLocal(address.getHost())) {
            return gateway;
        }
        try {
            HttpURLConnection http = (HttpURLConnection) address.toURL().openConnection(Proxy.NO_PROXY);
            try {
                http.setRequestMethod("OPTIONS");
                http.setRequestProperty("Connection", "close");
                http.setInstanceFollowRedirects(false);
                http.setConnectTimeout(TIMEOUT_MILLIS);
                http.setReadTimeout(TIMEOUT_MILLIS);
                http.getResponseCode(); // throws, unlike the getters of headers
                return WebOrigins.withInstance(
                        gateway,
                        Optional.ofNullable(http.getHeaderField(INSTANCE_HEADER))
                                .filter(WebOrigins::isInstanceId));
            } finally {
                http.disconnect();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the gateway at " + address + " does not respond", e);
        }
    }

    /**
     * Signs a token for one gateway. The path of its address is not signed.
     *
     * @param audience a configured address such as {@code https://ledger.example.org}; for a gateway without one, the result of
     *     {@link #fetchAudience} or {@link org.tallystick.gateway.bootstrap.HttpGateway#audience()}
     * @throws IllegalArgumentException when no gateway can have that address
     */
    public static AccessToken sign(Hash chainId, URI audience, AccountId account, Instant until, Signer... signers) {
        URI address = WebOrigins.normalize(WebOrigins.withoutInstance(audience));
        URI bound = WebOrigins.withInstance(address, Optional.ofNullable(audience.getRawFragment()));
        byte[] message = TokenMessage.of(chainId, WebOrigins.audience(bound), account, until);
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
        return TokenMessage.token(account, until, signatures);
    }

    /** Omits the signatures. */
    @Override
    public String toString() {
        return "reader " + account + " until " + until;
    }
}
