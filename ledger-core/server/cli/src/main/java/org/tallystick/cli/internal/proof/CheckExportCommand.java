package org.tallystick.cli.internal.proof;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.cli.internal.command.CommandContext;
import org.tallystick.cli.internal.command.Local;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.cli.internal.ledger.EntryRangeOptions;
import org.tallystick.codec.JsonText;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.SafeText;
import org.tallystick.proof.InvalidExportException;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.LogExport;
import org.tallystick.proof.LogHead;
import org.tallystick.proof.VerificationResult.Reason;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Verifies an export of a log offline, and writes its entries and its head. */
@Command(
        name = "check-export",
        description = {
            "Check an export of a log offline.",
            "With a range, rejects an export that lacks a part of it. Contacts no node. Writes nothing unless the whole export is proven, and exits with 11 if it is not."
        })
public final class CheckExportCommand implements Local {
    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the log that you expect.")
    private String name;

    @Parameters(index = "1", paramLabel = "FILE", description = "The export.")
    private Path file;

    @Mixin
    private TrustOptions trust;

    @Mixin
    private EntryRangeOptions range;

    @Option(names = "--jsonl", paramLabel = "FILE", description = "Write the entries into a new JSON Lines file.")
    private Path jsonLines;

    @Option(names = "--csv", paramLabel = "FILE", description = "Write the entries into a new file for a spreadsheet.")
    private Path csv;

    @Option(
            names = "--extends",
            paramLabel = "HEAD",
            description = "Reject the export unless it has the entries of this kept head, unchanged.")
    private Path keptHead;

    @Option(
            names = "--save-head",
            paramLabel = "HEAD",
            description = "Write the head to keep: into a new file, or into that of --extends.")
    private Path newHead;

    @Override
    public Reply run(CommandContext program) throws IOException {
        requireNewFiles();
        Optional<LogHead> kept = Optional.ofNullable(keptHead).map(LogHead::load);
        LightClient verifier = trust.lightClient();
        try {
            LogExport export = LogExport.verify(name, file, verifier);
            range.requireCoveredBy(export);
            kept.ifPresent(export::requireExtends);
            Optional.ofNullable(jsonLines).ifPresent(export::writeJsonLines);
            Optional.ofNullable(csv).ifPresent(export::writeCsv);
            Optional.ofNullable(newHead).ifPresent(export.head()::save);
            return report(export, kept);
        } catch (InvalidExportException e) {
            String cause = e.reason() == Reason.ONE_SIGNER
                    ? trust.explain(e.reason(), e.getMessage()).replace("a new proof", "a new export")
                    : e.getMessage();
            throw Exit.REJECTED.because("the export is rejected: " + cause).with("reason", e.reason());
        }
    }

    /** A head that is replaced unchecked could hide a rewrite. */
    private void requireNewFiles() throws IOException {
        if (newHead != null && Files.exists(newHead) && (keptHead == null || !Files.isSameFile(newHead, keptHead))) {
            throw Exit.USAGE.because(newHead + " exists already; to replace it, also give it as --extends");
        }
        List<Path> written =
                Stream.of(jsonLines, csv, newHead).filter(Objects::nonNull).toList();
        for (Path target : written) {
            if (written.indexOf(target) != written.lastIndexOf(target)) {
                throw Exit.USAGE.because(target + " is named twice");
            } else if (!target.equals(newHead) && Files.exists(target)) {
                throw new FileAlreadyExistsException(target.toString());
            }
        }
    }

    private Reply report(LogExport export, Optional<LogHead> kept) {
        BlockHeader block = export.verified().proof().attested();
        Instant time = Instant.ofEpochMilli(block.timestamp());
        TrustReport signers = trust.report(export.verified());
        List<String> lines = new ArrayList<>();
        lines.add("The export has " + export + " in the ledger "
                + SafeText.quote(trust.trust().genesis().network()) + ", with none missing.");
        lines.add("The size of the log was " + export.logSize() + " in block " + block.height() + ", at " + time + ".");
        export.period()
                .ifPresent(period -> lines.add(
                        "The log has no other entries " + (export.from() == 0 ? "" : "from " + period.since() + " and ")
                                + "before " + period.until() + "."));
        lines.addAll(signers.lines());
        lines.add(kept.map(head -> "The " + (head.to() - head.from()) + " entries of your head are unchanged.")
                .orElse("No kept head was compared, so this does not show that earlier exports had the same entries."));
        Stream.of(jsonLines, csv, newHead)
                .filter(Objects::nonNull)
                .forEach(target -> lines.add("Wrote " + target + "."));
        Map<String, Object> json = JsonText.object(
                "log", export.log(),
                "from", Long.toString(export.from()),
                "to", Long.toString(export.to()),
                "logSize", Long.toString(export.logSize()),
                "height", Long.toString(block.height()),
                "time", time,
                "since", export.period().map(LogExport.Period::since).orElse(null),
                "until", export.period().map(LogExport.Period::until).orElse(null),
                "extendsHead", kept.isPresent());
        json.putAll(signers.json());
        return new Reply(Exit.OK, String.join("\n", lines) + "\nProven.", json);
    }
}
