package org.tallystick.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codec.JsonText;
import org.tallystick.contract.store.Content;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.store.LogEntry;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.InvalidExportException;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.LogExport;
import org.tallystick.proof.LogHead;
import org.tallystick.proof.VerificationResult.Reason;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.node.SoloLedger;

/** A log's entries by time, its exports, and their heads. */
@Timeout(120)
class LogExportTest {
    @TempDir
    private Path directory;

    private final SoloLedger solo = new SoloLedger().contract(new LogContract());
    private final Ledger ledger = solo.open();
    private final AccountClient alice = ledger.account(MockSigner.numbered(1));
    private final AppendOnlyLog log = ledger.log("audit").as(alice);
    private final Random random = new Random(7);
    private int files;

    @AfterEach
    void close() {
        ledger.close();
    }

    private Path newFile() {
        return directory.resolve("file-" + files++);
    }

    private LightClient verifier() {
        return ledger.lightClient().with(new MockVerifier());
    }

    private Bytes appendSegment(List<Content> contents) {
        byte[] nonce = new byte[16];
        random.nextBytes(nonce);
        List<LogContract.NewEntry> entries = contents.stream()
                .map(content -> new LogContract.NewEntry(content, Optional.empty()))
                .toList();
        alice.call(new LogContract.AppendAll("audit", entries, Bytes.wrap(nonce), Optional.empty()))
                .join();
        return Bytes.wrap(nonce);
    }

    private Bytes appendSegment(String... texts) {
        return appendSegment(Stream.of(texts).map(Content::of).toList());
    }

    private void appendRandomSegments(int count, int maxEntries) {
        for (int i = 0; i < count; i++) {
            appendSegment(IntStream.range(0, 1 + random.nextInt(random.nextBoolean() ? maxEntries : 1))
                    .mapToObj(unused -> "é" + "x".repeat(random.nextInt(20)) + random.nextInt())
                    .map(text -> random.nextInt(4) == 0 ? Content.of(Bytes.utf8(text)) : Content.of(text))
                    .toList());
        }
    }

    private List<LogEntry> stored() {
        List<LogEntry> all = new ArrayList<>();
        while (all.size() < log.size().join()) {
            all.addAll(log.read(all.size(), 500).join().entries());
        }
        return all;
    }

    private Path export(long from, long to) {
        Path file = newFile();
        log.export(from, to, file);
        return file;
    }

    private LogExport verify(Path file) {
        return LogExport.verify("audit", file, verifier());
    }

    private LogExport verify(byte[] content) throws IOException {
        return verify(Files.write(directory.resolve("edited"), content));
    }

    private static List<LogEntry> entriesOf(LogExport export) {
        List<LogEntry> entries = new ArrayList<>();
        export.forEach(entries::add);
        return entries;
    }

    private static void assertRefused(ThrowingCallable action, Reason reason, String message) {
        assertThatThrownBy(action)
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        InvalidExportException.class,
                        refusal -> assertThat(refusal.reason()).isEqualTo(reason));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void anyRangeYieldsItsEntriesAndExtendsTheHeadOfAnyRangeInIt(long seed) {
        random.setSeed(seed);
        appendRandomSegments(30, 256);
        List<LogEntry> all = stored();

        for (int i = 0; i < 20; i++) {
            int[] bounds = random.ints(4, 0, all.size() + 1).sorted().toArray();
            LogExport outer = verify(export(bounds[0], bounds[3]));

            assertThat(entriesOf(outer)).isEqualTo(all.subList(bounds[0], bounds[3]));
            assertThat(outer.logSize()).isEqualTo(all.size());
            outer.requireExtends(verify(export(bounds[1], bounds[2])).head());
            outer.period().ifPresent(period -> assertThat(entriesOf(outer)).containsAll(within(all, period)));
        }
    }

    private static List<LogEntry> within(List<LogEntry> all, LogExport.Period period) {
        return all.stream()
                .filter(entry ->
                        !entry.time().isBefore(period.since()) && entry.time().isBefore(period.until()))
                .toList();
    }

