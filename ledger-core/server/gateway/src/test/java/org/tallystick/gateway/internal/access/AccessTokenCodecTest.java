package org.tallystick.gateway.internal.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.Signer;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.AccessToken;
import org.tallystick.gateway.internal.TestRequests;
import org.tallystick.model.Hash;

class AccessTokenCodecTest {
    private static AccessToken signedBy(int keys) {
        Signer[] signers = Collections.nCopies(keys, Town.FAMILY).toArray(Signer[]::new);
        return AccessToken.sign(
                Hash.ZERO, TestRequests.GATEWAY, Town.id(Town.FAMILY), Instant.ofEpochMilli(7), signers);
    }

    @Test
    void aTokenIsReadBackWithOneToSixteenSignatures() {
        for (AccessToken statement : List.of(signedBy(1), signedBy(16))) {
            assertThat(AccessTokenCodec.parse("Bearer " + statement.token())).contains(statement);
            assertThat(AccessTokenCodec.parse("bEARER " + statement.token())).contains(statement);
        }
    }

    @Test
    void everyOtherFormIsRejected() {
        String token = signedBy(1).token();
        List<String> headers = List.of(
                token,
                "Basic " + token,
                "Bearer " + token + ".",
                "Bearer " + token.toUpperCase(Locale.ROOT),
                "Bearer " + signedBy(0).token(),
                "Bearer " + signedBy(17).token());

        assertThat(headers)
                .allSatisfy(header -> assertThat(AccessTokenCodec.parse(header)).isEmpty());
    }
}
