package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.crypto.AesGcm;
import org.tallystick.model.Hash;

class ChunkRangeTest {
    private final byte[] content = AesGcm.random(Chunk.SIZE + 100);
    private final ChunkSource source = index -> {
        int from = Math.min(index * Chunk.SIZE, content.length);
        return new Chunk(
                content.length, Arrays.copyOfRange(content, from, Math.min(from + Chunk.SIZE, content.length)));
    };

    private byte[] read(int from, int size, Hash expected) throws IOException {
        return new ChunkRange(source, from, size, Optional.of(expected)).readAllBytes();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 10, 11, 110})
    void aRangeIsReadAcrossTheEndOfAChunk(int size) throws IOException {
        int from = Chunk.SIZE - 10;
        byte[] wanted = Arrays.copyOfRange(content, from, from + size);
        assertThat(read(from, size, Sha256.hash(wanted))).isEqualTo(wanted);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, Chunk.SIZE + 1})
    void bytesWithAnotherHashAreNeverGivenOutWhole(int size) {
        assertThatThrownBy(() -> read(0, size, Hash.ZERO)).isInstanceOf(IOException.class);
    }

    @Test
    void theLastByteIsWithheldFromAReaderThatStopsAtTheSize() throws IOException {
        ChunkRange range = new ChunkRange(source, 0, 2, Optional.of(Hash.ZERO));
        assertThat(range.read()).isEqualTo(Byte.toUnsignedInt(content[0]));
        assertThatThrownBy(range::read).isInstanceOf(IOException.class);
    }

    @Test
    void aRangeOutsideTheContentFailsInsteadOfEndingEarly() {
        assertThatThrownBy(() -> ChunkRange.read(source, Chunk.SIZE, 101)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> ChunkRange.read(source, -1, 1)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> ChunkRange.read(source, 1, Integer.MAX_VALUE)).isInstanceOf(IOException.class);
    }
}
