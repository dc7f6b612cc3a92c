package org.tallystick.anchor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.anchor.SignedNote.Line;
import org.tallystick.anchor.SignedNote.VerifierKey;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Bytes;

class SignedNoteTest {
    private static final PrivateKey SIGNER = PrivateKey.fromSeed(new byte[32]);
    private static final VerifierKey KEY = VerifierKey.of("delft.example/log", SIGNER.publicKey());
    private static final SignedNote NOTE = SignedNote.sign("één\n\ntwee\n", KEY.name(), SIGNER);
    private static final Bytes JUNK = Bytes.wrap(new byte[64]);

    @Test
    void theTextEndsAtTheLastEmptyLine() throws MalformedException {
        assertThat(SignedNote.parse(NOTE.toBytes())).isEqualTo(NOTE);
    }

    @Test
    void noChangedBitIsAccepted() {
        for (int bit = 0; bit < NOTE.toBytes().size() * Byte.SIZE; bit++) {
            byte[] changed = NOTE.toBytes().toArray();
            changed[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);

            assertThatThrownBy(() -> SignedNote.parse(Bytes.wrap(changed)).verify(List.of(KEY)))
                    .isInstanceOf(MalformedException.class);
        }
    }

    @Test
    void signaturesOfUnknownKeysAreIgnoredEvenIfTheyShareANameOrAnId() throws MalformedException {
        Line sameName = new Line(KEY.name(), KEY.id() + 1, JUNK);
        Line sameId = new Line("other", KEY.id(), JUNK);

        assertThat(NOTE.with(sameName).with(sameId).verify(List.of(KEY, KEY))).containsExactly(KEY);
        assertThatThrownBy(() -> new SignedNote(NOTE.text(), List.of(sameName, sameId)).verify(List.of(KEY)))
                .hasMessageContaining("none of the trusted keys");
    }

    @Test
    void aWrongSignatureOfAKnownKeySpoilsTheNoteEvenBesideARightOne() {
        for (Bytes wrong : List.of(JUNK, JUNK.slice(0, 63))) {
            assertThatThrownBy(() ->
                            NOTE.with(new Line(KEY.name(), KEY.id(), wrong)).verify(List.of(KEY)))
                    .hasMessageContaining("is wrong");
        }
    }

    @Test
    void whatIsNoNoteIsRejected() throws MalformedException {
        String line = "— key AAAAAAA=\n";
        SignedNote.parse(Bytes.utf8("text\n\n" + line.repeat(SignedNote.MAX_SIGNATURES)));

        for (String text : List.of(
                "",
                "\n\n",
                "text\n\n",
                "text\n" + line,
                "text\n\n" + line.strip(),
                "text\n\n" + line + "\n",
                "text\r\n\n" + line,
                "te\txt\n\n" + line,
                "text\n\n" + line.replace("\n", "\r\n"),
                "text\n\n- key AAAAAAA=\n",
                "text\n\n—  AAAAAAA=\n",
                "text\n\n— a+b AAAAAAA=\n",
                "text\n\n— a\u00a0b AAAAAAA=\n",
                "text\n\n— key AAAAAAA\n",
                "text\n\n— key AAAAAAB=\n",
                "text\n\n— key AAAAAA==\n",
                "text\n\n— key AAAAAAA= \n",
                "text\n\n" + line.repeat(SignedNote.MAX_SIGNATURES + 1),
                "x".repeat(SignedNote.MAX_BYTES) + "\n\n" + line)) {
            assertThatThrownBy(() -> SignedNote.parse(Bytes.utf8(text))).isInstanceOf(MalformedException.class);
        }
    }

    @Test
    void aVerifierKeyHasOneText() throws MalformedException {
        String text = KEY.toString();
        assertThat(VerifierKey.parse(text)).isEqualTo(KEY);

        for (String wrong : List.of(
                "", "name+00000000", "name+00000000+", "name+00000000+Ag==", "x" + text, text + "\n", text + "AAAA")) {
            assertThatThrownBy(() -> VerifierKey.parse(wrong)).isInstanceOf(MalformedException.class);
        }
    }
}
