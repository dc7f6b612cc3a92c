package org.tallystick.api;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.proof.Checkpoint;
import org.tallystick.support.Experimental;

/** A request for {@link Ledger#prove}. Immutable. */
public final class ProofRequest {
    /** The maximum number of links in a request. */
    public static final int MAX_LINKS = 16;

    private final Subject subject;
    private final long sinceEpoch;
    private final List<Long> links;
    private final List<Subject.ValueOf> furtherKeys;

    /** Creates a request without links. */
    @Experimental
    public ProofRequest(Subject subject, long sinceEpoch) {
        this(subject, sinceEpoch, List.of());
    }

    /** Rejects null, a negative epoch or height, and too many links. */
    @Experimental
    public ProofRequest(Subject subject, long sinceEpoch, List<Long> links) {
        this(subject, sinceEpoch, links, List.of());
    }

    private ProofRequest(Subject subject, long sinceEpoch, List<Long> links, List<Subject.ValueOf> furtherKeys) {
        this.furtherKeys = List.copyOf(furtherKeys);
        this.links = links.stream().distinct().sorted().toList();
        if (this.links.size() > MAX_LINKS || links.stream().anyMatch(height -> height < 0)) {
            throw new IllegalArgumentException("a proof links at most " + MAX_LINKS + " heights, none negative");
        }
        this.subject = Objects.requireNonNull(subject, "subject");
        if (sinceEpoch < 0) {
            throw new IllegalArgumentException("the epoch must not be negative: " + sinceEpoch);
        }
        this.sinceEpoch = sinceEpoch;
    }

    /** A claim that can be proven. */
    @Experimental
    public sealed interface Subject {
        /** Finality of the block at a height, from 0. */
        record BlockAt(long height) implements Subject {}

        /** Inclusion of a transaction in a final block, and its outcome. */
        record TransactionWith(Hash id) implements Subject {}

        /** A transaction's outcome, without the transaction. */
        record ReceiptOf(Hash id) implements Subject {}

        /**
         * The value or absence of a state key as of the last final block.
         *
         * @param space a contract name, or empty for system keys
         * @param key the key within that namespace
         */
        record ValueOf(String space, Bytes key) implements Subject {}

        /**
         * The read set of a query, from which the verifier can recompute its result as of the latest final block.
         *
         * @param contract the contract
         * @param query in the contract's own encoding
         */
        record AnswerTo(ContractId contract, Bytes query) implements Subject {}

        /**
         * The schemas with which contracts executed a block. Contracts that had no schema are omitted.
         *
         * @param height of the block
         * @param contracts at most {@link #MAX_CONTRACTS}
         */
        record SchemasAt(long height, List<ContractId> contracts) implements Subject {
            /** Maximum number of contracts per request. */
            public static final int MAX_CONTRACTS = 64;

            /** Copies the list, and checks its size. */
            public SchemasAt {
                contracts = List.copyOf(contracts);
                if (contracts.size() > MAX_CONTRACTS) {
                    throw new IllegalArgumentException("a proof has the schemas of at most " + MAX_CONTRACTS
                            + " contracts, not " + contracts.size());
                }
            }
        }

        /** Consistency: the blocks below a height are a prefix of the current chain. */
        record HistoryOf(long height) implements Subject {}

        /**
         * Finality of the latest block that a bounded number of epoch transitions reach.
         *
         * @param maxSteps from 1 to {@link #MAX_STEPS}; exceeded only to pass a recovery
         */
        record Epochs(int maxSteps) implements Subject {
            /** Maximum number of transitions per request. */
            public static final int MAX_STEPS = 1_024;

            /** Checks the bounds. */
            public Epochs {
                if (maxSteps < 1 || maxSteps > MAX_STEPS) {
                    throw new IllegalArgumentException("request 1 to " + MAX_STEPS + " epochs, not " + maxSteps);
                }
            }
        }
    }

    /** Requests proof that the block at a height is final. */
    public static ProofRequest block(long height) {
        return new ProofRequest(new Subject.BlockAt(height), 0);
    }

    /** Requests proof of a transaction's inclusion in a final block, and of its outcome. */
    public static ProofRequest transaction(Hash id) {
        return new ProofRequest(new Subject.TransactionWith(id), 0);
    }

    /** Requests proof of a transaction's outcome and events. Discloses neither its sender nor its call. */
    public static ProofRequest receipt(Hash transactionId) {
        return new ProofRequest(new Subject.ReceiptOf(transactionId), 0);
    }

