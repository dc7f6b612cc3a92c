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
import org.tallystick.ballot.internal.record.ArchiveEntry;
import org.tallystick.ballot.internal.record.ArchiveReader;
import org.tallystick.ballot.internal.record.RecordAudit;
import org.tallystick.ballot.internal.record.RecordRejected;
import org.tallystick.contracts.poll.PollFault;
import org.tallystick.contracts.poll.PollRecords.Overview;
import org.tallystick.contracts.poll.Question;
import org.tallystick.contracts.poll.internal.Election;
import org.tallystick.contracts.poll.internal.RecordJson;
import org.tallystick.internal.runtime.SystemRuntime;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Verifies the record of a poll offline: any Belenios archive of protocol version 1 with the group Ed25519 and homomorphic
 * questions, also with {@code Single} trustees, weights and second votes.
 *
 * <p>It checks the chain of events, the key ceremony, every credential and ballot, the encrypted tally, the partial decryptions
 * and the counts. That shows that a record is right in itself, by the rules of Belenios. These let a trustee who also casts the last
 * ballot shift the counts. {@link Valid#differenceFrom} shows that none has, and that the record is a ledger's.
 */
public final class PollVerifier {
    private static final int WAITING_CHECKS_A_THREAD = 4;

    private PollVerifier() {}

    /** The outcome of a verification. */
    public sealed interface Verdict {}

    /**
     * All that the record has is right. Without {@link #result} it is of a running or a void poll, or it was cut short.
     *
     * @param poll the election's uuid
     * @param name the election's name, which may have any characters
     * @param questions as the election has them
     * @param election the hash of the election
     * @param trustees their number
     * @param committees the groups of them, all of which must decrypt; a {@code Single} trustee is one. A ledger's poll has one
     * @param threshold the fewest of them who can decrypt together
     * @param credentials the number of listed credentials. Only people can check that it fits the electorate
     * @param credentialList the hash of their list
     * @param isWeighted whether any of them has another weight than 1
     * @param ballots how many count
     * @param replacedBallots how many more a second vote has replaced
     * @param lastEvent the hash that fixes the whole record
     * @param factors by the number of each trustee that has decrypted: its key, and alpha and factor of each choice
     * @param result for each question the count of each choice, the blank one first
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
         * Compares the record with a ledger's rows, which should come from a verified proof. It trusts no contract: the terms, the
         * turnout, the counts and the winners that the ledger shows must all follow from the record, and the result must prove its factors.
         *
         * @return the first difference as a sentence; empty if this is that poll's whole record as of the proof's block
         */
        public Optional<String> differenceFrom(Overview ledger) {
            return LedgerComparison.difference(this, ledger);
        }
    }

    /**
     * The record has a fault, or cannot be checked here.
     *
     * @param fault the first in the file
     * @param message one line for people, safe to print
     */
    public record Rejected(PollFault fault, String message) implements Verdict {}

    /** Verifies a file with a thread for each processor. */
    public static Verdict verify(Path file) throws IOException {
        return verify(file, Runtime.getRuntime().availableProcessors());
    }

    /**
     * Verifies a file, and blocks until that is done. Memory grows with the number of credentials and ballots, and not with the
     * size of the ballots. The verdict does not depend on the number of threads, which end with the call.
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
            RecordAudit audit = new RecordAudit(workers, WAITING_CHECKS_A_THREAD * threads, archive::readAgain);
            for (Optional<ArchiveEntry> entry = next(archive, audit); entry.isPresent(); entry = next(archive, audit)) {
                audit.accept(entry.get());
            }
            audit.finish();
            return validOf(audit);
        } catch (RecordRejected e) {
            return new Rejected(e.fault(), e.getMessage());
        } finally {
            workers.shutdownNow();
            SystemRuntime.joinAll(started, Duration.ofMinutes(1));
        }
    }

    private static Optional<ArchiveEntry> next(ArchiveReader archive, RecordAudit audit)
            throws IOException, RecordRejected {
        try {
            return archive.next();
        } catch (RecordRejected e) {
            audit.settle(); // a ballot that is still being checked stands earlier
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