    @Test
    void anyPeriodYieldsItsEntriesAndProvesThatThereAreNoOthers() {
        appendRandomSegments(12, 5);
        List<LogEntry> all = stored();

        for (int i = 0; i < 40; i++) {
            List<Instant> times = random.ints(2, 0, all.size())
                    .mapToObj(index -> all.get(index).time().plusMillis(random.nextInt(3) - 1))
                    .sorted()
                    .toList();
            LogExport.Period wanted = new LogExport.Period(times.get(0), times.get(1));
            Path file = newFile();
            log.export(wanted.since(), wanted.until(), file);
            LogExport export = verify(file);

            assertThat(entriesOf(export)).isEqualTo(within(all, wanted));
            assertThat(log.indexAt(wanted.since()).join()).isEqualTo(export.from());
            if (wanted.since().isBefore(wanted.until())) {
                LogExport.Period proven = export.period().orElseThrow();
                export.requireCovers(wanted.since(), wanted.until());
                assertRefused(
                        () -> export.requireCovers(
                                wanted.since(), proven.until().plusMillis(1)),
                        Reason.BAD_CLAIM,
                        "complete only");
                assertThat(proven.since()).isBeforeOrEqualTo(wanted.since());
                assertThat(proven.until()).isAfterOrEqualTo(wanted.until());
                assertThat(within(all, proven)).isEqualTo(within(all, wanted));
            }
        }
        assertThat(log.read(Instant.MIN, 500).join().entries()).isEqualTo(all);
        assertThat(log.read(Instant.MAX, 500).join().entries()).isEmpty();
    }

    @Test
    void anExportOfSinglyWrittenEntriesSpansTheBlocksThatArriveMeanwhile() {
        IntStream.range(0, 1_000)
                .mapToObj(i -> alice.call(new LogContract.Append("audit", "entry " + i)))
                .toList()
                .forEach(call -> call.join());
        List<LogEntry> before = stored();
        List<Long> progress = new ArrayList<>();
        Path file = newFile();

        long count = log.export(0, Long.MAX_VALUE, file, (written, total) -> {
            progress.add(written);
            log.append("meanwhile").join();
        });

        assertThat(count).isEqualTo(1_000);
        assertThat(progress).containsExactly(450L, 900L, 1_000L);
        assertThat(entriesOf(verify(file))).isEqualTo(before);
        assertThat(verify(file).logSize()).isGreaterThan(1_000);
        assertThat(file.toFile().length()).isLessThan(250_000);
    }

    @Test
    void aPageHasManySegmentsEvenOfTheLargestSize() {
        for (int i = 0; i < 80; i++) {
            appendSegment(Collections.nCopies(250, Content.of(i + "x".repeat(246))));
        }
        List<Long> pageEnds = new ArrayList<>();
        Path file = newFile();

        log.export(100, 19_100, file, (written, total) -> pageEnds.add(100 + written));

        assertThat(pageEnds).containsExactly(750L, 1_500L, 9_500L, 17_500L, 19_100L);
        assertThat(entriesOf(verify(file))).isEqualTo(stored().subList(100, 19_100));
    }

    @Test
    void anyChangedOrMissingByteIsRefused() throws IOException {
        appendSegment("zero", "one", "two");
        log.append("three").join();
        appendSegment("four", "five");
        log.append("six").join();
        List<LogEntry> all = stored();
        byte[] intact = Files.readAllBytes(export(1, 5));

        for (int position = 0; position < intact.length; position++) {
            byte[] changed = intact.clone();
            changed[position] ^= (byte) (1 << random.nextInt(8));
            byte[] cut = Arrays.copyOf(intact, position);

            assertThatThrownBy(() -> verify(changed), "byte %d", position).isInstanceOf(InvalidExportException.class);
            assertThatThrownBy(() -> verify(cut), "cut at %d", position).isInstanceOf(InvalidExportException.class);
        }
        assertThat(entriesOf(verify(intact))).isEqualTo(all.subList(1, 5));
    }

    @Test
    void aRefusalNamesThePosition() throws IOException {
        appendSegment("zero", "one");
        log.append("3 lamps").join();
        byte[] intact = Files.readAllBytes(export(0, 3));
        String text = new String(intact, StandardCharsets.ISO_8859_1);

        assertRefused(
                () -> verify(text.replace("3 lamps", "8 lamps").getBytes(StandardCharsets.ISO_8859_1)),
                Reason.UNREADABLE,
                "the content of entry 2, at byte ");
        assertRefused(() -> verify(Arrays.copyOf(intact, 500)), Reason.UNREADABLE, "cut off at byte 500");
        assertRefused(() -> verify(Arrays.copyOf(intact, intact.length + 1)), Reason.UNREADABLE, "more follows");
        assertRefused(() -> LogExport.verify("other", export(0, 3), verifier()), Reason.BAD_CLAIM, "not of other");
    }

