package org.tallystick.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDB;

/** On the libraries that RocksDB ships, also those of other machines. */
class UniqueSymbolsTest {
    private static final int SYMBOL_BYTES = 24;

    private static byte[] library(String platform) throws IOException {
        try (InputStream packed = RocksDB.class.getResourceAsStream("/librocksdbjni-" + platform)) {
            return packed.readAllBytes();
        }
    }

    /** The last one is big-endian. */
    @ParameterizedTest
    @ValueSource(strings = {"linux64.so", "linux-aarch64.so", "linux-s390x.so"})
    @Tag("slow")
    void onlyTheBindingsOfUniqueSymbolsChange(String platform) throws IOException {
        byte[] original = library(platform);
        byte[] patched = original.clone();

        UniqueSymbols.weaken(patched);

        List<Integer> changed = IntStream.range(0, original.length)
                .filter(at -> original[at] != patched[at])
                .boxed()
                .toList();
        assertThat(changed).isNotEmpty().allSatisfy(at -> {
            assertThat(original[at] & 0xF0).as("STB_GNU_UNIQUE").isEqualTo(0xA0);
            assertThat(patched[at] & 0xFF).as("STB_WEAK of the same type").isEqualTo(0x20 | (original[at] & 0x0F));
            assertThat((at - changed.get(0)) % SYMBOL_BYTES).isZero();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"linux32.so", "win64.dll"})
    void aLibraryOfAnotherFormatStaysAsItIs(String platform) throws IOException {
        byte[] original = library(platform);
        byte[] patched = original.clone();

        UniqueSymbols.weaken(patched);

        assertThat(Arrays.mismatch(original, patched)).isEqualTo(-1);
    }
}
