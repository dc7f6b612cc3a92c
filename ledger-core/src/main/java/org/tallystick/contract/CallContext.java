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
import org.tallystick.model.Outcome;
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

    /** Maximum number of contracts in a chain of {@linkplain #call calls}, including the first. */
    int MAX_CALL_DEPTH = Outcome.MAX_PATH - 1;

    /**
     * Returns the sender, authenticated by its signatures or by those of the order being executed. In a call from another
     * contract it is that contract's account, never the user.
     */
    AccountId sender();

    /** Returns this contract's {@linkplain org.tallystick.model.ContractId#account account}. */
    AccountId self();

    /**
     * Calls another contract, with {@link #self} as the sender, and returns its result. The callee is {@code token}, {@code log},
     * {@code kv}, or the active application contract that has a call with this fully qualified class name. It inherits no role or
     * approval, and shares the transaction's limits on resources and events. The call fails if there is not exactly one such
     * contract, or if its call is incompatible with the caller's copy.
     *
     * <p>If the callee reverts or fails, so does the caller, even if it catches the exception. Nothing of the transaction remains.
     *
     * @return null for a call without a result
     * @throws ContractRevert if the callee reverts or is paused, if its call is in progress already, if the chain would exceed
     *     {@link #MAX_CALL_DEPTH}, or if the transaction would exceed {@link org.tallystick.model.Receipt#MAX_CALLS}
     */
    <R> R call(Call<R> call) throws ContractRevert;

    /**
     * Returns the organisation that admitted the sender. Costs up to three reads.
     *
     * @return empty on an open network, which has no organisations, and for keyless senders: the governors' shared account,
     *     the keeper that runs due calls, and a contract that calls another. Present for every other sender.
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

    /** Emits an event record declared by the contract. A call emits at most 64 events. */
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