    @Test
    void aRangeDisclosesNeitherItsNeighboursNorTheirNonce() throws IOException {
        Bytes nonce = appendSegment("secret before", "shown", "secret after");

        assertThat(Bytes.wrap(Files.readAllBytes(export(1, 2))).toHex())
                .contains(Bytes.utf8("shown").toHex())
                .doesNotContain(Bytes.utf8("secret").toHex(), nonce.toHex());
    }

    @Test
    void aHeadDetectsARewriteAndATruncationByTheOperator() {
        appendSegment("one", "3 lamps", "three");
        Path headFile = newFile();
        verify(export(0, 3)).head().save(headFile);
        LogHead kept = LogHead.load(headFile);

        try (Ledger rewritten = new SoloLedger().contract(new LogContract()).open()) {
            AppendOnlyLog copy = rewritten.log("audit").as(rewritten.account(MockSigner.numbered(1)));
            List<LogExport> exports = new ArrayList<>();
            for (String text : List.of("one", "300 lamps", "three", "four")) {
                copy.append(text).join();
                Path file = newFile();
                copy.export(file);
                exports.add(
                        LogExport.verify("audit", file, rewritten.lightClient().with(new MockVerifier())));
            }

            assertRefused(() -> exports.get(1).requireExtends(kept), Reason.CONTRADICTION, "truncated");
            assertRefused(() -> exports.get(2).requireExtends(kept), Reason.CONTRADICTION, "rewritten");
            assertRefused(() -> exports.get(3).requireExtends(kept), Reason.CONTRADICTION, "rewritten");
        }
        log.append("four").join();
        assertRefused(() -> verify(export(3, 4)).requireExtends(kept), Reason.BAD_CLAIM, "includes all entries");
        verify(export(0, 4)).requireExtends(kept);
    }

    @Test
    void aFileThatIsReplacedAfterItsVerificationYieldsNothing() throws IOException {
        log.append("one").join();
        Path file = export(0, 1);
        LogExport export = verify(file);
        log.append("two").join();
        Files.write(file, Files.readAllBytes(export(0, 1)));

        assertRefused(() -> entriesOf(export), Reason.UNREADABLE, "has changed");
    }

    @Test
    void jsonLinesAreExactAndCsvHasNoFormula() throws Exception {
        List<String> texts = List.of("=1+1", " @sum", "a;-2\n+3\t\"=4", "plain, \"quoted\" é - ok");
        appendSegment(texts.toArray(String[]::new));
        log.append(Bytes.fromHex("0012")).join();
        LogExport export = verify(export(0, 5));
        Path json = newFile();
        Path csv = newFile();

        export.writeJsonLines(json);
        export.writeCsv(csv);

        List<String> lines = Files.readAllLines(json);
        for (int i = 0; i < texts.size(); i++) {
            var content = JsonText.parse(lines.get(i)).members().get("content");
            assertThat(content.members().get("text").text()).isEqualTo(texts.get(i));
        }
        assertThat(lines.get(4)).contains("\"bytes\":\"0012\"", alice.id().toString());
        assertThat(Files.readString(csv))
                .startsWith("\uFEFFindex,time,sender,transaction,text,bytes\r\n0,")
                .containsSubsequence(
                        ",\"'=1+1\",\r\n",
                        ",\"' @sum\",\r\n",
                        ",\"a;'-2\n'+3\t'\"\"=4\",\r\n",
                        ",\"plain, \"\"quoted\"\" é - ok\",\r\n",
                        ",,0x0012\r\n");
        assertThatThrownBy(() -> export.writeCsv(json)).hasMessageContaining("exists already");
    }

    @Test
    void aFailedExportLeavesNoFile() {
        Path file = newFile();
        assertThatThrownBy(() -> log.export(file)).hasMessageContaining("has no entries");
        log.append("one").join();

        assertThatThrownBy(() -> log.export(2, 3, file)).hasMessageContaining("has 1 entries");
        assertThatIllegalArgumentException().isThrownBy(() -> log.export(1, 0, file));
        assertThatThrownBy(() ->
                        log.ownedBy(ledger.account(MockSigner.numbered(2)).id()).export(file))
                .hasMessageContaining("belongs to account");
        assertThatThrownBy(() -> log.export(0, 1, file, (written, total) -> {
                    throw new LedgerException("stopped");
                }))
                .hasMessage("stopped");
        assertThat(directory).isEmptyDirectory();
    }
}
