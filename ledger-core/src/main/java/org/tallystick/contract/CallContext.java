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
    /** The most bytes in a state key. */
    int MAX_KEY = 256;

    /** The most bytes in a state value. */
    int MAX_VALUE = 64 << 10;

    /** How many blocks back {@link #blockHash} reaches. */
    int MAX_LOOK_BACK = 256;

    /**
     * The order for which an office makes a call.
     *
     * @param id of the order in the contract {@code approvals}
     * @param preparer the pseudonym of the person who has prepared it
     * @param approver that of the other person, who has approved it
     */
    record ApprovedOrder(Hash id, Hash preparer, Hash approver) {}

    /** The account that sent the call; its signatures have been verified, or those of the order that it carries out. */
    AccountId sender();

    /**
     * The organisation that has admitted the sender. Costs up to three reads.
     *
     * @return empty on an open network, which has no organisations, and for the two senders without keys: the governors'
     *     common account and the keeper of calls that are due. Present for every other sender that an author's contract sees.
     */
    default Optional<String> organisation() {
        return membership(sender()).organisation();
    }

    /** The transaction that is executed. All calls of a batch or of a proposal share it, so it is no id for one call. */
    Hash transactionId();

    /** The height of the block. */
    long height();

    /** The block's time, in whole milliseconds: the only time a contract may use. */
    Instant timestamp();

    /** The date of the block's time in the ledger's time zone. Costs one read. */
    default LocalDate today() {
        return dateOf(timestamp());
    }

    /**
     * The hash of an earlier block, so that a call can show that its maker knows the chain.
     *
     * @param height from {@link #height()} − {@link #MAX_LOOK_BACK} to {@link #height()} − 1; for any other the answer is
     *     empty, as it is below 0
     */
    Optional<Hash> blockHash(long height);

    /** The RFC 6962 root over the hashes of all {@link #height()} earlier blocks, as the header of this block states it. */
    Hash historyRoot();

    /** Whether a signature over a message is valid. Costs many resource units. */
    boolean verify(PublicKey key, Bytes message, Bytes signature);

    /** Arithmetic on the curve edwards25519, to verify proofs or add up ciphertexts. Each operation costs resource units. */
    Group group();

    /** The id of the ledger: the hash that tells it from all others. */
    Hash chainId();

    /** The attachment commitments of the transaction. */
    List<Hash> attachments();

    /** Sets a key of the contract's own state; {@link #MAX_KEY} and {@link #MAX_VALUE} bound them. */
    void put(Bytes key, Bytes value);

    /** Removes a key of the contract's own state, whether or not it is there. */
    void delete(Bytes key);

    /**
     * Reverts the call unless its sender has a role of the contract {@code access} now.
     *
     * @param scope where it is needed: names with '/' between them, such as {@code delft/sport}; empty for everywhere
     * @param amount for which it is needed, or zero
     */
    void requireRole(String role, String scope, Amount amount) throws ContractRevert;

    /**
     * Reverts the call unless two persons have approved it as an order of an office, or the governors have decided on it.
     * This does not say which office it is, so use {@link #requireRole} as well.
     */
    void requireApproval() throws ContractRevert;

    /** The order of which this call is a part; empty unless the sender is an office, so also for the governors. */
    Optional<ApprovedOrder> order();

    /**
     * Notes that this call does something that no older order or proposal may undo. Keeps one row for each kind and subject.
     *
     * @param kind such as {@code "block"}
     * @param subject what it is done to, such as the {@link StateMap#stateKey} of a row
     */
    void noteAct(String kind, Bytes subject);

    /**
     * Reverts with the code {@code overtaken} if this call is part of an order or proposal, and such an act was {@linkplain #noteAct
     * noted} in or after the block in which that was prepared. Its own acts do not count.
     */
    void requireNotOvertaken(String kind, Bytes subject) throws ContractRevert;

    /** Emits an event, a record of the contract. */
    void emit(Event event);

    /**
     * Checks a signed statement, and uses up its number.
     *
     * @throws ContractRevert with {@link StatementRejected} when it does not count
     */
    <T extends Statement> T accept(Signed<T> signed) throws ContractRevert;

    /**
     * Checks that an event is final on another ledger, and uses it up for this contract. Costs about 500 resource units for each
     * signature in the proof.
     *
     * @param ledger the name of the ledger that must have it. With {@code proven.ledger()} every registered ledger is trusted.
     * @param contract the id of the contract there that must have emitted it
     * @throws ContractRevert with a reason of the contract {@code bridge} when it does not count, or of {@code access} while
     *     that is stopped
     */
    <T extends Event> T accept(Proven<T> proven, String ledger, String contract) throws ContractRevert;

    /** Emits an event; see {@link org.tallystick.model.ContractEvent} for the bounds. */
    void emit(String name, Bytes data);
}
