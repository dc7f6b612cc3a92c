package org.tallystick.proof;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.store.LogContract.Segment;
import org.tallystick.contract.store.LogEntry;
import org.tallystick.internal.common.codec.NewFile;
import org.tallystick.internal.common.contract.entries.EntryText;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.VerificationResult.Reason;
import org.tallystick.proof.VerificationResult.Verified;

/**
 * A verified export of a log: all entries of a range, with their senders and times. {@link #verify} needs no node.
 *
 * <p>The entries stay in the file, so memory does not limit their number. Each method that yields them reads the file again, and
 * fails if it has changed. Such methods block, and throw {@link LedgerException} if a file cannot be read or written. Immutable.
 */
public final class LogExport {
    private final Path file;
    private final ExportedRange range;
    private final List<Hash> stateRoots;
    private final LogHead head;
    private final Verified verified;
    private final long logSize;
    private final Optional<Period> period;

    /**
     * A time span in which a log has no entries but those of an export.
     *
     * @param since inclusive
     * @param until exclusive
     */
    public record Period(Instant since, Instant until) {}

    /** What a verifier gathers from the pages, which it trusts only once it has verified the proof at their end. */
    private static final class Pages {
        private final ExportedRange range;
        private final LogHead.Digest digest;
        private final List<Hash> stateRoots = new ArrayList<>();
        private Optional<BlockHeader> lastBlock = Optional.empty();
        private Optional<Instant> before = Optional.empty(); // no entry before the range is later
        private Optional<Instant> after = Optional.empty(); // no entry after the range is earlier
        private boolean isPastRange;

        Pages(ExportedRange range) {
            this.range = range;
            this.digest = new LogHead.Digest(range.from(), range.to());
        }

        void add(ExportPage page) {
            digest.add(page);
            stateRoots.add(page.header().stateRoot());
            lastBlock = Optional.of(page.header());
            for (ExportPage.Run run : page.runs()) {
                Segment segment = run.segment();
                if (before.isEmpty() || segment.index() < range.from()) {
                    before = Optional.of(segment.time());
                }
                if (!isPastRange) {
                    after = Optional.of(segment.time());
                    isPastRange = segment.index() + segment.count() > range.to();
                }
            }
        }

        Optional<Period> period(long logSize, BlockHeader attested) {
            Instant now = Instant.ofEpochMilli(attested.timestamp()).plusMillis(1);
            Instant since = range.from() == 0
                    ? Instant.EPOCH
                    : before.map(time -> time.plusMillis(1)).orElse(now);
            Instant until = range.to() == logSize ? now : after.orElse(Instant.EPOCH);
            return since.isBefore(until) ? Optional.of(new Period(since, until)) : Optional.empty();
        }
    }

    private LogExport(Path file, Pages pages, Verified verified, long logSize) {
        this.file = file;
        this.range = pages.range;
        this.stateRoots = List.copyOf(pages.stateRoots);
        this.verified = verified;
        this.logSize = logSize;
        BlockHeader attested = verified.proof().attested();
        this.head = new LogHead(attested.chainId(), range.log(), range.from(), range.to(), pages.digest.finish());
        this.period = pages.period(logSize, attested);
    }

    /**
     * Verifies a whole export file offline. Then call {@code requireCovers} with the range that you have asked for.
     *
     * @param log the name of the log that you expect
     * @param verifier such as that of a trust file
     * @throws InvalidExportException if the file is damaged, has another log, or is not proven
     */
    public static LogExport verify(String log, Path file, LightClient verifier) {
        return read(file, reader -> {
            Pages pages = new Pages(reader.range());
            require(
                    pages.range.log().equals(log),
                    Reason.BAD_CLAIM,
                    file + " is an export of the log " + pages.range.log() + ", not of " + log);
            for (Optional<ExportPage> page = reader.next(); page.isPresent(); page = reader.next()) {
                pages.add(page.get());
            }
            VerificationResult result = verifier.verify(reader.proof());
            if (result instanceof VerificationResult.Rejected rejected) {
                throw new InvalidExportException(
                        rejected.reason(), file + " is not proven (" + rejected.reason() + "): " + rejected.message());
            }
            Verified verified = (Verified) result;
            return new LogExport(file, pages, verified, provenSize(pages, verified));
        });
    }

    private static long provenSize(Pages pages, Verified verified) throws MalformedException {
        Proof proof = verified.proof();
        boolean isOfPages = pages.lastBlock
                .map(block -> proof.blockAt(block.height()).equals(Optional.of(HeaderCodec.hash(block))))
                .orElse(true);
        if (!isOfPages || proof.ancestor().isPresent()) {
            throw new MalformedException("the proof at its end is not of a descendant of its last page's block");
        }
        long size;
        try {
            size = verified.answer(new LogContract(), new LogContract.SizeOf(pages.range.log()));
        } catch (ContractRevert | LedgerException e) {
            throw new MalformedException("the proof at its end is not of the log's size", e);
        }
        if (size < pages.range.to()) {
            throw new MalformedException("the log has only " + size + " entries");
        }
        return size;
    }

    private interface Reading<T> {
        T from(ExportReader reader) throws IOException, MalformedException;
    }

    private static <T> T read(Path file, Reading<T> reading) {
        if (!Files.isRegularFile(file)) {
            throw new LedgerException("there is no export " + file + "; it must be a regular file");
        }
        try (ExportReader reader = new ExportReader(file)) {
            return reading.from(reader);
        } catch (IOException e) {
            throw new LedgerException("the export " + file + " cannot be read: " + e, e);
        } catch (MalformedException e) {
            throw new InvalidExportException(Reason.UNREADABLE, file + " is not an intact export: " + e.getMessage());
        }
    }

