package org.tallystick.cli.internal.proof;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.tallystick.anchor.AnchorEvidence;
import org.tallystick.anchor.AnchorEvidence.Lookup;
import org.tallystick.anchor.AnchorVerifier;
import org.tallystick.anchor.AnchorVerifier.Continuity;
import org.tallystick.anchor.AnchoredProof;
import org.tallystick.anchor.HistoryHead;
import org.tallystick.anchor.SignedNote;
import org.tallystick.anchor.notary.NotaryProof;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.cli.internal.command.Remote;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.AtomicFileWriter;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.files.InputFiles;
import org.tallystick.model.Bytes;
import org.tallystick.proof.Proof;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that anchor a saved proof file or check it against the ledger's history. Notary proofs are supported too. */
@Command(
        name = "anchor",
        description = "Notarize files, and use the time-stamps of external witnesses.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            AnchoringCommand.class,
            AnchorCommands.AddAnchor.class,
            AnchorCommands.CheckHistory.class,
            NotaryCommands.Notarize.class,
            NotaryCommands.Derive.class,
            NotaryStepCommand.class
        })
public final class AnchorCommands {
    private static final int MAX_FILE_BYTES = 72 << 20;

    @Command(name = "add", description = "Add an anchor to a proof file, or add the renewals of its existing anchor.")
    static final class AddAnchor implements Remote {
        @Parameters(paramLabel = "FILE", description = "The proof file, of any age.")
        private Path file;

        @Option(
                names = "--above",
                paramLabel = "SIZE",
                description = "Use an anchor that covers more blocks than this, instead of the earliest.")
        private long above;

        @Override
        public Reply run(RunningNode node) throws IOException, MalformedException {
            Bytes kept = read(file);
            AnchoredProof proof = proofIn(kept);
            AnchorEvidence evidence = requireEvidence(proof.findAnchor(node.ledger(), above));
            Bytes anchored = proof.with(evidence).toBytes();
            Bytes whole = NotaryProof.isNotaryProof(kept)
                    ? NotaryProof.read(kept).withLedgerProof(anchored).toBytes()
                    : anchored;
            AtomicFileWriter.write(file, whole.toArray());
            long size = evidence.history().size();
            return Reply.ok(file + " has the anchor of the first " + size + " blocks; receipts: "
                            + evidence.receipts().size() + ", renewals: "
                            + evidence.renewals().size() + ".")
                    .with("file", file)
                    .with("size", size);
        }
    }

    /** Compares an older anchor with the history of the running node. */
    @Command(name = "check-history", description = "Check whether this node's history still extends an older anchor.")
    public static final class CheckHistory implements Remote {
        @Parameters(paramLabel = "FILE", description = "A proof with its anchor, or a signed checkpoint.")
        private Path file;

        @Override
        public Reply run(RunningNode node) throws IOException, MalformedException {
            HistoryHead older = historyIn(file);
            if (!older.chainId().equals(node.ledger().chainId())) {
                throw Exit.OTHER_LEDGER.because(file + " has an anchor of the ledger " + older.chainId());
            }
            ProofResult result =
                    node.ledger().prove(ProofRequest.history(older.size())).join();
            if (result instanceof ProofResult.NotFinalYet) {
                String text = "This node has fewer than the " + older.size()
                        + " blocks of the anchor. It is behind, or the history was truncated.";
                return Reply.of(Exit.ATTENTION, text).with("history", "SHORTER");
            }
            if (!(result instanceof ProofResult.Created made)) {
                throw Exit.REJECTED.because("this node cannot check the history: " + ProveCommand.reason(result));
            }
            Continuity continuity = AnchorVerifier.compare(older, made.proof());
            Exit exit = continuity == Continuity.EXTENDED ? Exit.OK : Exit.ATTENTION;
            return Reply.of(exit, describeContinuity(continuity, older, made.proof()))
                    .with("history", continuity);
        }
    }

    /** Returns a human-readable description of the comparison result. */
    static String describeContinuity(Continuity continuity, HistoryHead older, Proof present) {
        String anchored = "the " + older.size() + " blocks of the older anchor";
        return switch (continuity) {
            case EXTENDED ->
                "As of block " + present.subject().height() + " the ledger still begins with " + anchored + ".";
            case DIFFERS ->
                "The ledger does NOT begin with " + anchored + ". If that anchor is genuine, the history was"
                        + " REWRITTEN. Keep its file; check-proof with --anchor-key shows who signed it.";
            case NOT_SHOWN -> "This proof does not show whether the ledger begins with " + anchored + ".";
        };
    }

    /** Returns the evidence, or fails the command if there is none. */
    static AnchorEvidence requireEvidence(Lookup lookup) {
        if (lookup instanceof Lookup.NotYet early) {
            throw Exit.NOT_READY.because(
                    early.message()
                            + "; try again after the next anchor. At a node that anchors, tallystick anchor status --now makes one");
        } else if (lookup instanceof Lookup.Unavailable unavailable) {
            throw Exit.REJECTED.because(unavailable.message());
        }
        return lookup.orElseThrow();
    }

    /** Reads the history head from a file containing an anchor or a signed checkpoint. */
    static HistoryHead historyIn(Path file) throws IOException {
        Bytes kept = read(file);
        try {
            AnchoredProof proof = proofIn(kept);
            return proof.evidence().isPresent()
                    ? proof.evidence().get().history()
                    : HistoryHead.parse(SignedNote.parse(kept).text());
        } catch (MalformedException e) {
            throw Exit.USAGE.because(file + " has no anchor, and is not a signed checkpoint: " + e.getMessage());
        }
    }

    private static AnchoredProof proofIn(Bytes kept) throws MalformedException {
        return AnchoredProof.read(
                NotaryProof.isNotaryProof(kept) ? NotaryProof.read(kept).ledgerProof() : kept);
    }

    private static Bytes read(Path file) throws IOException {
        try (InputStream in = InputFiles.openFileOrPipe(file)) {
            return Bytes.wrap(in.readNBytes(MAX_FILE_BYTES));
        }
    }
}
