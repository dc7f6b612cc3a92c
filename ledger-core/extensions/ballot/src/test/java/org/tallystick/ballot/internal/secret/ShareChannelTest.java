package org.tallystick.ballot.internal.secret;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.contract.TrusteeRecords;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.contract.group.Group;
import org.tallystick.model.Bytes;

class ShareChannelTest {
    private static final SecretScalar SHARE = SecretScalar.of(42);

    private final ShareChannel sender = channel(1);
    private final ShareChannel recipient = channel(2);
    private final Bytes sealed = sender.seal(SHARE, recipient.encryptionKey());

    private static ProvingKey signingKey(int trustee) {
        TrusteeSeed seed = FakeTrustees.seed(trustee, 1);
        return new ProvingKey(seed, seed.signingKey());
    }

    private static ShareChannel channel(int trustee) {
        return new ShareChannel(FakeTrustees.seed(trustee, 1), signingKey(trustee));
    }

    private static Group.Element keyOf(int trustee) {
        return Group.unmetered().element(signingKey(trustee).publicKey()).orElseThrow();
    }

    @Test
    void onlyTheRecipientOpensAShareAndOnlyAsItsSenders() {
        assertThat(recipient.open(sealed, keyOf(1)).map(SecretScalar::toDecimal))
                .contains(SHARE.toDecimal());
        assertThat(recipient.open(sealed, keyOf(3))).isEmpty();
        assertThat(channel(3).open(sealed, keyOf(1))).isEmpty();
    }

    @Test
    void allSharesHaveOneLength() {
        SecretScalar largest = SecretScalar.ZERO.minus(SecretScalar.of(1));

        assertThat(sender.seal(largest, recipient.encryptionKey()).size())
                .isEqualTo(sealed.size())
                .isLessThanOrEqualTo(TrusteeRecords.MAX_SHARE);
    }

    @Test
    void opensNothingThatIsCutOrChanged() {
        for (int size : List.of(0, 63, 64, 79, 80, sealed.size() - 1)) {
            assertThat(recipient.open(sealed.slice(0, size), keyOf(1))).isEmpty();
        }
        for (int place : List.of(0, 31, 32, 63, 64, sealed.size() - 1)) {
            byte[] changed = sealed.toArray();
            changed[place] ^= 1;
            assertThat(recipient.open(Bytes.wrap(changed), keyOf(1))).isEmpty();
        }
    }

    @Test
    void opensNothingWithAPointOfSmallOrder() {
        Bytes orderTwo = Bytes.fromHex("7f" + "ff".repeat(30) + "ec");
        Bytes rest = sealed.slice(Words.SIZE, sealed.size() - Words.SIZE);

        assertThat(recipient.open(Words.join(List.of(orderTwo, rest)), keyOf(1)))
                .isEmpty();
    }
}
