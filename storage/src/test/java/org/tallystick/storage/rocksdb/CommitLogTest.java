package org.tallystick.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.testkit.LongRun;
import org.tallystick.testkit.RunLength;

class CommitLogTest {
    private static final int CAPACITY = 256 << 10;

    @TempDir
    Path directory;

    @TempDir
    Path crashed;

    private SplittableRandom random;
    private OptionalInt corruptAt; // of the last replay

    @BeforeEach
    void seed() {
        long seed = Long.getLong("seed", System.nanoTime());
        System.out.println("seed " + seed);
        random = new SplittableRandom(seed);
    }

    private byte[] bytes(int size) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return bytes;
    }

    private byte[] restart(CommitLog log) {
        byte[] salt = bytes(CommitLog.SALT_BYTES);
        log.restart(salt);
        return salt;
    }

    private byte[] content() throws IOException {
        Path file = directory.resolve(CommitLog.FILE);
        return Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
    }

    private List<byte[]> replay(byte[] content, byte[] salt) throws IOException {
        return replay(content, salt, 0);
    }

    private List<byte[]> replay(byte[] content, byte[] salt, int durableEnd) throws IOException {
        Files.write(crashed.resolve(CommitLog.FILE), content);
        List<byte[]> batches = new ArrayList<>();
        corruptAt = CommitLog.replay(crashed, salt, durableEnd, batches::add);
        return batches;
    }

    private static boolean areEqual(List<byte[]> batches, List<byte[]> others) {
        return Arrays.deepEquals(batches.toArray(), others.toArray());
    }

    @Test
    @Tag("slow")
    @LongRun
    void aPowerCutDuringAnyAppendLosesAtMostThatBatch() throws IOException {
        try (CommitLog log = new CommitLog(directory, CAPACITY)) {
            byte[] salt = restart(log);
            List<byte[]> durable = new ArrayList<>();
            for (int round = RunLength.of(200, 2_000); round > 0; round--) {
                byte[] batch = bytes(1 + random.nextInt(random.nextInt(8) == 0 ? 150_000 : 2_000));
                if (!log.hasSpaceFor(batch.length)) {
                    salt = restart(log);
                    durable.clear();
                }
                byte[] before = content();
                log.append(batch);
                List<byte[]> found = replay(TornWrites.between(before, content(), random), salt);
                assertThat(corruptAt).isEmpty();
                boolean isAbsent = areEqual(found, durable);
                durable.add(batch);

                assertThat(isAbsent || areEqual(found, durable)).isTrue();
                assertThat(areEqual(replay(content(), salt), durable)).isTrue();
                assertThat(log.sizeInBytes()).isLessThanOrEqualTo(CAPACITY);
            }
        }
    }

    @Test
    void aFlippedBitOrATruncationEndsTheReplayBeforeItsFrameAndIsReported() throws IOException {
        try (CommitLog log = new CommitLog(directory, 128)) {
            byte[] salt = restart(log);
            for (int i = 0; i < 4; i++) {
                log.append(bytes(32 - CommitLog.FRAME_HEADER));
            }
            assertThat(log.hasSpaceFor(1)).isFalse();
            assertThat(replay(content(), salt)).hasSize(4);
            for (int at = 0; at < 128; at++) {
                byte[] flipped = content();
                flipped[at] ^= (byte) (1 << random.nextInt(8));
                for (byte[] damaged : List.of(flipped, Arrays.copyOf(content(), at))) {
                    assertThat(replay(damaged, salt, 128)).hasSize(at / 32);
                    assertThat(corruptAt).hasValue(at / 32 * 32);
                }
                replay(flipped, salt); // without a mark, only a later frame shows that this one was durable
                assertThat(corruptAt.isPresent()).isEqualTo(at < 96);
            }
        }
    }

    @Test
    void framesFromBeforeARestartAreNotReplayed() throws IOException {
        try (CommitLog log = new CommitLog(directory, CAPACITY)) {
            restart(log);
            log.append(bytes(100));
            log.append(bytes(100));
            byte[] salt = restart(log);
            assertThat(replay(content(), salt)).isEmpty();

            byte[] batch = bytes(100);
            log.append(batch);

            assertThat(replay(content(), salt)).containsExactly(batch);
        }
    }

    @Test
    void anInterruptNeitherFailsAnAppendNorIsLost() throws IOException {
        try (CommitLog log = new CommitLog(directory, CAPACITY)) {
            byte[] salt = restart(log);
            Thread.currentThread().interrupt();
            try {
                log.append(bytes(100));
            } finally {
                assertThat(Thread.interrupted()).isTrue();
            }
            assertThat(replay(content(), salt)).hasSize(1);
        }
    }
}
