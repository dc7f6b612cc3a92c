package org.tallystick.model;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.internal.common.text.TextBounds;
import org.tallystick.support.Experimental;

/**
 * The body of a transaction: one call of one contract. The hash of this body is the transaction id, so a changed signature
 * cannot change the id.
 *
 * @param chainId the target chain; prevents replay on other chains
 * @param sender the sending account
 * @param lane which of the sender's parallel queues it is in, from 0 to 65,535
 * @param sequence its sequence number (nonce) in that queue, counted from 0 without gaps; never negative
 * @param validUntil the last block timestamp, in milliseconds since 1970-01-01T00:00Z, at which it may be included
 * @param contract the contract called
 * @param call the call in the contract's own encoding
 * @param resourceLimit the maximum resource units that the execution may use; positive
 * @param attachments salted commitments to off-chain data, at most {@link #MAX_ATTACHMENTS}
 * @param fee the fee offer; empty on a ledger without an {@link Economy}, and for the calls that are free on one with it
 * @param idempotencyKey names this write among those of its sender, so that another transaction with the same call and key is
 *     {@linkplain Outcome.Repeated not executed}; see {@link #requireIdempotencyKey}
 */
public record Transaction(
        Hash chainId,
        AccountId sender,
        int lane,
        long sequence,
        long validUntil,
        ContractId contract,
        Bytes call,
        long resourceLimit,
        List<Hash> attachments,
        @Experimental Optional<Fee> fee,
        Optional<String> idempotencyKey) {
    /** The maximum number of attachment commitments per transaction. */
    public static final int MAX_ATTACHMENTS = 64;

    /** The highest lane number. */
    public static final int MAX_LANE = 0xFFFF;

    /** The maximum length of an idempotency key, in characters. */
    public static final int MAX_IDEMPOTENCY_KEY = 128;

    @Experimental
    public Transaction {
        Objects.requireNonNull(chainId, "chainId");
        Objects.requireNonNull(sender, "sender");
        Objects.requireNonNull(contract, "contract");
        Objects.requireNonNull(call, "call");
        attachments = List.copyOf(attachments);
        idempotencyKey.ifPresent(Transaction::requireIdempotencyKey);
        require(lane >= 0 && lane <= MAX_LANE, "lane must be from 0 to 65535, not ", lane);
        require(sequence >= 0, "sequence must not be negative: ", sequence);
        require(validUntil >= 0, "valid-until must not be negative: ", validUntil);
        require(resourceLimit > 0, "resource limit must be positive, not ", resourceLimit);
        require(attachments.size() <= MAX_ATTACHMENTS, "at most 64 attachments, not ", attachments.size());
        if (fee.isPresent() && fee.get().sponsor().equals(Optional.of(sender))) {
            throw new IllegalArgumentException("the sponsor must differ from the sender");
        }
    }

    /** A transaction without a fee or an idempotency key. */
    public Transaction(
            Hash chainId,
            AccountId sender,
            int lane,
            long sequence,
            long validUntil,
            ContractId contract,
            Bytes call,
            long resourceLimit,
            List<Hash> attachments) {
        this(
                chainId,
                sender,
                lane,
                sequence,
                validUntil,
                contract,
                call,
                resourceLimit,
                attachments,
                Optional.empty(),
                Optional.empty());
    }

    /**
     * Checks an idempotency key, and returns it.
     *
     * @throws IllegalArgumentException unless it has 1 to {@link #MAX_IDEMPOTENCY_KEY} printable ASCII characters
     */
    public static String requireIdempotencyKey(String key) {
        TextBounds.requireAscii(key, MAX_IDEMPOTENCY_KEY, "an idempotency key");
        return key;
    }

    /** The account that pays in place of the sender. */
    @Experimental
    public Optional<AccountId> sponsor() {
        return fee.isEmpty() ? Optional.empty() : fee.get().sponsor();
    }

    /** Returns the account that pays any fee: the sponsor if present, otherwise the sender. */
    @Experimental
    public AccountId feePayer() {
        return sponsor().orElse(sender);
    }

    private static void require(boolean condition, String message, long value) {
        if (!condition) {
            throw new IllegalArgumentException(message + value);
        }
    }

    /**
     * Returns a builder that defaults to lane 0 and a limit of one million resource units. {@code sequence}, {@code validUntil}
     * and {@code call} are required.
     */
    public static Builder builder(Hash chainId, AccountId sender) {
        return new Builder(chainId, sender);
    }

    /** Builds a transaction. Not thread-safe. */
    public static final class Builder {
        private final Hash chainId;
        private final AccountId sender;
        private int lane;
        private long sequence = -1;
        private long validUntil = -1;
        private ContractId contract;
        private Bytes call;
        private long resourceLimit = 1_000_000;
        private List<Hash> attachments = List.of();
        private Optional<Fee> fee = Optional.empty();
        private Optional<String> idempotencyKey = Optional.empty();

        private Builder(Hash chainId, AccountId sender) {
            this.chainId = chainId;
            this.sender = sender;
        }

        /** Sets the lane, and the sequence number (nonce) that the ledger expects next in it. */
        public Builder laneAndSequence(int lane, long sequence) {
            this.lane = lane;
            this.sequence = sequence;
            return this;
        }

        /** Sets the latest block timestamp at which the transaction may be included. */
        public Builder validUntil(Instant value) {
            validUntil = value.toEpochMilli();
            return this;
        }

        /** Sets the target contract and the encoded call data. */
        public Builder call(ContractId id, Bytes encoded) {
            contract = id;
            call = encoded;
            return this;
        }

        /** Sets the maximum number of resource units that execution may use. */
        public Builder resourceLimit(long value) {
            resourceLimit = value;
            return this;
        }

        /** Sets the salted commitments to off-chain data. */
        public Builder attachments(List<Hash> value) {
            attachments = value;
            return this;
        }

        /** Sets the fee offer, on a ledger with an {@link Economy}. */
        @Experimental
        public Builder fee(Fee value) {
            fee = Optional.of(value);
            return this;
        }

        /** Sets the idempotency key. */
        public Builder idempotencyKey(String value) {
            idempotencyKey = Optional.of(value);
            return this;
        }

        /**
         * Builds the unsigned transaction.
         *
         * @throws IllegalArgumentException when a part is out of bounds, or the sequence or the end of validity is missing
         * @throws NullPointerException when the call is missing
         */
        public Transaction build() {
            return new Transaction(
                    chainId,
                    sender,
                    lane,
                    sequence,
                    validUntil,
                    contract,
                    call,
                    resourceLimit,
                    attachments,
                    fee,
                    idempotencyKey);
        }
    }
}
