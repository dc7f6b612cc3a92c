package org.tallystick.anchor.internal.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.anchor.HistoryHead;
import org.tallystick.anchor.SignedNote;
import org.tallystick.anchor.SignedNote.VerifierKey;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.SigningDomain;
import org.tallystick.model.Hash;

class CheckpointSignerTest {
    private static final HistoryHead HEAD = new HistoryHead(Hash.ZERO, 12, Hash.ZERO);

    private final CheckpointSigner signer =
            new CheckpointSigner(PrivateKey.fromSeed(new byte[32]), Optional.of(new byte[32]));

    @Test
    void eachKeyAloneAcceptsTheCheckpointAndNoOther() throws MalformedException {
        SignedNote note = SignedNote.parse(signer.sign(HEAD, Instant.EPOCH).toBytes());
        List<VerifierKey> keys = signer.verifierKeys(Hash.ZERO);

        assertThat(note.toBytes().size()).isLessThan(Anchors.MAX_NOTE);
        assertThat(keys).hasSize(2);
        for (VerifierKey key : keys) {
            assertThat(note.verify(List.of(VerifierKey.parse(key.toString())))).containsExactly(key);
            for (String other :
                    List.of(new HistoryHead(Hash.ZERO, 13, Hash.ZERO).text(), HEAD.text() + "extension\n")) {
                assertThatThrownBy(() -> new SignedNote(other, note.signatures()).verify(List.of(key)))
                        .hasMessageContaining("is wrong");
            }
        }
    }

    @Test
    void noOtherMessageOfTheKeyStartsLikeACheckpoint() {
        for (SigningDomain domain : SigningDomain.values()) {
            assertThat(new String(domain.message(Hash.ZERO, new byte[0]), 0, 16, StandardCharsets.US_ASCII))
                    .doesNotMatch("tallystick/[0-9a-f]{5}");
        }
    }
}
