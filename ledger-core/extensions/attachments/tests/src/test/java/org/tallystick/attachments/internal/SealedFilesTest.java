package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.LedgerAttachments;
import org.tallystick.contract.Blob;
import org.tallystick.contract.PersonalCodec.Part;
import org.tallystick.internal.common.crypto.AesGcm;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.attachments.SaltSource;
import org.tallystick.spi.storage.AttachmentStore;
import org.tallystick.testkit.store.InMemoryAttachments;

class SealedFilesTest {
    private InMemoryAttachments disk = new InMemoryAttachments();

    private SealedFiles open() throws IOException {
        return new SealedFiles(disk, disk, disk.open());
    }

    private static Hash put(SealedFiles files, byte[] bytes) throws IOException {
        return put(files, "town", bytes);
    }

    private static Hash put(SealedFiles files, String payer, byte[] bytes) throws IOException {
        return files.put(
                        payer,
                        Instant.EPOCH,
                        () -> {},
                        out -> AttachmentContent.write(
                                Hash.ZERO,
                                List.of(new Part("scan", true, Blob.of(Bytes.copyOf(bytes)))),
                                SaltSource.SECURE,
                                out))
                .commitment();
    }

    private static byte[] read(ChunkSource source, Hash commitment) throws IOException {
        return AttachmentContent.open(source, commitment)
                .parts(source)
                .get(0)
                .content()
                .open()
                .readAllBytes();
    }

    @Test
    @Tag("slow")
    void everySizeAroundTheEndOfAChunkComesBackAlsoFromASecondPageOfKeys() throws IOException {
        SealedFiles files = open();
        Map<Hash, byte[]> all = new HashMap<>();
        for (int size : IntStream.concat(IntStream.range(0, 150), IntStream.range(65_400, 65_540))
                .toArray()) {
            byte[] bytes = AesGcm.random(size);
            all.put(put(files, bytes), bytes);
        }
        SealedFiles again = open();
        for (Hash commitment : all.keySet()) {
            assertThat(Bytes.wrap(read(again.source(commitment), commitment)))
                    .isEqualTo(Bytes.wrap(all.get(commitment)));
        }
        assertThatThrownBy(() -> put(again, new byte[LedgerAttachments.MAX_BYTES + 1]))
                .hasMessageContaining("too large");
    }

