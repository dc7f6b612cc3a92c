package org.tallystick.anchor.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.anchor.witness.TestAuthority.ca;
import static org.tallystick.anchor.witness.TestAuthority.selfSigned;
import static org.tallystick.anchor.witness.TestAuthority.stamping;
import static org.tallystick.anchor.witness.TestAuthority.trusting;
import static org.tallystick.anchor.witness.TestAuthority.year;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.tsp.TimeStampRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.anchor.witness.Witness.Progress;
import org.tallystick.anchor.witness.WitnessTrust.Confirmed;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** The fake authority's injected faults are covered by its own test. */
class StampWitnessTest {
    private static final Hash DIGEST = Sha256.hash(Bytes.utf8("a checkpoint"));

    private final TestAuthority root = selfSigned("root", "root", 2040, ca());
    private final TestAuthority middle = root.issue("middle", 2035, ca());
    private final TestAuthority signer = middle.issue("signer", 2030, stamping());
    private Instant now = year(2025);

    StampWitnessTest() throws IOException {}

    @Test
    void theReceiptHasTheCertificatesThatTheAuthorityLeftOut() throws IOException {
        Progress.Stamped fixed = (Progress.Stamped) ask(request -> respond(request, now));

        assertThat(fixed.expires()).contains(year(2030));
        assertThat(new StampVerifier(trusting(root)).check(fixed.evidence(), DIGEST))
                .isEqualTo(new Confirmed("signer", now, fixed.expires()));
    }

    @ParameterizedTest
    @CsvSource({"-301, false", "-300, true", "300, true", "301, false"})
    void theAuthoritysClockMayDifferByFiveMinutes(long seconds, boolean accepted) throws IOException {
        assertThat(ask(request -> respond(request, now.plusSeconds(seconds))))
                .isInstanceOf(accepted ? Progress.Stamped.class : Progress.Failed.class);
    }

    @Test
    void anyTimeBetweenRequestAndResponseIsAccepted() throws IOException {
        Progress progress = ask(request -> {
            now = year(2027);
            return respond(request, year(2026));
        });

        assertThat(progress).isInstanceOf(Progress.Stamped.class);
    }

    @Test
    void aReplayedResponseIsRejected() throws IOException {
        List<byte[]> responses = new ArrayList<>();
        Endpoint replaying = request -> {
            responses.add(respond(request, now));
            return responses.get(0);
        };

        assertThat(ask(replaying)).isInstanceOf(Progress.Stamped.class);
        assertThat(((Progress.Failed) ask(replaying)).reason()).contains("nonce");
    }

    @Test
    void anAuthorityThatContinuesAfterItsCertificateHasEndedIsRejected() throws IOException {
        now = year(2031);

        assertThat(ask(request -> respond(request, now))).isInstanceOf(Progress.Failed.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "3c68746d6c3e", "3000", "30053003020100", "30053003020103"})
    void aResponseWithoutAStampIsAFailure(String hex) throws IOException {
        assertThat(((Progress.Failed) ask(request -> Bytes.fromHex(hex).toArray())).reason())
                .startsWith("the authority returned no time stamp");
    }

    private byte[] respond(byte[] request, Instant time) throws IOException {
        return signer.respond(new TimeStampRequest(request), time, signer).getEncoded();
    }

    private Progress ask(Endpoint authority) throws IOException {
        return new StampWitness("tsa", authority, trusting(middle, root), () -> now).advance(DIGEST, Bytes.EMPTY);
    }
}
