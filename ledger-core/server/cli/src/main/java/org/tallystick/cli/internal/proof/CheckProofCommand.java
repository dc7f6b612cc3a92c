package org.tallystick.cli.internal.proof;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.anchor.AnchorEvidence;
import org.tallystick.anchor.AnchorVerdict;
import org.tallystick.anchor.AnchorVerifier;
import org.tallystick.anchor.AnchorVerifier.Continuity;
import org.tallystick.anchor.AnchoredProof;
import org.tallystick.anchor.HistoryHead;
import org.tallystick.anchor.notary.NotaryProof;
import org.tallystick.anchor.notary.NotaryVerdict;
import org.tallystick.api.TrustFile;
import org.tallystick.cli.internal.command.CommandContext;
import org.tallystick.cli.internal.console.AtomicFileWriter;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.files.InputFiles;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;
import org.tallystick.model.SafeText;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Verifies a proof file offline. Needs no node or directory, and has its own exit codes. */
@Command(
        name = CheckProofCommand.NAME,
        description = {
            "Check a proof file offline.",
            "Contacts no node, and trusts only the trust file. Reports what is proven, who attested it, and when."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:all claims in the file are proven, and none shows a failure",
            "1:the file is rejected, with the reason, or a document is not in it",
            "2:invalid command line",
            "3:a file cannot be read, or the ledger's engine is not known here",
            "4:the proof is valid, but does not show that its call succeeded or its erasure is complete, or no document was named",
            "5:the proof is valid, but none of the witnesses that you named confirms it",
            "6:the proof is valid, but does not show that the ledger extends the older anchor"
        })
public final class CheckProofCommand {
    static final String NAME = "check-proof";

    private static final int REFUSED = 1;
    private static final String BAD_ANCHOR = "BAD_ANCHOR";
    private static final int CANNOT_RUN = 3;
    private static final int MAX_FILE_BYTES = 64 << 20;

    @Parameters(index = "0", paramLabel = "FILE", description = "The proof.")
    private Path file;

    @Option(
            names = "--files",
            arity = "1..*",
            paramLabel = "FILE",
            description = "Files to compare with a notary's proof.")
    private List<Path> documents = new ArrayList<>();

    @Mixin
    private TrustOptions trust;

    @Option(
            names = "--save-trust",
            paramLabel = "FILE",
            description = "Where to save the renewed trust file, if the proof is valid. Implies --require-continuity.")
    private Path nextTrustFile;

    @Option(
            names = "--save-checkpoint",
            paramLabel = "FILE",
            description = "Where to save the next checkpoint, if the proof is valid.")
    private Path nextCheckpointFile;

    @Option(
            names = "--require-continuity",
            description = "Reject a proof that is not linked to the checkpoint's block; see prove --link.")
    private boolean requiresContinuity;

    @Option(
            names = "--extends",
            paramLabel = "FILE",
            description = "An older anchor, to compare with a proof of the ledger's history.")
    private Path olderAnchorFile;

    @Mixin
    private WitnessOptions witnesses;

    /**
     * Help exits with 0, like a valid proof. The sender chooses the proof's file name, so a name such as {@code -h.proof} must
     * not be parsed as a help option.
     */
    public static void requireHelpAlone(String command, List<String> words) {
        List<String> arguments = words.subList(words.indexOf(command) + 1, words.size());
        if (!arguments.equals(List.of("--help")) && !arguments.equals(List.of("-h"))) {
            throw Exit.USAGE.because(
                    "nothing was done; give --help alone, and ./ before a file name that begins with -");
        }
    }

    /** Prints what the file proves or why it proves nothing, and returns the exit code. */
    public int run(CommandContext program) {
        try {
            return check(program);
        } catch (LedgerException e) {
            return cannotRun(program, e.getMessage());
        } catch (IOException e) {
            return cannotRun(
                    program, "A file cannot be read or written: " + Exit.of(e).getMessage());
        }
    }

    private static int cannotRun(CommandContext program, String reason) {
        program.printFailure("CANNOT_RUN", SafeText.line(reason));
        return CANNOT_RUN;
    }

