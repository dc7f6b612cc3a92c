package org.tallystick.gateway;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.crypto.Signer;
import org.tallystick.crypto.SigningDomain;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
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
        byte[] message = new ReaderStatement(account, until, List.of())
                .message(chainId, Addresses.origin(Addresses.normalize(gateway)));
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

    static Optional<ReaderStatement> parse(String header) {
        if (!header.matches("(?i:Bearer) [0-9a-f]{64}\\.[0-9]{1,15}(\\.[0-9a-f]{64}\\.[0-9a-f]{128}){1,16}")) {
            return Optional.empty();
        }
        String[] parts = header.split("[ .]");
        List<TransactionSignature> signatures = new ArrayList<>();
        for (int i = 3; i < parts.length; i += 2) {
            signatures.add(
                    new TransactionSignature(PublicKey.parse("ed25519:" + parts[i]), Bytes.fromHex(parts[i + 1])));
        }
        return Optional.of(new ReaderStatement(
                AccountId.fromHex(parts[1]), Instant.ofEpochMilli(Long.parseLong(parts[2])), signatures));
    }

    byte[] message(Hash chainId, String origin) {
        return SigningDomain.READER.message(
                chainId,
                new CanonicalWriter(128)
                        .text(origin)
                        .hash(account.hash())
                        .u64(until.toEpochMilli())
                        .toArray());
    }

    /** Without the signatures. */
    @Override
    public String toString() {
        return "reader " + account + " until " + until;
    }
}
