package org.tallystick.examples.municipality.demo.story;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import org.tallystick.ballot.PollVerifier;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.ballot.contract.PollRecords.OverviewOf;
import org.tallystick.contract.ContractRevert;
import org.tallystick.model.Bytes;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.VerificationResult;

/** A poll's record and ledger proof, as downloaded and verified by a third party. */
record ExportedPoll(ScenarioPoll poll, Path archive, Path proof) {
    /**
     * The verification result.
     *
     * @param counted the ballots in the record; 0 if it is rejected
     * @param fault why the record is invalid, or differs from the ledger or from the independent tally
     * @param millisPerBallot total verification CPU time divided by the ballots cast
     */
    record Checked(int counted, Optional<String> fault, double millisPerBallot) {}

    /** Writes {@code BASE.bel} and {@code BASE.proof}. */
    static ExportedPoll download(ScenarioPoll poll, URI relay, String base) throws IOException {
        URI folder = relay.resolve("/relay/polls/" + poll.id() + "/");
        return new ExportedPoll(
                poll,
                save(folder.resolve("record.bel"), Path.of(base + ".bel")),
                save(folder.resolve("record.proof"), Path.of(base + ".proof")));
    }

    private static Path save(URI address, Path file) throws IOException {
        try (InputStream body = address.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
            Files.copy(body, file, StandardCopyOption.REPLACE_EXISTING);
        }
        return file;
    }

    /** Runs offline. Measurements cover the whole process, so it should otherwise be idle. */
    Checked check(LightClient ledger) throws IOException {
        OperatingSystemMXBean process = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        long before = process.getProcessCpuTime();
        PollVerifier.Verdict verdict = PollVerifier.verify(archive);
        double millis = Math.round((process.getProcessCpuTime() - before) / 1e4 / poll.cast()) / 100.0;
        if (!(verdict instanceof PollVerifier.Valid valid)) {
            return new Checked(0, Optional.of(((PollVerifier.Rejected) verdict).message()), millis);
        } else if (!valid.result().equals(Optional.of(List.of(poll.expectedTally())))) {
            return new Checked(valid.ballots(), Optional.of("the record's result is " + valid.result()), millis);
        }
        return new Checked(valid.ballots(), differenceFromLedger(valid, ledger), millis);
    }

    private Optional<String> differenceFromLedger(PollVerifier.Valid valid, LightClient ledger) throws IOException {
        VerificationResult result = ledger.verify(Bytes.wrap(Files.readAllBytes(proof)));
        if (!(result instanceof VerificationResult.Verified verified)) {
            return Optional.of(((VerificationResult.Rejected) result).message());
        }
        try {
            return valid.differenceFrom(verified.answer(new Poll(), new OverviewOf(poll.id())));
        } catch (ContractRevert e) {
            return Optional.of("the proof says that there is no such poll");
        }
    }
}
