package org.tallystick.api;

import java.util.List;
import java.util.Objects;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;

/**
 * A request for {@link Ledger#prove}.
 *
 * @param what the statement to prove
 * @param sinceEpoch the epoch that the reader trusts already, from 0: the proof leads from there to the block, so that a
 *     reader with a checkpoint of a later epoch gets a shorter one, and an older block is attested by the validators of that epoch
 */
public record ProofRequest(What what, long sinceEpoch) {
    /** Rejects null and a negative epoch. */
    public ProofRequest {
        Objects.requireNonNull(what, "what");
        if (sinceEpoch < 0) {
            throw new IllegalArgumentException("epochs begin at 0: " + sinceEpoch);
        }
    }

    /** A statement that can be proven. */
    public sealed interface What {
        /** That the block at a height, from 0, is final. */
        record BlockAt(long height) implements What {}

        /** That a transaction is in a final block, and how it ended. */
        record TransactionWith(Hash id) implements What {}

        /** How a transaction ended, without the transaction. */
        record ReceiptOf(Hash id) implements What {}

        /**
         * The value of a state key after the last final block, or its absence.
         *
         * @param space a contract's name, or empty for the ledger's own keys
         * @param key the key in that name space
         */
        record ValueOf(String space, Bytes key) implements What {}

        /**
         * Every value that a contract reads for a query, so that the reader can work out the answer after the last final
         * block.
         *
         * @param contract the contract
         * @param query in the contract's own encoding
         */
        record AnswerTo(ContractId contract, Bytes query) implements What {}

        /**
         * The schemas with which some contracts executed a block. A contract without one then is left out.
         *
         * @param height of the block
         * @param contracts at most {@link #MAX_CONTRACTS}
         */
        record SchemasAt(long height, List<ContractId> contracts) implements What {
            /** The most contracts in one request. */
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

        /** That the history up to the block below a height is the beginning of the present one. */
        record HistoryOf(long height) implements What {}
    }

    /** That the block at a height is final. */
    public static ProofRequest block(long height) {
        return new ProofRequest(new What.BlockAt(height), 0);
    }

    /** That a transaction is in a final block, and how it ended. */
    public static ProofRequest transaction(Hash id) {
        return new ProofRequest(new What.TransactionWith(id), 0);
    }

    /** How a transaction ended, with its events. Shows neither its sender nor its call. */
    public static ProofRequest receipt(Hash transactionId) {
        return new ProofRequest(new What.ReceiptOf(transactionId), 0);
    }

    /** The value of a contract's key after the last final block, or its absence. */
    public static ProofRequest value(ContractId contract, Bytes key) {
        return new ProofRequest(new What.ValueOf(contract.name(), key), 0);
    }

    /** What the answer to a query follows from; {@code StateReader} of the verified proof gives it to the contract. */
    public static ProofRequest answer(ContractId contract, Bytes query) {
        return new ProofRequest(new What.AnswerTo(contract, query), 0);
    }

    /** The value of one of the ledger's own keys after the last final block; {@code StateKeys} names them. */
    public static ProofRequest ledgerValue(Bytes key) {
        return new ProofRequest(new What.ValueOf("", key), 0);
    }

    /**
     * The schemas with which contracts executed the block at a height, so that a reader without their classes can read
     * another proof. Each is the value of {@link org.tallystick.codec.StateKeys#schema(ContractId, int)}.
     */
    public static ProofRequest schemas(long height, List<ContractId> contracts) {
        return new ProofRequest(new What.SchemasAt(height, contracts), 0);
    }

    /**
     * That the first blocks are still the beginning of the ledger.
     *
     * @param height their number, at least 1; the history root that the block of this height states is compared with
     */
    public static ProofRequest history(long height) {
        return new ProofRequest(new What.HistoryOf(height), 0);
    }

    /** The same for a reader that trusts a later epoch. */
    public ProofRequest since(long epoch) {
        return new ProofRequest(what, epoch);
    }
}
