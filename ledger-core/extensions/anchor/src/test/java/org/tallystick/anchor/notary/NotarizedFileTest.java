package org.tallystick.anchor.notary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class NotarizedFileTest {
    @Test
    void aFileIsReadInPiecesAndNamedWithoutItsDirectory(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("a.txt"), "a".repeat(1_000_000));

        Hash ofFips180 = Hash.fromHex("cdc76e5c9914fb9281a1c7e284d73e67f1809a48a497200e046d39ccc7112cd0");
        assertThat(NotarizedFile.of(file)).isEqualTo(new NotarizedFile("a.txt", 1_000_000, ofFips180));
    }

    @Test
    void theContentCountsAndNotTheName() {
        NotarizedFile empty = NotarizedFile.of("a", Bytes.EMPTY);

        assertThat(empty.hasContentOf(NotarizedFile.of("b", Bytes.EMPTY))).isTrue();
        assertThat(empty.hasContentOf(NotarizedFile.of("a", Bytes.utf8(" ")))).isFalse();
        assertThat(empty.hasContentOf(new NotarizedFile("a", 1, empty.digest())))
                .isFalse();
    }

    @Test
    void nameAndSizeAreBounded() {
        assertThatIllegalArgumentException().isThrownBy(() -> new NotarizedFile("", 0, Hash.ZERO));
        assertThatIllegalArgumentException().isThrownBy(() -> new NotarizedFile("é".repeat(513), 0, Hash.ZERO));
        assertThatIllegalArgumentException().isThrownBy(() -> new NotarizedFile("a", -1, Hash.ZERO));
        assertThatIllegalArgumentException().isThrownBy(() -> new NotarizedFile("a", 1L << 53, Hash.ZERO));
    }
}
