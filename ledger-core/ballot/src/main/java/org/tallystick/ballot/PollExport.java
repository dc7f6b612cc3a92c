package org.tallystick.ballot;

import java.io.InputStream;
import java.util.Optional;
import org.tallystick.api.Ledger;
import org.tallystick.ballot.internal.record.PollQueries;
import org.tallystick.ballot.internal.record.RecordStream;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.StateMap;
import org.tallystick.contracts.poll.Poll;
import org.tallystick.contracts.poll.PollRecords.Head;
import org.tallystick.contracts.poll.PollRecords.Overview;
import org.tallystick.contracts.poll.PollRecords.OverviewOf;
import org.tallystick.contracts.poll.PollRecords.PollId;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.Claim;
import org.tallystick.proof.Proof;

/**
 * The record of a poll as of one block, as a Belenios archive, with the proof that ties it to the ledger. Every node can export,
 * also one that keeps no old blocks, and all write the same bytes. Immutable.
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
     * The record after the node's last block; empty if the poll's election is not fixed. Waits for the node.
     *
     * @throws LedgerException if the ledger has no such poll, or the node cannot make proofs now
     */
    public static Optional<PollExport> of(Ledger ledger, String poll) {
        OverviewOf query = new OverviewOf(poll);
        Overview before = ledger.state().queryHere(query);
        if (before.election().isEmpty()) {
            return Optional.empty();
        }
        Proof proof = ledger.prove(query).join().resultOrThrow();
        Overview proven = new Overview(headIn(proof, poll), before.terms(), before.election());
        return Optional.of(new PollExport(ledger.state()::queryHere, proven, proof, Long.MAX_VALUE));
    }

    /** A ballot can come in between a query and a proof, so the record must end where the proof says. */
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

    /** Where the poll stands at the end of this record. */
    public Head head() {
        return poll.head();
    }

    /** The ledger's proof of the head, the terms and the election. The head has the hash of the whole record's last event. */
    public Proof proof() {
        return proof;
    }

    /**
     * The beginning of this record, up to a number of ballots; with 0 it is the setup alone. Only a proof that was made at that
     * turnout fits it.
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
     * The archive; other verifiers expect the file name {@code POLL.bel}. The stream reads the node's state as it goes, keeps little
     * in memory, and need not be closed. It fails rather than end early.
     */
    public InputStream open() {
        return new RecordStream(ledger, poll, maxEvents);
    }

    /** About the bytes of memory that each stream of {@link #open} keeps: up to 300 KB, by the poll's questions. */
    public long heapBytes() {
        return RecordStream.heapBytes(poll);
    }
}
