package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Bytes;
import org.tallystick.testkit.store.InMemoryAttachments;

class ChunkSpoolTest {

    private static final int CHUNKS = 2 * ChunkSpool.CHUNKS_IN_MEMORY + 1;

    private final InMemoryAttachments disk = new InMemoryAttachments();
    private final VolumeQuotas shares = new VolumeQuotas(disk);
    private final ChunkSpool spool = new ChunkSpool(disk, shares, "town", 1);

    private static Chunk chunk(int index) {
        byte[] bytes = new byte[Chunk.SIZE];
        Arrays.fill(bytes, (byte) index);
        return new Chunk(CHUNKS * Chunk.SIZE, bytes);
    }

    private void fill() throws IOException {
        for (int index = 0; index < CHUNKS; index++) {
            spool.add(chunk(index));
        }
    }

    @Test
    void chunksBeyondTheMemoryComeBackFromAnEncryptedFileThatClosingRemoves() throws IOException {
        fill();
        for (int index = 0; index < CHUNKS; index++) {
            assertThat(Bytes.wrap(spool.read(index).bytes()))
                    .isEqualTo(Bytes.wrap(chunk(index).bytes()));
        }
        byte[] file = disk.files.get(ChunkSpool.PREFIX + 1);
        assertThat(Bytes.wrap(file).slice(100, 100)).isNotEqualTo(Bytes.wrap(new byte[100]));

        file[100] ^= 1;
        assertThatThrownBy(() -> spool.read(0)).hasMessageContaining("corrupt");
        spool.close();
        assertThat(disk.files).isEmpty();
    }

    @Test
    void theFileTakesCapacityOfThePayerUntilItIsClosed() throws IOException {
        int room = 3 << 19;
        disk.capacity.set(room);
        assertThatThrownBy(this::fill).hasMessageContaining("town has used up its quota");
        spool.close();
        assertThatThrownBy(() -> shares.requireCapacity("town", 0, room + 1)).isInstanceOf(IOException.class);
        shares.requireCapacity("town", 0, room);
    }

    @Test
    void aStartRemovesTheFileThatACrashHasLeft() throws IOException {
        fill();
        assertThat(new SealedFiles(disk, disk, disk.open()).all()).isEmpty();
        assertThat(disk.files).isEmpty();
    }

    @Test
    void noChunkMayFollowOneThatIsNotFull() throws IOException {
        spool.add(new Chunk(Chunk.SIZE, new byte[1]));
        assertThatThrownBy(() -> spool.add(chunk(1))).hasMessageContaining("do not match");
    }
}
