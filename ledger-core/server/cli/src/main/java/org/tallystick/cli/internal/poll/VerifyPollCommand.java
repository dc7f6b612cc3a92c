package org.tallystick.cli.internal.poll;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.api.GenesisFile;
import org.tallystick.ballot.PollVerifier;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.PollRecords.OverviewOf;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.cli.internal.command.CommandContext;
import org.tallystick.cli.internal.command.EnginePluginOption;
import org.tallystick.cli.internal.proof.CheckProofCommand;
import org.tallystick.contract.ContractRevert;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.SafeText;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.VerificationResult;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Verifies a poll record offline. Needs no node or directory, and defines its own exit codes. */
@Command(
        name = "verify",
        description = {
            "Verify the record of a poll offline.",
            "It checks the trustees' keys, every ballot, the tally and the result of a Belenios archive. With --proof it also"
                    + " checks that this is the record of a ledger, and that no trustee has shifted the counts."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the record is valid, and has a result or is proven to be void",
            "1:the record or the proof is rejected, with the reason",
            "2:invalid command line",
            "3:not checked: a file cannot be read, memory is short, or the record's kind or size is not supported",
            "4:the record is valid as far as it goes, but has no result"
        })
public final class VerifyPollCommand {
    private static final int VALID = 0;
    private static final int REJECTED = 1;
    private static final int CANNOT_RUN = 3;
    private static final int NO_RESULT = 4;

    @Parameters(index = "0", paramLabel = "FILE", description = "The record, as UUID.bel.")
    private Path file;

    @Option(names = "--unfinished", description = "Exit with 0 for a valid record without a result too.")
    private boolean mayBeUnfinished;

    @ArgGroup(exclusive = false)
    private LedgerOptions ledger;

    static final class LedgerOptions {
        @Option(
                names = "--proof",
                required = true,
                paramLabel = "FILE",
                description = "The proof that came with the record.")
        private Path proof;

        @Option(
                names = "--genesis",
                required = true,
                paramLabel = "GENESIS",
                description = "The genesis of the ledger, from a source that you trust.")
        private Path genesis;

        @Option(
                names = "--checkpoint",
                paramLabel = "FILE",
                description = "A later trusted block, so that keys from earlier epochs are no longer trusted.")
        private Path checkpoint;

        @Option(
                names = "--accept-recovery",
                paramLabel = "ID",
                description = "Follow the recovery with this id, as confirmed by the current governors.")
        private List<Hash> recoveries = new ArrayList<>();
    }

    @Mixin
    private EnginePluginOption engineJars;

    /** Prints what the record shows or why it is rejected, and returns the exit code. */
    public int run(CommandContext program) {
        try {
            return ledger == null ? verify(program, Optional.empty()) : verifyWithProof(program);
        } catch (LedgerException e) {
            return fail(program, CANNOT_RUN, "CANNOT_RUN", e.getMessage());
        } catch (IOException e) {
            return fail(program, CANNOT_RUN, "CANNOT_RUN", "A file cannot be read: " + e);
        } catch (OutOfMemoryError
                | IllegalStateException e) { // the CLI's usual exit code for these means "rejected" here
            return fail(program, CANNOT_RUN, "CANNOT_RUN", "NOT CHECKED: the JVM or the CLI failed: " + e);
        }
    }

    /** Checks the proof first: it takes milliseconds, whereas the record may take minutes. */
    private int verifyWithProof(CommandContext program) throws IOException {
        LightClient client = CheckProofCommand.lightClient(
                GenesisFile.load(ledger.genesis),
                engineJars,
                Optional.ofNullable(ledger.checkpoint),
                ledger.recoveries);
        VerificationResult result = client.verify(CheckProofCommand.read(ledger.proof));
        if (result instanceof VerificationResult.Rejected rejected) {
            return reject(program, "PROOF", ledger.proof + " proves nothing: " + rejected.message());
        }
        return verify(program, Optional.of((VerificationResult.Verified) result));
    }

    private int verify(CommandContext program, Optional<VerificationResult.Verified> proof) throws IOException {
        PollVerifier.Verdict verdict = PollVerifier.verify(file);
        if (verdict instanceof PollVerifier.Rejected rejected) {
            String fault = rejected.fault().name();
            return rejected.fault() == PollFault.UNSUPPORTED || rejected.fault() == PollFault.TOO_LARGE
                    ? fail(program, CANNOT_RUN, fault, "NOT CHECKED (" + fault + "): " + rejected.message() + ".")
                    : reject(program, fault, rejected.message());
        }
        PollVerifier.Valid record = (PollVerifier.Valid) verdict;
        Optional<Overview> rows = proof.flatMap(verified -> rowsOf(record.poll(), verified));
        if (proof.isPresent()) {
            Optional<String> difference = rows.isPresent()
                    ? record.differenceFrom(rows.get())
                    : Optional.of("the proof does not have the rows of the poll " + record.poll());
            if (difference.isPresent()) {
                return reject(program, "NOT_THE_LEDGERS", difference.get());
            }
        }
        PollRecordReport report = new PollRecordReport(record, proof, rows);
        program.print(report.text(), report.json());
        return record.result().isPresent() || report.hasEndedUndecrypted() || mayBeUnfinished ? VALID : NO_RESULT;
    }

    private static Optional<Overview> rowsOf(String poll, VerificationResult.Verified proof) {
        try {
            return Optional.of(proof.answer(new Poll(), new OverviewOf(poll)));
        } catch (ContractRevert | LedgerException provesOtherRows) {
            return Optional.empty();
        }
    }

    private static int reject(CommandContext program, String fault, String reason) {
        return fail(program, REJECTED, fault, "REJECTED (" + fault + "): " + reason + ".");
    }

    private static int fail(CommandContext program, int exitCode, String kind, String sentence) {
        program.printFailure(kind, SafeText.line(sentence));
        return exitCode;
    }
}
