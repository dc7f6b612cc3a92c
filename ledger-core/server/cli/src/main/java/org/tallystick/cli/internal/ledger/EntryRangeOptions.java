package org.tallystick.cli.internal.ledger;

import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.tallystick.api.AppendOnlyLog;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.contract.store.LogContract;
import org.tallystick.proof.LogExport;
import picocli.CommandLine.Option;

/** The options that select the entries of a log by index or by time. */
public final class EntryRangeOptions {
    @Option(names = "--from", paramLabel = "INDEX", description = "The first entry. Default: 0.")
    private Long from;

    @Option(names = "--to", paramLabel = "INDEX", description = "Stop before this entry. Default: the end of the log.")
    private Long to;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Begin at this time, such as 2026-01-31T09:00:00Z or 2026-01-31T10:00:00+01:00.")
    private String since;

    @Option(names = "--until", paramLabel = "TIME", description = "Stop before this time.")
    private String until;

    /** Returns the index of the first entry. */
    private long from(AppendOnlyLog log) {
        requireConsistent();
        return since == null
                ? Objects.requireNonNullElse(from, 0L)
                : log.indexAt(parse("--since", since)).join();
    }

    /** Returns the index after the last entry, which may be beyond the end of the log. */
    private long to(AppendOnlyLog log) {
        requireConsistent();
        return until == null
                ? Objects.requireNonNullElse(to, Long.MAX_VALUE)
                : log.indexAt(parse("--until", until)).join();
    }

    /** Returns the first page of the range. */
    LogContract.Page read(AppendOnlyLog log, int limit) {
        long end = to(log);
        LogContract.Page page = log.read(from(log), limit).join();
        return new LogContract.Page(
                page.entries().stream().filter(entry -> entry.index() < end).toList(),
                page.next().filter(next -> next < end));
    }

    /** Returns the option that ends the range, after a space; empty if there is none. */
    String endOption() {
        return until != null ? " --until " + until : to != null ? " --to " + to : "";
    }

    /** Exports by time if no index is given, so that the file proves its period. */
    long export(AppendOnlyLog log, Path file, BiConsumer<Long, Long> progress) {
        if (from != null || to != null || (since == null && until == null)) {
            return log.export(from(log), to(log), file, progress);
        }
        return log.export(
                since == null ? Instant.MIN : parse("--since", since),
                until == null ? Instant.MAX : parse("--until", until),
                file,
                progress);
    }

    /** Returns a sentence, after a space, if the ledger has not reached the period's end; otherwise nothing. */
    String describeOpenEnd(Instant latestBlock) {
        return until != null && parse("--until", until).isAfter(latestBlock.plusMillis(1))
                ? " It is complete only up to the latest block, of " + latestBlock
                        + "; export again after a later write."
                : "";
    }

    /** Rejects an export that lacks a part of the range, unless no option is given. */
    public void requireCoveredBy(LogExport export) {
        requireConsistent();
        if (from == null && to == null && since == null && until == null) {
            return;
        }
        // An end that is given as a time needs no index, and a missing one is that of the log.
        long first = since == null ? Objects.requireNonNullElse(from, 0L) : export.from();
        export.requireCovers(
                first, until == null ? Objects.requireNonNullElse(to, Long.MAX_VALUE) : Math.max(first, export.to()));
        if (since != null || until != null) {
            Instant start = since == null
                    ? export.period().map(LogExport.Period::since).orElse(Instant.MAX)
                    : parse("--since", since);
            export.requireCovers(start, until == null ? start : parse("--until", until));
        }
    }

    private void requireConsistent() {
        if ((from != null && since != null) || (to != null && until != null)) {
            throw Exit.USAGE.because("give at most one of --from and --since, and one of --to and --until");
        }
    }

    private static Instant parse(String option, String text) {
        try {
            return OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeParseException e) {
            throw Exit.USAGE.because(option + " needs a time with its zone, such as 2026-01-31T00:00:00Z or"
                    + " 2026-01-31T00:00:00+01:00, not " + text);
        }
    }
}
