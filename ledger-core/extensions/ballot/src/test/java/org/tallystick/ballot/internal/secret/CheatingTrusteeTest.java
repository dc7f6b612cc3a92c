package org.tallystick.ballot.internal.secret;

import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.contract.internal.KeyCeremony;
import org.tallystick.contract.group.Group;
import org.tallystick.model.Bytes;

/** An attack shows something only if the cheat's messages are right in all but the one thing that it changes. */
class CheatingTrusteeTest {
    @Test
    void itsUnchangedMessagesPassAndItsFalseShareDoesNot() {
        KeyCeremony ceremony = new KeyCeremony(Group.unmetered(), 3, 2);
        List<CheatingTrustee> all = IntStream.rangeClosed(1, 3)
                .mapToObj(number -> new CheatingTrustee(3, 2, number))
                .toList();
        List<Bytes> certificates = all.stream()
                .map(each -> each.certificate(identity(), identity()))
                .toList();
        List<Bytes> commitments = all.stream()
                .map(each -> each.commitments(certificates, identity()))
                .toList();
        List<Bytes> sealed = new ArrayList<>();
        all.forEach(each -> sealed.add(each.honest.shares(certificates).get(0)));
        CheatingTrustee first = all.get(0);
        Bytes key = first.verificationKey(first.share(certificates, sealed), identity());

        assertThat(ceremony.isCertificate(1, certificates.get(0))).isTrue();
        assertThat(ceremony.areCommitments(1, certificates, commitments.get(0))).isTrue();
        assertThat(ceremony.isVerificationKey(1, certificates.get(0), commitments, key))
                .isTrue();

        sealed.set(1, all.get(1).falseShareFor(certificates.get(0)));
        assertThat(first.honest.receive(certificates, commitments, sealed))
                .isEqualTo(new TrusteeSecrets.InvalidShare(2));
    }
}
