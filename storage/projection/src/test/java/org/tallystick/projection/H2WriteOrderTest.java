package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.NonWritableChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.h2.store.fs.FileUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class H2WriteOrderTest {
    private static final int BLOCK = 4 << 10;
    private static final String DATABASE = "lists.mv.db";

    @TempDir
    private Path directory;

    private FileChannel open(String name, String mode) throws IOException {
        return FileUtils.open(H2WriteOrder.nameOf(directory.resolve(name).toString()), mode);
    }

    /** Writes as H2 does, until nothing remains. Returns the size of each write. */
    private List<Integer> write(String name, ByteBuffer bytes, long position) throws IOException {
        List<Integer> sizes = new ArrayList<>();
        long end = position + bytes.remaining();
        try (FileChannel channel = open(name, "rw")) {
            while (bytes.hasRemaining()) {
                sizes.add(channel.write(bytes, end - bytes.remaining()));
            }
        }
        return sizes;
    }

    @Test
    void theEndOfAChunkIsWrittenAfterItsBody() throws IOException {
        assertThat(write(DATABASE, ByteBuffer.allocate(3 * BLOCK), 2 * BLOCK)).containsExactly(2 * BLOCK, BLOCK);
        assertThat(write(DATABASE, ByteBuffer.allocate(2 * BLOCK), 2 * BLOCK)).containsExactly(BLOCK, BLOCK);
    }

    @Test
    void theHeaderAndAChunkOfOneBlockAreWrittenInOnePiece() throws IOException {
        assertThat(write(DATABASE, ByteBuffer.allocate(2 * BLOCK), 0)).containsExactly(2 * BLOCK);
        assertThat(write(DATABASE, ByteBuffer.allocate(BLOCK), 2 * BLOCK)).containsExactly(BLOCK);
    }

    @Test
    void aChunkFromTheMiddleOfABufferArrivesUnchanged() throws IOException {
        byte[] buffer = new byte[4 * BLOCK];
        new Random(1).nextBytes(buffer);

        write(DATABASE, ByteBuffer.wrap(buffer, 7, 3 * BLOCK), 2 * BLOCK);

        assertThat(Files.readAllBytes(directory.resolve(DATABASE)))
                .hasSize(5 * BLOCK)
                .endsWith(Arrays.copyOfRange(buffer, 7, 7 + 3 * BLOCK));
    }

    @Test
    void otherFilesOfH2AreWrittenAsUsual() throws IOException {
        assertThat(write("lists.temp.db", ByteBuffer.allocate(3 * BLOCK), BLOCK))
                .containsExactly(3 * BLOCK);
    }

    @Test
    void aDatabaseThatIsOpenedForReadingCannotBeWritten() throws IOException {
        Files.createFile(directory.resolve(DATABASE));

        try (FileChannel channel = open(DATABASE, "r")) {
            assertThatThrownBy(() -> channel.write(ByteBuffer.allocate(BLOCK), 0))
                    .isInstanceOf(NonWritableChannelException.class);
        }
    }
}
