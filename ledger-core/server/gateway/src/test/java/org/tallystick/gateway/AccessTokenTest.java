package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.URI;
import java.time.Instant;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.Signer;
import org.tallystick.fixtures.Town;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class AccessTokenTest {
    private static final Hash CHAIN = Hash.fromHex("11".repeat(Hash.SIZE));
    private static final Instant UNTIL = Instant.ofEpochMilli(1_800_000_000_123L);
    private static final AccountId READER = Town.id(Town.FAMILY);

    private static AccessToken signFor(String gateway, Signer... signers) {
        return AccessToken.sign(CHAIN, URI.create(gateway), READER, UNTIL, signers);
    }

    @Test
    void theSignedBytesAreThoseThatTheGuideBuildsInAShell() {
        String origin = "https://ledger.example";
        String expected = Bytes.utf8("tallystick/read1").toHex()
                + CHAIN.toHex()
                + HexFormat.of().toHexDigits((short) origin.length())
                + Bytes.utf8(origin).toHex()
                + READER
                + HexFormat.of().toHexDigits(UNTIL.toEpochMilli());
        Bytes signature = Town.FAMILY.sign(Bytes.fromHex(expected).toArray());

        assertThat(signFor(origin, Town.FAMILY).token())
                .isEqualTo(READER + ".1800000000123."
                        + Town.FAMILY.publicKey().encoded().toHex() + "." + signature.toHex());
    }

    @Test
    void onlyTheOriginOfTheGatewayIsSigned() {
        AccessToken statement = signFor("https://ledger.example", Town.FAMILY);

        assertThat(signFor("https://Ledger.Example:443/prefix/", Town.FAMILY)).isEqualTo(statement);
        assertThat(signFor("https://ledger.example:8443", Town.FAMILY)).isNotEqualTo(statement);
        assertThat(signFor("http://ledger.example", Town.FAMILY)).isNotEqualTo(statement);
        assertThatIllegalArgumentException().isThrownBy(() -> signFor("https://user@ledger.example", Town.FAMILY));
    }

    @Test
    void itsTextForLogsHasNoSignature() {
        AccessToken statement = signFor("https://ledger.example", Town.FAMILY);

        assertThat(statement.toString())
                .contains(READER.toString())
                .doesNotContain(statement.signatures().get(0).signature().toHex());
    }
}
