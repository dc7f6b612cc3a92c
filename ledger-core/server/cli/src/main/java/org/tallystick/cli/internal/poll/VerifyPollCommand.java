package org.tallystick.cli.internal.poll;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.tallystick.ballot.PollVerifier;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.PollRecords.OverviewOf;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.cli.internal.command.CommandContext;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.proof.CheckProofCommand;
import org.tallystick.cli.internal.proof.TrustOptions;
import org.tallystick.contract.ContractRevert;
import org.tallystick.model.LedgerException;
import org.tallystick.model.SafeText;
import org.tallystick.proof.VerificationResult;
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

    @Option(names = "--proof", paramLabel = "FILE", description = "The proof that came with the record; needs --trust.")
    private Path proofFile;

    @Mixin
    private TrustOptions trust;

    /** Prints what the record shows or why it is rejected, and returns the exit code. */
    public int run(CommandContext program) {
        if (proofFile == null && trust.areGiven()) {
            throw Exit.USAGE.because("give --proof too; without it the record is not compared with a ledger");
        }
        try {
            return proofFile == null ? verify(program, Optional.empty()) : verifyWithProof(program);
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
        VerificationResult result = trust.lightClient().verify(CheckProofCommand.read(proofFile));
        if (result instanceof VerificationResult.Rejected rejected) {
            return reject(program, "PROOF", proofFile + " proves nothing: " + explain(rejected));
        }
        return verify(program, Optional.of((VerificationResult.Verified) result));
    }

    /** The command {@code prove} does not make a record's proof, so its options are no remedy. */
    private String explain(VerificationResult.Rejected rejected) {
        return rejected.reason() == VerificationResult.Reason.ONE_SIGNER
                ? trust.explain(rejected.reason(), rejected.message())
                : rejected.message();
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
        PollRecordReport report = new PollRecordReport(record, proof, proof.map(trust::report), rows);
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
