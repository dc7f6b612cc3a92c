package org.tallystick.gateway.internal.origin;

import java.time.Instant;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.crypto.SigningDomain;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** The message that the signatures of an access token cover. */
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
}
