package org.tallystick.gateway.internal.access;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.tallystick.gateway.AccessToken;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;

/** Reads an {@link AccessToken} from its HTTP header. */
final class AccessTokenCodec {
    /** The scheme, the account, the expiry in Unix milliseconds, and 1 to 16 pairs of a key and its signature. */
    private static final Pattern HEADER =
            Pattern.compile("(?i:Bearer) [0-9a-f]{64}\\.[0-9]{1,15}(\\.[0-9a-f]{64}\\.[0-9a-f]{128}){1,16}");

    private AccessTokenCodec() {}

    /** Parses an {@code Authorization} header; empty if it is malformed. Does not verify signatures. */
    static Optional<AccessToken> parse(String header) {
        if (!HEADER.matcher(header).matches()) {
            return Optional.empty();
        }
        String token = header.substring(header.indexOf(' ') + 1);
        Iterator<String> parts = List.of(token.split("\\.")).iterator();
        AccountId account = AccountId.fromHex(parts.next());
        Instant until = Instant.ofEpochMilli(Long.parseLong(parts.next()));
        List<TransactionSignature> signatures = new ArrayList<>();
        while (parts.hasNext()) {
            PublicKey key = PublicKey.parse("ed25519:" + parts.next());
            signatures.add(new TransactionSignature(key, Bytes.fromHex(parts.next())));
        }
        return Optional.of(new AccessToken(account, until, signatures));
    }
}
