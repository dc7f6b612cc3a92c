package org.tallystick.benchmarks.soak;

import static org.tallystick.benchmarks.Output.say;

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
import org.tallystick.benchmarks.fixture.TemporaryDirectory;
import org.tallystick.contract.PersonalCodec.Part;
import org.tallystick.internal.attachment.AttachmentContent;
import org.tallystick.internal.attachment.AttachmentContent.ChunkSource;
import org.tallystick.internal.attachment.SealedFiles;
import org.tallystick.model.Hash;
import org.tallystick.storage.attachments.FileAttachmentStore;
import org.tallystick.storage.attachments.FileKeyVault;
import picocli.CommandLine;

@CommandLine.Command(
        name = "attachments",
        sortOptions = false,
        description = {
            "Measures how fast one thread stores and reads attachments.",
            "They are hashed, encrypted and synced, without network or reading log."
        })
final class AttachmentSpeed implements Callable<Integer> {
    @Override
    public Integer call() throws IOException {
        try (TemporaryDirectory directory = new TemporaryDirectory()) {
            SealedFiles files = new SealedFiles(
                    FileAttachmentStore.at(directory.path().resolve("files")),
                    FileKeyVault.at(directory.path().resolve("vault"), new char[] {'x'}),
                    Map.of());
            for (int round = 0; round < 4; round++) {
                measure(files, 1_000, 5_000);
                measure(files, 10_000_000, 40);
            }
        }
        return 0;
    }

    private static void measure(SealedFiles files, int size, int count) throws IOException {
        byte[] bytes = new byte[size];
        List<Hash> all = new ArrayList<>();
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long cpuBefore = threads.getCurrentThreadCpuTime();
        long began = System.nanoTime();
        for (int i = 0; i < count; i++) {
            all.add(files.put(
                            "town",
                            Instant.EPOCH,
                            chunk -> {},
                            out -> AttachmentContent.write(
                                    Hash.ZERO,
                                    List.of(new Part("scan", true, () -> new ByteArrayInputStream(bytes))),
                                    out))
                    .commitment());
        }
        long stored = System.nanoTime();
        double busy = 100.0 * (threads.getCurrentThreadCpuTime() - cpuBefore) / (stored - began);
        for (Hash one : all) {
            ChunkSource source = files.source(one);
            AttachmentContent.open(source, one)
                    .parts(source)
                    .get(0)
                    .content()
                    .open()
                    .transferTo(OutputStream.nullOutputStream());
        }
        double writes = count * 1e9 / (stored - began);
        double reads = count * 1e9 / (System.nanoTime() - stored);
        say(
                "%,10d bytes: %,.0f stored a second (%.0f MB/s, %.0f %% of a core), %,.0f read (%.0f MB/s)",
                size, writes, writes * size / 1e6, busy, reads, reads * size / 1e6);
        files.erase(all);
    }
}
