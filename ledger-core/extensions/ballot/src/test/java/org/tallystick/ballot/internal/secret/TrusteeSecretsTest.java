package org.tallystick.ballot.internal.secret;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.contract.internal.Decryptions;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.contract.internal.KeyCeremony;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.ballot.contract.model.Question;
import org.tallystick.contract.group.Group;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class TrusteeSecretsTest {
    private static final Group GROUP = Group.unmetered();
    private static final KeyCeremony CEREMONY = new KeyCeremony(GROUP, 4, 3);
    private static final FakeTrustees TRUSTEES = FakeTrustees.of(4, 3, 1);

    @Test
    void itsMessagesPassThePublicChecks() {
        for (int trustee = 1; trustee <= 4; trustee++) {
            Bytes certificate = TRUSTEES.certificates().get(trustee - 1);
            Bytes commitments = TRUSTEES.commitments().get(trustee - 1);
            Bytes key = TRUSTEES.keyShare(trustee).verificationKey();

            assertThat(CEREMONY.isCertificate(trustee, certificate)).isTrue();
            assertThat(CEREMONY.areCommitments(trustee, TRUSTEES.certificates(), commitments))
                    .isTrue();
            assertThat(CEREMONY.isVerificationKey(trustee, certificate, TRUSTEES.commitments(), key))
                    .isTrue();
        }
    }

    @Test
    void threeOfFourDecryptAndTwoDoNot() {
        Group.Element key = CEREMONY.publicKey(TRUSTEES.commitments());
        Question question = new Question("Trees?", List.of("Yes"), 0, 1, false);
        Election election = new Election("poll", Hash.ZERO, GROUP.encode(key), List.of(question));
        Group.Scalar random = GROUP.scalar(123_456_789);
        Bytes tally = Words.join(GROUP.encode(List.of(
                GROUP.multiply(GROUP.generator(), random),
                GROUP.combine(key, random, GROUP.generator(), GROUP.scalar(7)))));
        Decryptions checks = new Decryptions(GROUP, election, tally);
        List<Bytes> parts = new ArrayList<>();
        for (int trustee : List.of(1, 2, 4)) {
            TrusteeSecrets.KeyShare share = TRUSTEES.keyShare(trustee);
            parts.add(share.decrypt(election, tally));
            assertThat(checks.isSound(share.verificationKey(), parts.get(parts.size() - 1)))
                    .isTrue();
        }

        assertThat(checks.counts(checks.interpolate(List.of(1, 2, 4), parts), 10))
                .contains(List.of(7L));
        assertThat(checks.counts(checks.interpolate(List.of(1, 2), parts.subList(0, 2)), 10))
                .isEmpty();
    }

    @Test
    void makesTheSameMessagesAfterARestart() {
        FakeTrustees again = FakeTrustees.of(4, 3, 1);

        assertThat(again.commitments()).isEqualTo(TRUSTEES.commitments());
        assertThat(again.dealt()).isEqualTo(TRUSTEES.dealt());
    }

    @Test
    void namesTheDealerOfAShareThatIsNotOnItsPolynomial() {
        List<Bytes> otherCertificates = new ArrayList<>(TRUSTEES.certificates());
        otherCertificates.set(3, new TrusteeSecrets(FakeTrustees.seed(4, 2), 4, 3, 4).certificate());
        List<Bytes> shares = new ArrayList<>(TRUSTEES.sharesFor(1));
        shares.set(1, TRUSTEES.secrets().get(1).shares(otherCertificates).get(0)); // well signed and sealed

        assertThat(TRUSTEES.secrets().get(0).receive(TRUSTEES.certificates(), TRUSTEES.commitments(), shares))
                .isEqualTo(new TrusteeSecrets.InvalidShare(2));
    }
}
