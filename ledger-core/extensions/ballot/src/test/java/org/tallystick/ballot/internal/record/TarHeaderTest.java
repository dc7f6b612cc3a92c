package org.tallystick.ballot.internal.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.ballot.contract.model.PollFault;

class TarHeaderTest {
    private final TarHeader header = new TarHeader("BELENIOS", 38, 1_790_000_000);

    @Test
    void aHeaderIsReadBackAndNoChangedOneIs() {
        assertThat(TarHeader.read(header.toBlock())).contains(header);
        for (int index = 0; index < TarHeader.BLOCK; index++) {
            byte[] block = header.toBlock();
            block[index] ^= 1;

            assertThat(TarHeader.read(block)).as("byte " + index).isEmpty();
        }
    }

    @Test
    void paddingFillsTheLastBlock() {
        assertThat(IntStream.of(0, 1, 511, 512, 513).map(size -> new TarHeader("a", size, 0).padding()))
                .containsExactly(0, 511, 1, 0, 511);
    }

    @Test
    void aHugeFileIsRejectedBeforeItIsRead(@TempDir Path directory) throws IOException {
        Path file = Files.write(directory.resolve("huge.bel"), new TarHeader("BELENIOS", 1L << 32, 0).toBlock());

        try (ArchiveReader reader = new ArchiveReader(file)) {
            assertThatThrownBy(reader::next).hasFieldOrPropertyWithValue("fault", PollFault.TOO_LARGE);
        }
    }
}
