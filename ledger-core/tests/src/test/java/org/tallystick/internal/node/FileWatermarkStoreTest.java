package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.SigningWatermark;
import org.tallystick.spi.storage.WatermarkStore;
import org.tallystick.testkit.store.AbstractWatermarkStoreContractTest;

class FileWatermarkStoreTest extends AbstractWatermarkStoreContractTest {
    @TempDir
    private Path directory;

    @Override
    protected WatermarkStore open() {
        return new FileWatermarkStore(directory.resolve("watermarks"));
    }

    @Test
    void aCorruptFileIsRejectedUntilItIsDeleted() throws IOException {
        open().write(Hash.ZERO, SigningWatermark.NONE);
        Path file = directory.resolve("watermarks").resolve(Hash.ZERO.toHex());
        byte[] intact = Files.readAllBytes(file);
        for (int i = 0; i < intact.length; i++) {
            byte[] flipped = intact.clone();
            flipped[i] ^= (byte) 0x80;
            for (byte[] content : List.of(flipped, Arrays.copyOf(intact, i))) {
                Files.write(file, content);
                assertThatThrownBy(() -> open().read(Hash.ZERO))
                        .hasMessageContainingAll(file + " is corrupt", "delete that file");
            }
        }
        Files.delete(file);
        assertThat(open().read(Hash.ZERO)).isEmpty();
    }
}