    private int check(CommandContext program) throws IOException {
        LightClient client = trust.lightClient();
        if (requiresContinuity || nextTrustFile != null) {
            client = client.requiringContinuity();
        }
        if (olderAnchorFile != null) { // the root is compared with the anchor's
            client = client.acceptingUnlinkedHistory();
        }
        Bytes content = read(file);
        try {
            return NotaryProof.isNotaryProof(content) || !documents.isEmpty()
                    ? checkNotarized(program, client, content)
                    : checkLedgerProof(program, client, content);
        } catch (ProofRejectedException rejection) {
            return reject(program, rejection.reason, rejection.getMessage());
        }
    }

    private int checkLedgerProof(CommandContext program, LightClient client, Bytes content)
            throws IOException, ProofRejectedException {
        AnchoredProof parts;
        try {
            parts = AnchoredProof.read(content);
        } catch (MalformedException e) {
            throw new ProofRejectedException(BAD_ANCHOR, e.getMessage());
        }
        VerificationResult result = client.verify(parts.proof());
        if (result instanceof VerificationResult.Rejected rejected) {
            throw new ProofRejectedException(
                    rejected.reason().name(), trust.explain(rejected.reason(), rejected.message()));
        }
        VerificationResult.Verified verified = (VerificationResult.Verified) result;
        Optional<AnchorVerdict> anchor = verifyAnchor(verified, parts.evidence());

        ProofSchemas schemas = new ProofSchemas(trust.trust().genesis());
        Optional<String> warning = addSidecarSchemas(client, verified.proof(), schemas);
        List<String> report = new ArrayList<>(new ProofReport(trust, verified, schemas).lines());
        warning.ifPresent(report::add);
        return conclude(program, verified, ProofVerdict.of(verified), anchor, report);
    }

    /** If documents are given, the file must be a notary proof, so that an unrelated valid proof cannot appear to cover them. */
    private int checkNotarized(CommandContext program, LightClient client, Bytes content)
            throws IOException, ProofRejectedException {
        NotaryVerdict verdict = NotaryProof.verify(content, client);
        if (verdict instanceof NotaryVerdict.Unproven unproven) {
            throw new ProofRejectedException(unproven.reason().name(), explain(unproven));
        }
        NotaryVerdict.Proven proven = (NotaryVerdict.Proven) verdict;
        Optional<AnchorVerdict> anchor = verifyAnchor(proven.ledger(), proven.anchor());

        NotaryReport notary = new NotaryReport(proven, NotaryCommands.hash(documents));
        ProofReport ofLedger = new ProofReport(
                trust, proven.ledger(), new ProofSchemas(trust.trust().genesis()));
        List<String> report = new ArrayList<>(ofLedger.linesAbout(notary.lines()));
        boolean isWitnessed = anchor.orElse(null) instanceof AnchorVerdict.Witnessed;
        return conclude(program, proven.ledger(), notary.verdict(isWitnessed), anchor, report);
    }

    /** The command {@code prove} cannot make a notary's proof, so its options are no remedy. */
    private String explain(NotaryVerdict.Unproven unproven) {
        String renewal = "; its owner gets a newer one with anchor derive-proof --prove-again";
        return switch (unproven.reason()) {
            case NOT_FROM_HERE -> unproven.message() + renewal;
            case ONE_SIGNER ->
                trust.explain(unproven.reason(), unproven.message())
                        + (trust.trust().hasCheckpoint() ? renewal : "");
            default -> unproven.message();
        };
    }

    private Optional<AnchorVerdict> verifyAnchor(
            VerificationResult.Verified verified, Optional<AnchorEvidence> evidence)
            throws IOException, ProofRejectedException {
        Optional<AnchorVerdict> anchor = witnesses.verify(verified, evidence);
        if (anchor.orElse(null) instanceof AnchorVerdict.Rejected rejected) {
            throw new ProofRejectedException(BAD_ANCHOR, rejected.message());
        }
        return anchor;
    }

