package org.tallystick.ballot.internal.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.contract.PlainTrustee;
import org.tallystick.ballot.contract.internal.KeyCeremony;
import org.tallystick.contract.group.Group;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class KeyCeremonyTest {
    private final SyntheticPollRecord record = new SyntheticPollRecord();
    private final KeyCeremony ceremony = record.ceremony;
    private final PlainTrustee first = record.trustees.get(0);

    private boolean areAccepted(List<Bytes> certificatesSeen, List<Bytes> points) {
        return ceremony.areCommitments(1, record.certificates, first.commitments(certificatesSeen, points));
    }

    @Test
    void aCertificateHoldsForOnePlaceInOneKindOfCeremony() {
        assertThat(ceremony.isCertificate(1, first.certificate())).isTrue();
        assertThat(ceremony.isCertificate(2, first.certificate())).isFalse();
        assertThat(new KeyCeremony(Group.unmetered(), 3, 3).isCertificate(1, first.certificate()))
                .isFalse();
        assertThat(ceremony.isCertificate(1, Bytes.EMPTY)).isFalse();
    }

    @Test
    void commitmentsNeedTheDegreeThePrimeOrderAndTheSameCertificates() {
        Bytes point = first.points().get(0);
        List<Bytes> others =
                List.of(first.certificate(), record.certificates.get(1), new PlainTrustee(3, 2, 3, 8).certificate());

        assertThat(areAccepted(record.certificates, first.points())).isTrue();
        assertThat(areAccepted(others, first.points())).isFalse();
        assertThat(areAccepted(record.certificates, List.of(point))).isFalse();
        assertThat(areAccepted(record.certificates, List.of(point, point, point)))
                .isFalse();
        assertThat(areAccepted(record.certificates, List.of(point, Hash.ZERO.toBytes())))
                .isFalse();
    }

    @Test
    void aVerificationKeyMustFollowFromAllCommitments() {
        Bytes ofOwnPolynomial = first.verificationKey(first.share(List.of(first)));

        assertThat(ceremony.isVerificationKey(1, first.certificate(), record.commitments, record.keys.get(0)))
                .isTrue();
        assertThat(ceremony.isVerificationKey(1, first.certificate(), record.commitments, ofOwnPolynomial))
                .isFalse();
    }
}
