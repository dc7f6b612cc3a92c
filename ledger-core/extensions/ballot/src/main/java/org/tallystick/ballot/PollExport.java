package org.tallystick.ballot;

import java.io.InputStream;
import java.util.Optional;
import org.tallystick.api.Ledger;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.PollRecords.OverviewOf;
import org.tallystick.ballot.contract.PollRecords.PollId;
import org.tallystick.ballot.internal.record.PollQueries;
import org.tallystick.ballot.internal.record.RecordStream;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.StateMap;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.Claim;
import org.tallystick.proof.Proof;

/**
 * A poll's election record as of one block, as a Belenios archive, with the proof that binds it to the ledger. Every node,
 * including a pruned one, exports identical bytes. Immutable.
 */
public final class PollExport {
    private final PollQueries ledger;
    private final Overview poll;
    private final Proof proof;
    private final long maxEvents;

    private PollExport(PollQueries ledger, Overview poll, Proof proof, long maxEvents) {
        this.ledger = ledger;
        this.poll = poll;
        this.proof = proof;
        this.maxEvents = maxEvents;
    }

    /**
     * Exports the record as of the node's latest block; empty if the poll's election is not finalized. Blocking.
     *
     * @throws LedgerException if the ledger has no such poll, or the node cannot currently generate proofs
     */
    public static Optional<PollExport> of(Ledger ledger, String poll) {
        OverviewOf query = new OverviewOf(poll);
        Overview before = ledger.state().queryBlocking(query);
        if (before.election().isEmpty()) {
            return Optional.empty();
        }
        Proof proof = ledger.prove(query).join().resultOrThrow();
        Overview proven = new Overview(headIn(proof, poll), before.terms(), before.election());
        return Optional.of(new PollExport(ledger.state()::queryBlocking, proven, proof, Long.MAX_VALUE));
    }

    /** A ballot can arrive between the query and the proof, so the record must end at the proven head. */
    private static Head headIn(Proof proof, String poll) {
        StateMap<PollId, Head> heads = new Poll().heads();
        Bytes key = heads.stateKey(new PollId(poll));
        try {
            for (Claim claim : proof.claims()) {
                if (claim instanceof Claim.Held held && held.key().equals(key)) {
                    return heads.decode(held.value().orElseThrow());
                }
            }
        } catch (MalformedException e) {
            throw new LedgerException("the head of the poll " + poll + " cannot be read: " + e.getMessage(), e);
        }
        throw new LedgerException("the node's proof lacks the head of the poll " + poll);
    }

    /** Returns the poll's state at the end of this record. */
    public Head head() {
        return poll.head();
    }

    /** Returns the ledger proof of the head, terms and election. The head contains the hash of the full record's last event. */
    public Proof proof() {
        return proof;
    }

    /**
     * Returns this record truncated after a number of ballots; 0 leaves only the setup. Only a proof generated at that turnout
     * matches it.
     *
     * @throws IllegalArgumentException if the record has fewer
     */
    public PollExport upTo(int ballots) {
        if (ballots < 0 || ballots > head().turnout()) {
            throw new IllegalArgumentException("the record has " + head().turnout() + " ballots, not " + ballots);
        }
        return new PollExport(ledger, poll, proof, ballots + 1L);
    }

    /**
     * Opens the archive; other verifiers expect the file name {@code POLL.bel}. The stream reads the node's state lazily, uses
     * little memory, and need not be closed. It throws rather than truncate the archive.
     */
    public InputStream open() {
        return new RecordStream(ledger, poll, maxEvents);
    }

    /** Returns the approximate heap usage of each {@link #open} stream, in bytes: up to 300 KB, depending on the questions. */
    public long heapBytes() {
        return RecordStream.heapBytes(poll);
    }
}
