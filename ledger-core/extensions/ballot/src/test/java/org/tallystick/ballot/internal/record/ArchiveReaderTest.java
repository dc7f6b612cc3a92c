package org.tallystick.ballot.internal.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Tests reader-specific behaviour. {@code PollVerifierTest} covers corrupt archives. */
class ArchiveReaderTest {
    private static final ArchiveEntry DATA = ArchiveEntry.data("x".repeat(TarHeader.BLOCK));
    private static final ArchiveEntry EVENT = new ArchiveEntry(true, Bytes.EMPTY);

    @TempDir
    private Path directory;

    private Path archiveOf(ArchiveEntry... entries) throws IOException {
        Path file = directory.resolve("poll.bel");
        try (OutputStream out = Files.newOutputStream(file)) {
            ArchiveWriter writer = new ArchiveWriter(out, Instant.EPOCH);
            for (ArchiveEntry entry : entries) {
                writer.write(entry);
            }
        }
        return file;
    }

    @Test
    void itReadsWhatWasWrittenAndNoticesALaterChange() throws Exception {
        Hash hash = Sha256.hash(DATA.content());
        try (ArchiveReader reader = new ArchiveReader(archiveOf(EVENT, DATA))) {
            assertThat(List.of(reader.next(), reader.next(), reader.next()))
                    .containsExactly(Optional.of(EVENT), Optional.of(DATA), Optional.empty());
            assertThat(reader.readAgain(hash)).isEqualTo(DATA.content());

            archiveOf(EVENT, ArchiveEntry.data("another"));

            assertThatIOException().isThrownBy(() -> reader.readAgain(hash)).withMessageContaining("has changed");
        }
    }

    @Test
    void aHugeFileIsRejectedOnItsHeaderAlone() throws IOException {
        byte[] header = new TarHeader(ArchiveWriter.HEADER_NAME, 1L << 32, 0).toBlock();
        try (ArchiveReader reader = new ArchiveReader(Files.write(directory.resolve("huge.bel"), header))) {
            assertThatThrownBy(reader::next).hasFieldOrPropertyWithValue("fault", PollFault.TOO_LARGE);
        }
    }
}
