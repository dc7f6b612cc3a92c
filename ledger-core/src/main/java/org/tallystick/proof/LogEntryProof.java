package org.tallystick.proof;

import java.util.Optional;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.store.LogEntry;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;

/**
 * A proof of one entry of an append-only log. Its file is an ordinary {@link Proof}, which {@code tallystick check-proof} also
 * verifies. Nothing is trusted before {@link #verify}. Immutable.
 */
public final class LogEntryProof {
    private static final LogContract CONTRACT = new LogContract();

    private final LogContract.Get query;
    private final Proof proof;

    private LogEntryProof(LogContract.Get query, Proof proof) {
        this.query = query;
        this.proof = proof;
    }

    /** Returns the state key of an entry, for a {@code ProofRequest.value} that starts from a checkpoint. */
    public static Bytes stateKey(String log, long index) {
        LogContract.Get checked = new LogContract.Get(log, index);
        return CONTRACT.entries().stateKey(new LogContract.Position(checked.log(), checked.index()));
    }

    /**
     * Wraps a proof, without verifying it.
     *
     * @throws LedgerException if it does not claim that this entry exists
     */
    public static LogEntryProof of(String log, long index, Proof proof) {
        Optional<Bytes> claimed =
                ProvenRows.claimedValue(proof, LogContract.ID, stateKey(log, index), name(log, index));
        if (claimed.isEmpty()) {
            throw new LedgerException("there is no " + name(log, index) + " as of block "
                    + proof.subject().height());
        }
        return new LogEntryProof(new LogContract.Get(log, index), proof);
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
        return ProvenRows.verify(verifier, proof, CONTRACT, query).orElseThrow();
    }

    /** The name of the entry's log. If the proof was received as JSON, its sender has chosen it. */
    public String log() {
        return query.log();
    }

    /** The entry's index. If the proof was received as JSON, its sender has chosen it. */
    public long index() {
        return query.index();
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
        return "proof of " + name(query.log(), query.index());
    }
}
