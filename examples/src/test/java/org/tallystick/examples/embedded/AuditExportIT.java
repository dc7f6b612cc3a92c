package org.tallystick.examples.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.Tallystick;
import org.tallystick.api.AppendOnlyLog;
import org.tallystick.api.LedgerClient;
import org.tallystick.api.TrustFile;
import org.tallystick.client.RemoteLedger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.fixtures.Programs;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.proof.InvalidExportException;
import org.tallystick.proof.LogExport;
import org.tallystick.proof.LogHead;
import org.tallystick.support.AtomicFiles;

/** An operator exports a large log, and an auditor verifies it in a process that cannot run a node. It prints the rates. */
@Timeout(1_200)
class AuditExportIT {
    private static final int ENTRIES = Integer.getInteger("export.entries", 1_000_000);
    private static final int ENTRY_BYTES = 256;
    private static final int ROUNDS = 3;

    @TempDir
    private Path directory;

    private static String text(long index) {
        return String.format(Locale.ROOT, "entry %09d ", index) + "x".repeat(ENTRY_BYTES - 16);
    }

    private static void report(String what, LongSupplier work) {
        long start = System.nanoTime();
        long count = work.getAsLong();
        double seconds = (System.nanoTime() - start) / 1e9;
        System.out.printf(Locale.ROOT, "rate: %s, %,d entries, %,.0f/s%n", what, count, count / seconds);
    }

