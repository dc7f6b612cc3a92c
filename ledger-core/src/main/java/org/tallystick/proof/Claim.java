package org.tallystick.proof;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.store.LogEntry;
import org.tallystick.contract.store.StoreRecords;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.KeyProof;
import org.tallystick.model.Receipt;
import org.tallystick.model.SafeText;
import org.tallystick.model.SignedTransaction;
import org.tallystick.support.Experimental;

/** An assertion about the {@link Proof#subject() block} of a proof, with its Merkle path. */
public sealed interface Claim {
    /** The maximum number of hashes in an RFC 6962 Merkle path. */
    int MAX_PATH = 64;

    /**
     * The block contains a transaction.
     *
     * @param index its position, from 0
     * @param transaction with its signatures
     * @param path RFC 6962 inclusion in the transaction root
     */
    record Included(int index, SignedTransaction transaction, List<Hash> path) implements Claim {
        public Included {
            Objects.requireNonNull(transaction, "transaction");
            path = checked(path);
            if (index < 0) {
                throw new IllegalArgumentException("an index in a block is at least 0, not " + index);
            }
        }
    }

    /**
     * A transaction of the block has this receipt.
     *
     * @param receipt names the transaction, its position and its outcome
     * @param path RFC 6962 inclusion in the receipt root
     */
    record Ended(Receipt receipt, List<Hash> path) implements Claim {
        public Ended {
            Objects.requireNonNull(receipt, "receipt");
            path = checked(path);
        }
    }

    /**
     * Claims the value or absence of a state key as of the block.
     *
     * @param space a contract name, or empty for system keys
     * @param key the key within that namespace, at most {@link #MAX_KEY} bytes
     * @param value the value, or empty if the key was absent
     * @param proof the Merkle path to the state root
     */
    record Held(String space, Bytes key, Optional<Bytes> value, KeyProof proof) implements Claim {
        /** The maximum size of a state key, in bytes. */
        public static final int MAX_KEY = 256;

        /** The maximum size of a value, in bytes. */
        public static final int MAX_VALUE = 1 << 20;

        public Held {
            Objects.requireNonNull(value, "value");
            Objects.requireNonNull(proof, "proof");
            if (!space.isEmpty() && !space.matches("[a-z][a-z0-9.-]{0,63}")) {
                throw new IllegalArgumentException(
                        "a namespace is empty or a contract's name, not " + SafeText.quote(space));
            }
            if (key.size() > MAX_KEY || value.map(Bytes::size).orElse(0) > MAX_VALUE) {
                throw new IllegalArgumentException("a state key has at most 256 bytes, a value at most " + MAX_VALUE);
            }
        }
    }

    /**
     * Claims that a log has an entry as of the block. It discloses no other entry.
     *
     * @param index the entry's position in the log, from 0
     * @param path the entry's content, and its inclusion in the root of its segment
     * @param segment the state row of that segment
     */
    @Experimental
    record Logged(String log, long index, LogContract.EntryPath path, Held segment) implements Claim {
        public Logged {
            StoreRecords.requireName(log);
            checked(path.siblings());
            Objects.requireNonNull(segment, "segment");
            if (index < 0) {
                throw new IllegalArgumentException("an index in a log is at least 0, not " + index);
            }
        }

        /**
         * Returns the entry; empty unless the path leads to the root in the row of this log's segment. It is reliable only
         * after the proof is verified.
         */
        public Optional<LogEntry> entry() {
            return LogEntryProof.entryIn(this);
        }
    }

    /**
     * Claims that the block's history is an append-only extension of an older history.
     *
     * @param size the number of blocks in the older history, at least 1
     * @param root its RFC 6962 root, which is the history root of the block at that height
     * @param path the RFC 6962 consistency proof against this block's history root
     */
    record Continues(long size, Hash root, List<Hash> path) implements Claim {
        public Continues {
            Objects.requireNonNull(root, "root");
            path = checked(path);
            if (size < 1) {
                throw new IllegalArgumentException("an older history has at least 1 block, not " + size);
            }
        }
    }

    /**
     * Claims that the {@linkplain Proof#attested() attested block} descends from an older block. It connects a proof to a block
     * that the verifier already knows, or shows that the two are on different branches.
     *
     * @param height the older block's height
     * @param block the older block's hash
     * @param path RFC 6962 inclusion of that hash in the attested block's history root
     */
    record Link(long height, Hash block, List<Hash> path) implements Claim {
        public Link {
            Objects.requireNonNull(block, "block");
            path = checked(path);
            if (height < 0) {
                throw new IllegalArgumentException("a height is at least 0, not " + height);
            }
        }
    }

    /** Checks the path length and returns a copy. */
    static List<Hash> checked(List<Hash> path) {
        if (path.size() > MAX_PATH) {
            throw new IllegalArgumentException("a path has at most " + MAX_PATH + " hashes, not " + path.size());
        }
        return List.copyOf(path);
    }
}
