package org.tallystick.ballot.internal.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.contract.group.Group;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** {@link BallotBoxTest} shows that its ballots are valid. */
class BallotEncryptorTest {
    private final Group group = Group.unmetered();

    @Test
    void aCredentialIsTheOneThatThePublicArithmeticGives() {
        Group.Scalar key = group.reduce(BallotEncryptor.secretOf("Poll", "code"));

        assertThat(BallotEncryptor.credentialOf("Poll", "code"))
                .isEqualTo(group.encode(group.multiply(group.generator(), key)));
    }

    @Test
    void itUsesNoArithmeticWhoseTimeDependsOnItsNumbers() throws IOException {
        try (InputStream code = BallotEncryptor.class.getResourceAsStream("BallotEncryptor.class")) {
            assertThat(new String(code.readAllBytes(), StandardCharsets.ISO_8859_1))
                    .contains("SecretPoint")
                    .doesNotContain("Group$Element", "BigInteger", "multiply");
        }
    }

    @Test
    void itEncryptsForNoKeyThatAllCanOpen() {
        Bytes identity = group.encode(group.identity());

        assertThatIllegalArgumentException()
                .isThrownBy(() -> new BallotEncryptor(new Election("Poll", Hash.ZERO, identity, List.of())));
    }
}
