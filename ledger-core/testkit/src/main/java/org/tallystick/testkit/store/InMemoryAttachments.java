package org.tallystick.testkit.store;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.tallystick.spi.storage.AttachmentStore;
import org.tallystick.spi.storage.KeyVault;

/** A store and a vault in memory, which can fail at a chosen step. */
public final class InMemoryAttachments implements AttachmentStore, KeyVault {
    /** The files, for a test to inspect or corrupt. */
    public final Map<String, byte[]> files = new ConcurrentHashMap<>();

    /** The steps left before every step fails; each change takes one step before its effect and one after. */
    public final AtomicLong stepsLeft = new AtomicLong(Long.MAX_VALUE);

    /** The maximum total size of the files. */
    public final AtomicLong capacity = new AtomicLong(1L << 40);

    private volatile Optional<byte[]> root = Optional.empty();

    private void change(Runnable effect) throws IOException {
        step();
        effect.run();
        step();
    }

    private void step() throws IOException {
        if (stepsLeft.decrementAndGet() < 0) {
            throw new IOException("the power is off");
        }
    }

    @Override
    public boolean isDurable() {
        return false;
    }

    @Override
    public Map<String, Long> open() {
        return files.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, file -> (long) file.getValue().length));
    }

    @Override
    public long freeBytes() {
        long taken = files.values().stream().mapToLong(file -> file.length).sum();
        return Math.max(0, capacity.get() - taken);
    }

    @Override
    public void put(FileContent content) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        String name = content.writeTo(out);
        change(() -> files.put(name, out.toByteArray()));
    }

    @Override
    public void write(String name, long position, byte[] bytes) throws IOException {
        byte[] old = files.getOrDefault(name, new byte[0]);
        change(() -> files.put(
                name,
                ByteBuffer.wrap(Arrays.copyOf(old, Math.max(old.length, (int) position + bytes.length)))
                        .put((int) position, bytes)
                        .array()));
    }

    @Override
    public byte[] read(String name, long position, int length) throws IOException {
        byte[] file = files.get(name);
        if (file == null || file.length < position + length) {
            throw new EOFException(name);
        }
        return Arrays.copyOfRange(file, (int) position, (int) position + length);
    }

    @Override
    public void delete(Collection<String> names) throws IOException {
        for (String name : names) {
            change(() -> files.remove(name));
        }
    }

    @Override
    public Optional<byte[]> root() {
        return root;
    }

    @Override
    public void replace(byte[] next) throws IOException {
        change(() -> root = Optional.of(next.clone()));
    }
}