    /** Requests proof of a contract key's value or absence, as of the latest final block. */
    public static ProofRequest value(ContractId contract, Bytes key) {
        return new ProofRequest(new Subject.ValueOf(contract.name(), key), 0);
    }

    /** Requests proof of a query's read set, which the verified proof's {@code StateReader} supplies to the contract. */
    public static ProofRequest answer(ContractId contract, Bytes query) {
        return new ProofRequest(new Subject.AnswerTo(contract, query), 0);
    }

    /** Requests proof of a ledger-level key's value as of the latest final block; see {@code StateKeys}. */
    public static ProofRequest ledgerValue(Bytes key) {
        return new ProofRequest(new Subject.ValueOf("", key), 0);
    }

    /**
     * Requests the contract schemas in effect for the block at a height, so that a verifier can decode another proof without
     * the contract classes. Each schema is stored under {@link org.tallystick.codec.StateKeys#schema(ContractId, int)}.
     */
    public static ProofRequest schemas(long height, List<ContractId> contracts) {
        return new ProofRequest(new Subject.SchemasAt(height, contracts), 0);
    }

    /**
     * Requests a consistency proof that the first blocks are still a prefix of the chain.
     *
     * @param height the number of blocks, at least 1; the proof refers to the history root in the block at this height
     */
    public static ProofRequest history(long height) {
        return new ProofRequest(new Subject.HistoryOf(height), 0);
    }

    /**
     * Requests an epoch proof, which advances a verifier from {@linkplain #since its epoch} by up to 1,024 epochs or about
     * 512 KiB. It attests the latest final block if that is within reach, and otherwise the last block of an epoch.
     */
    public static ProofRequest epochs() {
        return new ProofRequest(new Subject.Epochs(Subject.Epochs.MAX_STEPS), 0);
    }

    /**
     * Returns a copy for a verifier that already trusts an epoch, from 0. The proof starts there, so a later checkpoint gives a
     * shorter proof, and an older block is attested by that epoch's validators. A proof has at most 4,096 epoch transitions, and
     * about 8 MiB of them. If more lie in between, it has the latest, and the verifier first advances with {@link #epochs()}.
     */
    public ProofRequest since(long epoch) {
        return new ProofRequest(subject, epoch, links, furtherKeys);
    }

    /**
     * Returns a copy that also proves which blocks the chain has at these heights, for a verifier that knows one of them. The proof
     * is attested at or above all of them. At most {@link #MAX_LINKS}. Without links, a proof from the genesis is attested by the
     * latest block, if the genesis has one validator and the ledger others.
     */
    public ProofRequest linking(long... heights) {
        return new ProofRequest(
                subject, sinceEpoch, Arrays.stream(heights).boxed().toList(), furtherKeys);
    }

    /**
     * Returns a copy of a request for the answer to a query that also asks for the values of these keys. They count towards the
     * claims of the proof. A gateway can leave them out, and one of version 0.10 rejects the request.
     *
     * @throws IllegalArgumentException if there are keys, and the subject is not a query
     */
    @Experimental
    public ProofRequest including(List<Subject.ValueOf> keys) {
        if (!keys.isEmpty() && !(subject instanceof Subject.AnswerTo)) {
            throw new IllegalArgumentException("only the proof of a query includes further keys");
        }
        return new ProofRequest(subject, sinceEpoch, links, keys);
    }

    /** Returns a copy that starts in a checkpoint's epoch and links its block, for a client that requires continuity. */
    public ProofRequest continuing(Checkpoint trusted) {
        ProofRequest request = since(trusted.config().epoch());
        return trusted.height() == 0 ? request.linking() : request.linking(trusted.height());
    }

    /** The claim to prove. */
    @Experimental
    public Subject subject() {
        return subject;
    }

    /** The epoch that the verifier already trusts; see {@link #since}. */
    public long sinceEpoch() {
        return sinceEpoch;
    }

    /** The heights whose block hashes the proof also shows, in ascending order; see {@link #linking}. */
    public List<Long> links() {
        return links;
    }

    /** The keys to prove besides the read set of the query; see {@link #including}. */
    @Experimental
    public List<Subject.ValueOf> furtherKeys() {
        return furtherKeys;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ProofRequest that
                && subject.equals(that.subject)
                && sinceEpoch == that.sinceEpoch
                && links.equals(that.links)
                && furtherKeys.equals(that.furtherKeys);
    }

    @Override
    public int hashCode() {
        return Objects.hash(subject, sinceEpoch, links, furtherKeys);
    }

    @Override
    public String toString() {
        return "ProofRequest" + List.of(subject, sinceEpoch, links);
    }
}
