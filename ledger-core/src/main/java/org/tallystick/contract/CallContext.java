package org.tallystick.contract;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.group.Group;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;

/**
 * The inputs of one contract call, and the contract's state. All values are identical on every node. Changes take effect
 * only when the call returns normally.
 */
public interface CallContext extends StateReader {
    /** Maximum size of a state key, in bytes. */
    int MAX_KEY = 256;

    /** Maximum size of a state value, in bytes. */
    int MAX_VALUE = 64 << 10;

    /** Number of recent blocks available to {@link #blockHash}. */
    int MAX_LOOK_BACK = 256;

    /** Returns the sender, authenticated by its signatures or by those of the order being executed. */
    AccountId sender();

    /**
     * Returns the organisation that admitted the sender. Costs up to three reads.
     *
     * @return empty on an open network, which has no organisations, and for the two keyless senders: the governors' shared
     *     account and the keeper that runs due calls. Present for every other sender that an application contract can see.
     */
    default Optional<String> organisation() {
        return membership(sender()).organisation();
    }

    /** Returns the current transaction's id. All calls of a batch or proposal share it, so it does not identify a single call. */
    Hash transactionId();

    /** The height of the block. */
    long height();

    /** Returns the block timestamp, with millisecond precision. This is the only clock that a contract may use. */
    Instant timestamp();

    /** Returns the date of the block timestamp in the ledger's time zone. Costs one read. */
    default LocalDate today() {
        return dateOf(timestamp());
    }

    /**
     * Returns the hash of a recent block, with which a caller can prove that it knows the chain.
     *
     * @param height from {@link #height()} − {@link #MAX_LOOK_BACK} to {@link #height()} − 1; the result is empty for any other
     *     or negative height
     */
    Optional<Hash> blockHash(long height);

    /** Returns the RFC 6962 Merkle root of all {@link #height()} earlier block hashes, as recorded in this block's header. */
    Hash historyRoot();

    /** Verifies a signature over a message. Expensive in resource units. */
    boolean verify(PublicKey key, Bytes message, Bytes signature);

    /** Arithmetic on the curve edwards25519, to verify proofs or add up ciphertexts. Each operation costs resource units. */
    Group group();

    /** Returns the chain id, which uniquely identifies the ledger. */
    Hash chainId();

    /** The attachment commitments of the transaction. */
    List<Hash> attachments();

    /** Writes a key-value pair to the contract's state. Sizes are limited by {@link #MAX_KEY} and {@link #MAX_VALUE}. */
    void put(Bytes key, Bytes value);

    /** Removes a key from the contract's state, if present. */
    void delete(Bytes key);

    /**
     * Reverts the call unless the sender currently has a role in the {@code access} contract.
     *
     * @param scope the required scope, a '/'-separated path such as {@code delft/sport}; empty for global scope
     * @param amount the required amount limit, or zero
     */
    void requireRole(String role, String scope, Amount amount) throws ContractRevert;

    /** Returns the checks for calls that need four-eyes approval or a governance proposal. */
    ApprovalContext approvals();

    /** Returns the bridge, which verifies events of other ledgers. */
    BridgeContext bridge();

    /** Emits an event record declared by the contract. */
    void emit(Event event);

    /**
     * Verifies a signed statement, and consumes its number to prevent replay.
     *
     * @throws ContractRevert with {@link StatementRejected} if it is invalid
     */
    <T extends Statement> T accept(Signed<T> signed) throws ContractRevert;

    /** Emits an event; see {@link org.tallystick.model.ContractEvent} for the bounds. */
    void emit(String name, Bytes data);
}