    private static void require(boolean condition, Reason reason, String otherwise) {
        if (!condition) {
            throw new InvalidExportException(reason, otherwise);
        }
    }

    /** The name of the log. */
    public String log() {
        return range.log();
    }

    /** The index of the first entry. */
    public long from() {
        return range.from();
    }

    /** The index after the last entry. */
    public long to() {
        return range.to();
    }

    /** The number of entries that the whole log had when the export ended. */
    public long logSize() {
        return logSize;
    }

    /** The time span of which the export is proven to have all entries, if any. It ends with the latest block at most. */
    public Optional<Period> period() {
        return period;
    }

    /** The verdict on the block at which the export ended: its time, its signers, and any recoveries. */
    public Verified verified() {
        return verified;
    }

    /** The commitment to the export's entries. Keep it, to compare later exports with. */
    public LogHead head() {
        return head;
    }

    /**
     * Checks that this export has all entries of a range.
     *
     * @param to the index after the last entry; {@link Long#MAX_VALUE} for the end of the log
     * @throws InvalidExportException if it does not
     */
    public void requireCovers(long from, long to) {
        long end = to == Long.MAX_VALUE ? Math.max(from, logSize) : to;
        require(
                from() <= from && end <= to(),
                Reason.BAD_CLAIM,
                "the export has " + this + ", not " + ExportedRange.describe(from, end));
    }

    /**
     * Checks that this export is proven to have all entries of a period.
     *
     * @param until exclusive
     * @throws InvalidExportException if it is not, as when the ledger had no block at the period's end yet
     */
    public void requireCovers(Instant since, Instant until) {
        require(
                period.filter(proven ->
                                (from() == 0 || !since.isBefore(proven.since())) && !until.isAfter(proven.until()))
                        .isPresent(),
                Reason.BAD_CLAIM,
                period.map(proven -> "the export is complete only from " + proven.since() + " until " + proven.until())
                                .orElse("the export covers no period")
                        + "; ask for an export by time, made after the first block at or after " + until);
    }

    /**
     * Checks that this export has the entries of a kept head unchanged, with the same senders and times. It compares content, so it
     * also detects a rewrite by all validators together.
     *
     * @throws InvalidExportException if the entries differ, or this export does not have all of them
     */
    public void requireExtends(LogHead kept) {
        String entries = ExportedRange.describe(kept.from(), kept.to());
        require(
                kept.chainId().equals(head.chainId()),
                Reason.OTHER_LEDGER,
                "the head belongs to the ledger " + kept.chainId() + ", not " + head.chainId());
        require(
                kept.log().equals(log()),
                Reason.BAD_CLAIM,
                "the head belongs to the log " + kept.log() + ", not " + log());
        require(
                kept.to() <= logSize,
                Reason.CONTRADICTION,
                "the head has " + entries + ", but the export shows a log of " + logSize
                        + "; it is older than the head, or the log was truncated");
        require(
                from() <= kept.from() && kept.to() <= to(),
                Reason.BAD_CLAIM,
                "the head has " + entries + ", and the export " + ExportedRange.describe(from(), to())
                        + "; ask for an export that includes all entries of the head");
        if (!kept.equals(head)) {
            LogHead.Digest digest = new LogHead.Digest(kept.from(), kept.to());
            readPages(kept.to(), digest::add);
            require(
                    digest.finish().equals(kept.digest()),
                    Reason.CONTRADICTION,
                    "the log was rewritten: the export differs from the head in " + entries
                            + "; keep this export, the head and any earlier export as evidence");
        }
    }

    /** Passes each entry to an action, in order and on this thread. */
    public void forEach(Consumer<LogEntry> action) {
        readPages(to(), page -> {
            for (ExportPage.Run run : page.runs()) {
                Segment segment = run.segment();
                long index = run.first();
                for (ExportPage.Item item : run.items()) {
                    action.accept(new LogEntry(
                            log(), index++, item.toContent(), segment.sender(), segment.time(), segment.transaction()));
                }
            }
        });
    }

    private interface PageAction {
        void accept(ExportPage page) throws MalformedException;
    }

    private void readPages(long end, PageAction action) {
        read(file, reader -> {
            boolean isSame = reader.range().equals(range);
            for (int i = 0; isSame && reader.nextIndex() < end; i++) {
                ExportPage page = reader.next().orElseThrow();
                isSame = i < stateRoots.size() && page.header().stateRoot().equals(stateRoots.get(i));
                if (isSame) {
                    action.accept(page);
                }
            }
            require(isSame, Reason.UNREADABLE, file + " has changed since it was verified");
            return this;
        });
    }

    /**
     * Writes the entries to a new file, as one JSON object per line with the exact content.
     *
     * @throws LedgerException if the file exists, or cannot be written
     */
    public void writeJsonLines(Path target) {
        write(target, "", entry -> JsonText.compact(EntryText.json(entry)) + "\n");
    }

    /**
     * Writes the entries to a new CSV file for a spreadsheet. Text that could run as a formula there gets an apostrophe in front.
     *
     * @throws LedgerException if the file exists, or cannot be written
     */
    public void writeCsv(Path target) {
        write(target, EntryText.CSV_HEADER, EntryText::csv);
    }

    private void write(Path target, String header, Function<LogEntry, String> lineOf) {
        NewFile.write(target, out -> {
            Writer text = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
            text.write(header);
            forEach(entry -> {
                try {
                    text.write(lineOf.apply(entry));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            text.flush();
        });
    }

    @Override
    public String toString() {
        return ExportedRange.describe(from(), to()) + " of the log " + log();
    }
}
