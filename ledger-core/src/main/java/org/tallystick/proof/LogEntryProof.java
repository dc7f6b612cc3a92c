package org.tallystick.proof;

import java.util.List;
import java.util.Optional;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.store.LogContract.EntryPath;
import org.tallystick.contract.store.LogEntry;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;
import org.tallystick.support.Experimental;

/**
 * A proof of one entry of an append-only log. Its file is an ordinary {@link Proof}, which {@code tallystick check-proof} also
 * verifies. It discloses no other entry. Nothing is trusted before {@link #verify}. Immutable.
 */
public final class LogEntryProof {
    private static final LogContract CONTRACT = new LogContract();

    private final Claim.Logged claim;
    private final Proof proof;

    private LogEntryProof(Claim.Logged claim, Proof proof) {
        this.claim = claim;
        this.proof = proof;
    }

    /** Returns the state key of the segment that a path leads to. */
    @Experimental
    public static Bytes stateKey(String log, EntryPath path) {
        return CONTRACT.segments().stateKey(new LogContract.SegmentKey(log, path.segment()));
    }

    /**
     * Combines an entry's path with a proof of the value at its {@link #stateKey}, without verifying either.
     * {@link org.tallystick.api.AppendOnlyLog#prove} does all these steps.
     *
     * @param path the result of {@link LogContract.PathTo}
     * @throws LedgerException if the proof is not about that key
     */
    @Experimental
    public static LogEntryProof assemble(String log, long index, EntryPath path, Proof ofSegment) {
        Claim.Held segment = ProvenRows.claimFor(ofSegment, LogContract.ID, stateKey(log, path), name(log, index));
        Claim.Logged logged = new Claim.Logged(log, index, path, segment);
        List<Claim> claims = ofSegment.claims().stream()
                .map(claim -> claim.equals(segment) ? logged : claim)
                .toList();
        return new LogEntryProof(
                logged,
                new Proof(
                        ofSegment.steps(),
                        ofSegment.attested(),
                        ofSegment.certificate(),
                        ofSegment.ancestor(),
                        claims));
    }

    /**
     * Wraps a proof, without verifying it.
     *
     * @throws LedgerException if it does not claim that this entry exists
     */
    public static LogEntryProof of(String log, long index, Proof proof) {
        for (Claim claim : proof.claims()) {
            if (claim instanceof Claim.Logged logged && logged.log().equals(log) && logged.index() == index) {
                return new LogEntryProof(logged, proof);
            }
        }
        throw new LedgerException("the proof is not about " + name(log, index));
    }

    /** See {@link Claim.Logged#entry}. */
    static Optional<LogEntry> entryIn(Claim.Logged claim) {
        Claim.Held row = claim.segment();
        if (!row.space().equals(LogContract.ID.name())
                || !row.key().equals(stateKey(claim.log(), claim.path()))
                || row.value().isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(CONTRACT.segments().decode(row.value().get()))
                    .filter(segment -> segment.contains(claim.index(), claim.path()))
                    .map(segment -> new LogEntry(
                            claim.log(),
                            claim.index(),
                            claim.path().content(),
                            segment.sender(),
                            segment.time(),
                            segment.transaction()));
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    /**
     * Reads a proof file, without verifying it. The verifier names the entry that it expects.
     *
     * @throws MalformedException if the file is not a proof
     * @throws LedgerException if it does not claim that this entry exists
     */
    public static LogEntryProof read(String log, long index, Bytes file) throws MalformedException {
        return of(log, index, Proof.read(file));
    }

    private static String name(String log, long index) {
        return "entry " + index + " in the log " + log;
    }

    /**
     * Verifies the proof offline, and returns the entry as the ledger's validators attest it.
     *
     * @param verifier has the trusted genesis or checkpoint
     * @throws LedgerException if the proof is invalid; the message gives the reason
     */
    public LogEntry verify(LightClient verifier) {
        ProvenRows.verify(verifier, proof);
        return claim.entry().orElseThrow();
    }

    /** The name of the entry's log. If the proof was received as JSON, its sender has chosen it. */
    public String log() {
        return claim.log();
    }

    /** The entry's index. If the proof was received as JSON, its sender has chosen it. */
    public long index() {
        return claim.index();
    }

    /** The underlying proof. */
    public Proof proof() {
        return proof;
    }

    /** Returns the proof as one self-contained file. */
    public Bytes toBytes() {
        return proof.toBytes();
    }

    @Override
    public String toString() {
        return "proof of " + name(claim.log(), claim.index());
    }
}