    /** Stores files until the payer's share is used up. */
    private static List<Hash> fill(SealedFiles files, String payer, int size) {
        List<Hash> stored = new ArrayList<>();
        assertThatThrownBy(() -> {
                    while (stored.size() < 1_000) {
                        stored.add(put(files, payer, new byte[size]));
                    }
                })
                .hasMessageContaining(payer + " has used up its quota");
        return stored;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 70_000})
    void anOrganisationThatFillsTheVolumeLeavesTheOthersTheirSharesAlsoAfterARestart(int size) throws IOException {
        disk.capacity.set(2 << 20);
        List<String> all = List.of("town", "archive", "hostile");
        SealedFiles files = open();
        files.reserveFor(all);
        List<Hash> flood = fill(files, "hostile", size);
        assertThat(files.warnings()).singleElement().asString().contains("hostile");

        SealedFiles again = open();
        again.reserveFor(all);
        assertThat(fill(again, "hostile", size)).isEmpty();
        assertThat(fill(again, "town", size)).hasSizeGreaterThan(flood.size() / 5);
        assertThat(fill(again, "archive", size)).hasSizeGreaterThan(flood.size() / 5);
        again.erase(flood);
        put(again, "hostile", new byte[size]);
        assertThat(again.warnings()).noneMatch(warning -> warning.contains("hostile"));
    }

    @Test
    void anOrganisationAloneCanUseTheWholeVolume() throws IOException {
        disk.capacity.set(1 << 20);
        SealedFiles files = open();
        files.reserveFor(List.of("town"));
        assertThat(fill(files, "town", 100_000)).hasSizeGreaterThanOrEqualTo(9);
    }

    @Test
    void afterAnErasureNoEarlierFileOpensIt() throws IOException {
        SealedFiles files = open();
        Hash erased = put(files, new byte[9]);
        Map<String, byte[]> before = Map.copyOf(disk.files);
        files.erase(List.of(erased));
        assertThat(disk.files.keySet()).filteredOn(before::containsKey).containsExactly("file-count");
        Hash inItsSlot = put(files, new byte[3]);
        disk.files.putAll(before);
        assertThat(open().all()).containsExactly(inItsSlot);
        assertThat(read(open().source(inItsSlot), inItsSlot)).hasSize(3);
        disk.files.clear();
        disk.files.putAll(before);
        assertThatThrownBy(this::open).hasMessageContaining("the files that belong to it are missing");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("slow")
    void aFailureAtAnyStepLosesNothingAndTheErasureCompletes(boolean restarts) throws IOException {
        for (int steps = 0; steps < 14; steps++) {
            disk = new InMemoryAttachments();
            SealedFiles first = open();
            Hash goes = put(first, new byte[1]);
            Hash stays = put(first, new byte[2]);
            byte[] key = new KeyRing(disk, disk, disk.open()).key(0);
            disk.stepsLeft.set(steps);
            assertThatThrownBy(() -> {
                        put(first, new byte[3]);
                        first.erase(List.of(goes));
                    })
                    .hasMessage("the power is off");
            disk.stepsLeft.set(Long.MAX_VALUE);
            SealedFiles second = restarts ? open() : first;
            Hash later = put(second, new byte[4]);
            second.erase(List.of(goes));
            assertThat(new KeyRing(disk, disk, disk.open()).key(0)).isNotEqualTo(key);
            assertThat(open().all()).doesNotContain(goes);
            assertThat(disk.files.keySet())
                    .filteredOn(name -> name.startsWith("keys"))
                    .hasSize(2);
            assertThat(read(open().source(stays), stays)).hasSize(2);
            assertThat(read(open().source(later), later)).hasSize(4);
        }
    }

    @Test
    void noOtherBytesPassForACommitmentAndEqualDataHasAnother() throws IOException {
        SealedFiles files = open();
        Hash commitment = put(files, new byte[20]);
        assertThat(put(files, new byte[20])).isNotEqualTo(commitment);
        byte[] plain = files.source(commitment).read(0).bytes();
        for (int i = 0; i < plain.length; i++) {
            byte[] forged = plain.clone();
            forged[i] ^= 1;
            for (Chunk lie : List.of(
                    new Chunk(plain.length, forged),
                    new Chunk(i, plain),
                    new Chunk(plain.length, Arrays.copyOf(plain, i)))) {
                assertThatThrownBy(() -> read(index -> lie, commitment)).isInstanceOf(IOException.class);
            }
        }
    }

    @Test
    void anErasureFreesSpaceOnAFullDiskThatCannotEvenOverwrite() throws IOException {
        CopyOnWriteDisk volume = new CopyOnWriteDisk();
        SealedFiles files = new SealedFiles(volume, disk, volume.open());
        Hash goes = put(files, new byte[100]);
        volume.isFull = true;

        assertThatThrownBy(() -> files.erase(List.of(goes))).hasMessageContaining("no space");
        files.erase(List.of(goes));

        assertThat(disk.files.keySet()).noneMatch(name -> name.startsWith(SealedFile.PREFIX));
    }

    /** As ZFS or Btrfs: when it is full, it takes no write until a file is deleted. */
    private final class CopyOnWriteDisk implements AttachmentStore {
        private boolean isFull;

        @Override
        public Map<String, Long> open() {
            return disk.open();
        }

        @Override
        public long freeBytes() {
            return disk.freeBytes();
        }

        @Override
        public void put(FileContent content) throws IOException {
            requireCapacity();
            disk.put(content);
        }

        @Override
        public void write(String name, long position, byte[] bytes) throws IOException {
            requireCapacity();
            disk.write(name, position, bytes);
        }

        private void requireCapacity() throws IOException {
            if (isFull) {
                throw new IOException("no space left");
            }
        }

        @Override
        public byte[] read(String name, long position, int length) throws IOException {
            return disk.read(name, position, length);
        }

        @Override
        public void delete(Collection<String> names) throws IOException {
            disk.delete(names);
            isFull &= names.isEmpty();
        }
    }
}
