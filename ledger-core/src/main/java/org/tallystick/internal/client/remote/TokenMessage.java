package org.tallystick.internal.client.remote;

import java.time.Instant;
import java.util.List;
import java.util.StringJoiner;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.crypto.SigningDomain;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.TransactionSignature;

/** The message that the signatures of an access token cover, and the text of the token. */
public final class TokenMessage {
    private static final int USUAL_MESSAGE_BYTES = 128;

    private TokenMessage() {}

    /** The message that an account signs to read one ledger for one audience until the given time. */
    public static byte[] of(Hash chainId, String audience, AccountId account, Instant until) {
        byte[] content = new CanonicalWriter(USUAL_MESSAGE_BYTES)
                .text(audience)
                .hash(account.hash())
                .u64(until.toEpochMilli())
                .toArray();
        return SigningDomain.READER.message(chainId, content);
    }

    /** Returns the account, the expiry in Unix milliseconds, and each key and signature in hexadecimal, separated by dots. */
    public static String token(AccountId account, Instant until, List<TransactionSignature> signatures) {
        StringJoiner token = new StringJoiner(".");
        token.add(account.toString()).add(Long.toString(until.toEpochMilli()));
        for (TransactionSignature signed : signatures) {
            token.add(signed.key().encoded().toHex()).add(signed.signature().toHex());
        }
        return token.toString();
    }
}
