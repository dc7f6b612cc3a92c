package org.tallystick.gateway;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.crypto.Signer;
import org.tallystick.gateway.internal.Addresses;
import org.tallystick.gateway.internal.StatementCodec;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.TransactionSignature;

/**
 * An account's word that it reads at one gateway until a time. It travels as {@code Authorization: Bearer} and its
 * {@link #token()}. Keep it secret while it is valid: it can be shown more than once.
 *
 * @param account the reader
 * @param until at most {@link #MAX_VALIDITY} ahead
 * @param signatures as many as the account needs
 */
public record ReaderStatement(AccountId account, Instant until, List<TransactionSignature> signatures) {
    /** How far ahead the end of a statement may be. */
    public static final Duration MAX_VALIDITY = Duration.ofMinutes(10);

    /** Copies the list. */
    public ReaderStatement {
        signatures = List.copyOf(signatures);
    }

    /** Signs a statement for the gateway at an address such as {@code https://ledger.example.org}. */
    public static ReaderStatement sign(Hash chainId, URI gateway, AccountId account, Instant until, Signer... signers) {
        byte[] message =
                StatementCodec.message(chainId, Addresses.origin(Addresses.normalize(gateway)), account, until);
        return new ReaderStatement(
                account,
                until,
                Stream.of(signers)
                        .map(key -> new TransactionSignature(key.publicKey(), key.sign(message)))
                        .toList());
    }

    /** Account, Unix milliseconds, and each key and signature in hexadecimal, with points between them. */
    public String token() {
        return account + "." + until.toEpochMilli()
                + signatures.stream()
                        .map(one -> "." + one.key().encoded().toHex() + "."
                                + one.signature().toHex())
                        .collect(Collectors.joining());
    }

    /** Without the signatures. */
    @Override
    public String toString() {
        return "reader " + account + " until " + until;
    }
}
