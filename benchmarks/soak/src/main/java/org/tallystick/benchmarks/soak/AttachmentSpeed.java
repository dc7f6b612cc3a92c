package org.tallystick.benchmarks.soak;

import static org.tallystick.benchmarks.Output.printLine;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.tallystick.attachments.internal.AttachmentContent;
import org.tallystick.attachments.internal.ChunkSource;
import org.tallystick.attachments.internal.SealedFiles;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.benchmarks.fixture.TemporaryDirectory;
import org.tallystick.contract.PersonalCodec.Part;
import org.tallystick.model.Hash;
import org.tallystick.spi.attachments.SaltSource;
import org.tallystick.storage.attachments.FileAttachmentStore;
import org.tallystick.storage.attachments.FileKeyVault;
import picocli.CommandLine;

/** Benchmarks encrypted attachment storage in isolation. The first rounds warm up the JVM. */
@CommandLine.Command(
        name = "attachments",
        sortOptions = false,
        description = {
            "Measures how fast one thread stores and reads attachments.",
            "They are hashed, encrypted and synced, without network or access log."
        })
final class AttachmentSpeed implements Callable<Integer> {
    private static final int ROUNDS = 4;
    private static final int SMALL_BYTES = 1_000;
    private static final int SMALL_COUNT = 5_000;
    private static final int LARGE_BYTES = 10_000_000;
    private static final int LARGE_COUNT = 40;
    private static final double MB = 1e6;

    @Override
    public Integer call() throws IOException {
        try (TemporaryDirectory directory = new TemporaryDirectory()) {
            SealedFiles files = new SealedFiles(
                    FileAttachmentStore.at(directory.path().resolve("files")),
                    FileKeyVault.at(directory.path().resolve("vault"), new char[] {'x'}),
                    Map.of());
            for (int round = 0; round < ROUNDS; round++) {
                measure(files, SMALL_BYTES, SMALL_COUNT);
                measure(files, LARGE_BYTES, LARGE_COUNT);
            }
        }
        return ExitStatus.PASSED;
    }

    private static void measure(SealedFiles files, int size, int count) throws IOException {
        byte[] bytes = new byte[size];
        List<Hash> commitments = new ArrayList<>();
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long cpuBefore = threads.getCurrentThreadCpuTime();
        long startTime = System.nanoTime();
        for (int i = 0; i < count; i++) {
            commitments.add(store(files, bytes));
        }
        long stored = System.nanoTime();
        double busyPercent = 100.0 * (threads.getCurrentThreadCpuTime() - cpuBefore) / (stored - startTime);
        for (Hash commitment : commitments) {
            read(files, commitment);
        }
        double writesPerSecond = count * 1e9 / (stored - startTime);
        double readsPerSecond = count * 1e9 / (System.nanoTime() - stored);
        printLine(
                "%,10d bytes: %,.0f stored per second (%.0f MB/s, %.0f %% of a core), %,.0f read (%.0f MB/s)",
                size,
                writesPerSecond,
                writesPerSecond * size / MB,
                busyPercent,
                readsPerSecond,
                readsPerSecond * size / MB);
        files.erase(commitments);
    }

    /** Stores a single-part attachment and returns its commitment. */
    private static Hash store(SealedFiles files, byte[] bytes) throws IOException {
        List<Part> parts = List.of(new Part("scan", true, () -> new ByteArrayInputStream(bytes)));
        return files.put(
                        "town",
                        Instant.EPOCH,
                        () -> {},
                        out -> AttachmentContent.write(Hash.ZERO, parts, SaltSource.SECURE, out))
                .commitment();
    }

    private static void read(SealedFiles files, Hash commitment) throws IOException {
        ChunkSource source = files.source(commitment);
        Part part = AttachmentContent.open(source, commitment).parts(source).get(0);
        part.content().open().transferTo(OutputStream.nullOutputStream());
    }
}
