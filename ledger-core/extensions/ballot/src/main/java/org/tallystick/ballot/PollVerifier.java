package org.tallystick.ballot;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.contract.internal.RecordJson;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.ballot.contract.model.Question;
import org.tallystick.ballot.internal.record.ArchiveEntry;
import org.tallystick.ballot.internal.record.ArchiveReader;
import org.tallystick.ballot.internal.record.RecordAudit;
import org.tallystick.ballot.internal.record.RecordRejected;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.support.Threads;

/**
 * Verifies a poll's election record offline. Supports any Belenios archive of protocol version 1 with the group Ed25519 and
 * homomorphic questions, including {@code Single} trustees, weights and revotes.
 *
 * <p>It checks the event chain, the key ceremony, every credential and ballot, the encrypted tally, the partial decryptions and
 * the counts. This shows that the record is internally consistent under the Belenios rules, which still let a trustee who casts
 * the last ballot shift the counts. {@link Valid#differenceFrom} rules that out, and binds the record to a ledger.
 */
public final class PollVerifier {
    private static final int PENDING_CHECKS_PER_THREAD = 4;

    private PollVerifier() {}

    /** The outcome of a verification. */
    public sealed interface Verdict {}

    /**
     * The record is valid. Without a {@link #result}, the poll is running or void, or the record was truncated.
     *
     * @param poll the election's uuid
     * @param name the election's name, which may contain any characters
     * @param questions the election's questions
     * @param election the hash of the election
     * @param trustees the number of trustees
     * @param committees the number of trustee groups, all of which must decrypt; a {@code Single} trustee is a group. A
     *     ledger's poll has one
     * @param threshold the minimum number of trustees needed to decrypt
     * @param credentials the number of listed credentials; must be checked manually against the electorate
     * @param credentialList the hash of the credential list
     * @param isWeighted whether any credential has a weight other than 1
     * @param ballots the number of counted ballots
     * @param replacedBallots the number of further ballots that revotes replaced
     * @param lastEvent the hash that commits to the entire record
     * @param factors by number of each trustee that has decrypted: its key, and alpha and factor of each choice
     * @param result per question, the count of each choice, the blank one first
     */
    public record Valid(
            String poll,
            String name,
            List<Question> questions,
            Hash election,
            int trustees,
            int committees,
            int threshold,
            int credentials,
            Hash credentialList,
            boolean isWeighted,
            int ballots,
            int replacedBallots,
            Hash lastEvent,
            Map<Integer, Bytes> factors,
            Optional<List<List<Long>>> result)
            implements Verdict {
        /**
         * Compares the record with a ledger's rows, which should come from a verified proof. The contract is not trusted: the
         * on-chain terms, turnout, counts and winners must all follow from the record, and the result must prove its decryption
         * factors.
         *
         * @return a description of the first difference, or empty if this is the poll's complete record as of the proof's block
         */
        public Optional<String> differenceFrom(Overview ledger) {
            return LedgerComparison.difference(this, ledger);
        }
    }

    /**
     * The record is invalid or unsupported.
     *
     * @param fault the first error in the file
     * @param message one human-readable line, safe to print
     */
    public record Rejected(PollFault fault, String message) implements Verdict {}

    /** Verifies a file using one thread per CPU. */
    public static Verdict verify(Path file) throws IOException {
        return verify(file, Runtime.getRuntime().availableProcessors());
    }

    /**
     * Verifies a file, blocking until done. Memory use grows with the number of credentials and ballots, but not with ballot
     * size. The verdict is independent of the thread count, and the threads terminate before the call returns.
     *
     * @param threads at least 1
     * @throws IOException if the file cannot be read, or the calling thread is interrupted
     */
    public static Verdict verify(Path file, int threads) throws IOException {
        List<Thread> started = new CopyOnWriteArrayList<>();
        ExecutorService workers = Executors.newFixedThreadPool(threads, work -> {
            Thread thread = new Thread(work, "tallystick-poll-verifier");
            thread.setDaemon(true);
            started.add(thread);
            return thread;
        });
        try (ArchiveReader archive = new ArchiveReader(file)) {
            RecordAudit audit = new RecordAudit(workers, PENDING_CHECKS_PER_THREAD * threads, archive::readAgain);
            for (Optional<ArchiveEntry> entry = next(archive, audit); entry.isPresent(); entry = next(archive, audit)) {
                audit.accept(entry.get());
            }
            audit.finish();
            return validOf(audit);
        } catch (RecordRejected e) {
            return new Rejected(e.fault(), e.getMessage());
        } finally {
            workers.shutdownNow();
            Threads.joinAll(started, Duration.ofMinutes(1));
        }
    }

    private static Optional<ArchiveEntry> next(ArchiveReader archive, RecordAudit audit)
            throws IOException, RecordRejected {
        try {
            return archive.next();
        } catch (RecordRejected e) {
            audit.awaitChecks(); // an error in a pending ballot check comes first
            throw e;
        }
    }

    private static Valid validOf(RecordAudit audit) {
        Election election = audit.election();
        return new Valid(
                election.uuid(),
                audit.name(),
                List.copyOf(election.questions()),
                election.hash(),
                audit.trustees(),
                audit.committees(),
                audit.threshold(),
                audit.credentials(),
                audit.credentialsHash(),
                audit.isWeighted(),
                audit.ballots(),
                audit.replacedBallots(),
                audit.chain().last(),
                audit.claims(),
                audit.counts().map(counts -> RecordJson.split(election.questions(), counts)));
    }
}