    /** Aborts verification of an invalid proof. */
    private static final class ProofRejectedException extends Exception {
        private static final long serialVersionUID = 1L;

        private final String reason;

        ProofRejectedException(String reason, String message) {
            super(message);
            this.reason = reason;
        }
    }

    /** Prints the report for a valid proof, the anchor findings and the verdict. */
    private int conclude(
            CommandContext program,
            VerificationResult.Verified verified,
            ProofVerdict ofFacts,
            Optional<AnchorVerdict> anchor,
            List<String> report)
            throws IOException {
        anchor.ifPresent(present -> report.addAll(present.lines()));
        Optional<Instant> existedBy = anchor.filter(AnchorVerdict.Witnessed.class::isInstance)
                .map(witnessed -> ((AnchorVerdict.Witnessed) witnessed).existedBy());
        ProofVerdict verdict =
                ofFacts.provided(existedBy.isPresent() || !witnesses.areGiven(), ProofVerdict.NOT_WITNESSED);
        boolean isOfSameHistory = true;
        if (olderAnchorFile != null) {
            HistoryHead older = AnchorCommands.historyIn(olderAnchorFile);
            Continuity continuity = AnchorVerifier.compare(older, verified.proof());
            report.add(AnchorCommands.describeContinuity(continuity, older, verified.proof()));
            isOfSameHistory = continuity == Continuity.EXTENDED;
        }
        if (isOfSameHistory) {
            save(verified, report);
        }
        verdict = verdict.provided(isOfSameHistory, ProofVerdict.NOT_EXTENDED);

        List<String> lines = report.stream().map(SafeText::line).toList();
        Map<String, Object> json = new LinkedHashMap<>(JsonText.object("verdict", verdict, "report", lines));
        json.putAll(trust.report(verified).json());
        existedBy.ifPresent(time -> json.put("existedBy", time.toString()));
        program.print(String.join("\n", lines) + "\n" + verdict.line, json);
        return verdict.exitCode;
    }

    private void save(VerificationResult.Verified verified, List<String> report) throws IOException {
        Checkpoint next = verified.checkpoint();
        if (nextTrustFile != null) {
            new TrustFile(trust.trust().genesis(), next).save(nextTrustFile);
            report.add(nextTrustFile + " has the checkpoint at block " + next.height() + ".");
        }
        if (nextCheckpointFile != null) {
            AtomicFileWriter.write(nextCheckpointFile, next.toBytes().toArray());
            Checkpoint before = trust.trust().checkpoint();
            if (before.height() > 0 && !next.equals(before) && !verified.isLinkedTo(before)) {
                report.add(nextCheckpointFile + " has block " + next.height() + ", which may be on another branch than"
                        + " your checkpoint; --require-continuity prevents that.");
            }
        }
    }

    private int reject(CommandContext program, String reason, String message) {
        program.printFailure(
                "REFUSED", SafeText.line("Rejected. " + file + " proves nothing (" + reason + "): " + message + "."));
        return REFUSED;
    }

    /** Adds the schemas from the sidecar file that {@code prove} writes; returns a warning if they are missing or not proven. */
    private Optional<String> addSidecarSchemas(LightClient client, Proof proof, ProofSchemas schemas)
            throws IOException {
        Path beside = ProofSchemas.sidecarFile(file);
        if (!Files.isRegularFile(beside)) {
            return ProofSchemas.contractsIn(proof).stream()
                            .allMatch(
                                    contract -> schemas.decoder(contract.name()).isPresent())
                    ? Optional.empty()
                    : Optional.of("Some values are shown as bytes. If the proof came with " + beside
                            + ", put that file beside it.");
        }
        if (client.verify(read(beside)) instanceof VerificationResult.Verified verified) {
            schemas.addProven(verified.proof());
            return Optional.empty();
        }
        return Optional.of(beside + " proves nothing, so records of later versions are shown as bytes.");
    }

    public static Bytes read(Path file) throws IOException {
        try (InputStream in = InputFiles.openFileOrPipe(file)) {
            return Bytes.wrap(in.readNBytes(MAX_FILE_BYTES + 1));
        }
    }
}
