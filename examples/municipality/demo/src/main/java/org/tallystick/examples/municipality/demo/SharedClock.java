package org.tallystick.examples.municipality.demo;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/** System time plus an offset in a memory-mapped file, so that the clocks of several processes advance together. */
public final class SharedClock implements InstantSource {
    private static final VarHandle LONGS = MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    static final String FILE = "clock";

    private final ByteBuffer offset;

    /** Opens the clock in an existing directory. */
    public SharedClock(Path directory) throws IOException {
        try (RandomAccessFile file =
                new RandomAccessFile(directory.resolve(FILE).toFile(), "rw")) {
            offset = file.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES);
        }
    }

    /** Whether the directory already contains a clock file. */
    public static boolean existsIn(Path directory) {
        return Files.exists(directory.resolve(FILE));
    }

    /** Advances the clock in all processes. */
    public void advance(Duration by) {
        LONGS.getAndAdd(offset, 0, by.toMillis());
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(System.currentTimeMillis() + (long) LONGS.getVolatile(offset, 0));
    }
}
