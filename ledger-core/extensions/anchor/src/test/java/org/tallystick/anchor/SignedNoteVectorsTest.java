package org.tallystick.anchor;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.anchor.SignedNote.VerifierKey;
import org.tallystick.model.Bytes;
import org.tallystick.testkit.PublishedVectors;

@PublishedVectors.Required
class SignedNoteVectorsTest {
    private static Path vector(String name) throws Exception {
        return PublishedVectors.files("checkpoint").stream()
                .filter(file -> file.endsWith(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theExampleOfTheSpecificationIsAcceptedAndWrittenBackUnchanged() throws Exception {
        Bytes file = Bytes.wrap(Files.readAllBytes(vector("note.txt")));
        VerifierKey key =
                VerifierKey.parse(Files.readString(vector("note.vkey")).strip());

        SignedNote note = SignedNote.parse(file);

        assertThat(note.verify(List.of(key))).containsExactly(key);
        assertThat(note.toBytes()).isEqualTo(file);
    }
}
