package org.tallystick.proof;

import java.util.Optional;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.store.KeyValue;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;
import org.tallystick.model.SafeText;

/**
 * A proof of the value of a key in a key-value store, or of its absence, as of one block. A later block may have changed it, so
 * check the time of {@link Proof#subject()}. Its file is an ordinary {@link Proof}, which {@code tallystick check-proof} also
 * verifies. Nothing is trusted before {@link #verify}. Immutable.
 */
public final class KeyValueProof {
    private static final KeyValueContract CONTRACT = new KeyValueContract();

    private final KeyValueContract.Get query;
    private final Proof proof;

    private KeyValueProof(KeyValueContract.Get query, Proof proof) {
        this.query = query;
        this.proof = proof;
    }

    /** Returns the state key of a key, for a {@code ProofRequest.value} that starts from a checkpoint. */
    public static Bytes stateKey(String store, String key) {
        KeyValueContract.Get checked = new KeyValueContract.Get(store, key);
        return CONTRACT.entries().stateKey(new KeyValueContract.Key(checked.store(), checked.key()));
    }

    /**
     * Wraps a proof, without verifying it.
     *
     * @throws LedgerException if it is not about this key
     */
    public static KeyValueProof of(String store, String key, Proof proof) {
        ProvenRows.claimFor(proof, KeyValueContract.ID, stateKey(store, key), name(store, key));
        return new KeyValueProof(new KeyValueContract.Get(store, key), proof);
    }

    /**
     * Reads a proof file, without verifying it. The verifier names the key that it expects.
     *
     * @throws MalformedException if the file is not a proof
     * @throws LedgerException if it is not about this key
     */
    public static KeyValueProof read(String store, String key, Bytes file) throws MalformedException {
        return of(store, key, Proof.read(file));
    }

    private static String name(String store, String key) {
        return "key " + SafeText.quote(key) + " in the store " + store;
    }

    /**
     * Verifies the proof offline, and returns the value as the ledger's validators attest it.
     *
     * @param verifier has the trusted genesis or checkpoint
     * @return empty if the key is proven not to exist
     * @throws LedgerException if the proof is invalid; the message gives the reason
     */
    public Optional<KeyValue> verify(LightClient verifier) {
        return ProvenRows.verify(verifier, proof, CONTRACT, query);
    }

    /** The name of the key's store. If the proof was received as JSON, its sender has chosen it. */
    public String store() {
        return query.store();
    }

    /** The key whose value or absence is proven. If the proof was received as JSON, its sender has chosen it. */
    public String key() {
        return query.key();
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
        return "proof of " + name(query.store(), query.key());
    }
}