    private static void append(AppendOnlyLog log, long from, long to) {
        for (long next = from; next < to; next += 5_000) {
            LongStream.range(next, Math.min(to, next + 5_000))
                    .mapToObj(index -> log.append(text(index)))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    /** Writes the log, and exports it from the node and through its gateway. */
    static final class Operator {
        public static void main(String[] args) throws IOException {
            Path home = Path.of(args[0]);
            HttpGateway gateway = HttpGateway.listen("127.0.0.1", 0);
            PrivateKey auditor = PrivateKey.generate(new SecureRandom());
            try (Tallystick ledger = Tallystick.builder(home.resolve("ledger"))
                    .customize(node -> node.service(gateway))
                    .open()) {
                append(ledger.log("audit"), 0, ENTRIES);
                ledger.admitWithReadAccess(AccountCodec.idOf(auditor.publicKey()))
                        .join();
                ledger.trust().save(home.resolve("auditor.json"));
                try (RemoteLedger remote = RemoteLedger.builder(ledger.chainId())
                        .gateways(List.of(gateway.uri()))
                        .signIn(auditor)
                        .connect()) {
                    for (int round = 0; round < ROUNDS; round++) {
                        export("embedded", ledger, home);
                        export("remote", remote, home);
                    }
                }
            }
        }

        private static void export(String name, LedgerClient ledger, Path home) throws IOException {
            Path file = home.resolve(name + ".export");
            Files.deleteIfExists(file);
            report(name + " export", () -> ledger.log("audit").export(file));
        }
    }

    /** Verifies both exports, and compares each entry with what was written. */
    static final class Auditor {
        public static void main(String[] args) {
            Path home = Path.of(args[0]);
            List<LogExport> exports = new ArrayList<>();
            for (String name : List.of("embedded", "remote", "embedded")) {
                report("verification", () -> {
                    exports.add(verify(home, home.resolve(name + ".export")));
                    return exports.get(0).to();
                });
            }
            exports.get(1).requireExtends(exports.get(0).head());
            AtomicLong next = new AtomicLong();
            report("reading", () -> {
                exports.get(0).forEach(entry -> next.addAndGet(entry.index() == next.get() ? 1 : 0));
                return next.get();
            });
            AtomicLong intact = new AtomicLong();
            exports.get(1).forEach(entry -> intact.addAndGet(entry.text().equals(text(entry.index())) ? 1 : 0));
            System.out.println("in order " + next + ", intact " + intact);
        }
    }

    private static LogExport verify(Path home, Path file) {
        TrustFile trust = TrustFile.load(home.resolve("auditor.json"));
        return LogExport.verify("audit", file, trust.lightClient(new BftEngine()::finalityVerifier));
    }

    private String run(Class<?> main, String excludedJars) throws IOException, InterruptedException {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.matches(excludedJars))
                .collect(Collectors.joining(File.pathSeparator));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        ProcessBuilder command = new ProcessBuilder(
                java,
                "-Xmx256m",
                "-Dexport.entries=" + ENTRIES,
                "-cp",
                classPath,
                main.getName(),
                directory.toString());
        Programs.Ended ended = Programs.attempt(command, Duration.ofMinutes(15));
        ended.output().lines().filter(line -> line.startsWith("rate: ")).forEach(System.out::println);
        assertThat(ended.code()).as(ended.output()).isZero();
        return ended.output();
    }

    @Test
    void aMillionEntriesAreExportedAndVerifiedWithASmallHeap() throws Exception {
        run(Operator.class, "");

        assertThat(run(Auditor.class, ".*(rocksdb|netty).*")).contains("in order " + ENTRIES + ", intact " + ENTRIES);
        Path file = directory.resolve("embedded.export");
        double ratio = (double) Files.size(file) / ENTRIES / ENTRY_BYTES;
        System.out.printf(Locale.ROOT, "size: %.3f times the content%n", ratio);
        assertThat(ratio).isLessThanOrEqualTo(1.3);

        long half = Files.size(file) / 2;
        try (RandomAccessFile cut = new RandomAccessFile(file.toFile(), "rw")) {
            cut.setLength(half);
        }
        assertThatThrownBy(() -> verify(directory, file)).hasMessageContaining("cut off at byte " + half);
    }

    @Test
    void aChangedMissingAddedOrReorderedEntryIsRefused() throws IOException {
        Path file = directory.resolve("intact");
        try (Tallystick ledger = Tallystick.open(directory.resolve("ledger"))) {
            append(ledger.log("audit"), 0, 100);
            ledger.log("audit").export(file);
            ledger.trust().save(directory.resolve("auditor.json"));
        }
        String intact = Files.readString(file, StandardCharsets.ISO_8859_1);
        String prefix = "\0\1\0"; // text of 256 bytes
        String entry = prefix + text(70);
        String next = prefix + text(71);
        List<String> edited = List.of(
                intact.replace(entry, entry.replace('x', 'y')),
                intact.replace(entry, ""),
                intact.replace(entry, entry + prefix + text(100)),
                intact.replace(entry, "\uffff").replace(next, entry).replace("\uffff", next));

        assertThat(verify(directory, file).to()).isEqualTo(100);
        for (String content : edited) {
            Files.write(file, withPageLength(content, content.length() - intact.length()));
            assertThatThrownBy(() -> verify(directory, file))
                    .isInstanceOf(InvalidExportException.class)
                    .hasMessageContaining("in the page at byte ");
        }
    }

    /** Corrects the length of the only page, as a careful forger would. */
    private static byte[] withPageLength(String export, int growth) {
        ByteBuffer bytes = ByteBuffer.wrap(export.getBytes(StandardCharsets.ISO_8859_1));
        int position = export.indexOf("audit", 16) + "audit".length() + 2 * Long.BYTES;
        return bytes.putInt(position, bytes.getInt(position) + growth).array();
    }

    @Test
    void aHistoryThatTheSoleOperatorHasRewrittenDoesNotExtendTheKeptHead() throws IOException {
        try (Tallystick ledger = Tallystick.open(directory.resolve("ledger"))) {
            ledger.log("audit").append("opening balance").join();
            ledger.trust().save(directory.resolve("auditor.json"));
        }
        AtomicFiles.copyTree(directory.resolve("ledger"), directory.resolve("copy"));

        LogHead kept = continued("ledger", "3 lamps").head();
        continued("ledger", "a chair").requireExtends(kept);
        continued("copy", "300 lamps");
        LogExport rewritten = continued("copy", "a chair");

        assertThatThrownBy(() -> rewritten.requireExtends(kept)).hasMessageContaining("the log was rewritten");
    }

    private LogExport continued(String node, String text) {
        Path file = directory.resolve(node + text);
        try (Tallystick ledger = Tallystick.open(directory.resolve(node))) {
            ledger.log("audit").append(text).join();
            ledger.log("audit").export(file);
        }
        return verify(directory, file);
    }
}
