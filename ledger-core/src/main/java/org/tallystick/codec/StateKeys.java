package org.tallystick.codec;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Optional;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;

/**
 * The ledger's own state keys, and the hash of a key in the state trie. A key belongs to a namespace: a contract's name, or
 * the empty one of the ledger itself.
 *
 * <p>The keys of a contract begin with the same bits in the trie, and so form a subtree of their own. A proof shows hashes of
 * the rows around its key; in this way those are never rows of another contract.
 */
public final class StateKeys {
    /** The ledger's own name space, which no contract can have. */
    public static final String LEDGER = "";

    /** How many bits at the start of a hashed key are the number of its subtree. */
    public static final int SUBTREE_BITS = Integer.SIZE;

    private static final int SALT = 'b';
    private static final int SALT_KEY_SIZE = 1 + Integer.BYTES;
    private static final int FNV_OFFSET_BASIS = 0x811C9DC5;
    private static final int FNV_PRIME = 0x01000193;
    private static final byte[] TAG = Bytes.utf8("tallystick/state").toArray();

    private StateKeys() {}

    /**
     * The hashed key: SHA-256 of the ASCII text {@code tallystick/state}, one byte length of the space, space and key, with
     * the number of the key's subtree in place of the first four bytes.
     */
    public static Hash hash(String space, Bytes key) {
        return new Hasher().hash(space, key);
    }

    /** Hashes keys one after another with one digest. For one thread. */
    public static final class Hasher {
        private final MessageDigest digest = Sha256.digest();
        private final byte[] output = new byte[Hash.SIZE];
        private String space = LEDGER;
        private Bytes name = Bytes.EMPTY;

        /** {@link StateKeys#hash}. */
        public Hash hash(String keySpace, Bytes key) {
            if (!keySpace.equals(space)) {
                space = keySpace;
                name = Bytes.utf8(keySpace);
            }
            digest.update(TAG);
            digest.update((byte) name.size());
            name.updateDigest(digest);
            key.updateDigest(digest);
            Sha256.finish(digest, output, 0);
            int subtree = keySpace.isEmpty() ? subtreeOfLedgerKey(key) : fnv1a(name);
            ByteBuffer.wrap(output).putInt(subtree);
            return Hash.of(output, 0);
        }
    }

    /** Each kind of the ledger's own keys has a subtree; a salt stands in the one that it names. */
    private static int subtreeOfLedgerKey(Bytes key) {
        if (key.size() == SALT_KEY_SIZE && key.get(0) == SALT) {
            return ByteBuffer.wrap(key.toArray()).getInt(1);
        }
        return key.size() == 0 ? 0 : key.get(0) & 0xFF;
    }

    /** FNV-1a of 32 bits. It need only keep apart the few names that the governors have approved. */
    private static int fnv1a(Bytes name) {
        int hash = FNV_OFFSET_BASIS;
        for (int i = 0; i < name.size(); i++) {
            hash = (hash ^ (name.get(i) & 0xFF)) * FNV_PRIME;
        }
        return hash;
    }

    /** The number of the subtree in which a hashed key stands. */
    public static int subtreeOf(Hash hashedKey) {
        return (int) (hashedKey.word(0) >>> (Long.SIZE - SUBTREE_BITS));
    }

    /** The ledger's own key of the salt of a subtree: bytes that only those who read the blocks can know. */
    public static Bytes salt(int subtree) {
        return Bytes.wrap(ByteBuffer.allocate(SALT_KEY_SIZE)
                .put((byte) SALT)
                .putInt(subtree)
                .array());
    }

    /** The ledger's own key of a contract's schema in force, which is JSON. */
    public static Bytes schema(ContractId contract) {
        return Bytes.utf8("s" + contract.name());
    }

    /** The ledger's own key of the schema of a version that is or was in force. */
    public static Bytes schema(ContractId contract, int version) {
        return new CanonicalWriter(72)
                .u8('v')
                .u32(version)
                .raw(Bytes.utf8(contract.name()))
                .toBytes();
    }

    /**
     * The ledger's own key of all versions of a contract that are or were in force, the oldest first. Each has four bytes of
     * version, eight of the height of its first block, and the hash of its code, or zeros for a built-in contract.
     */
    public static Bytes schemaHistory(ContractId contract) {
        return Bytes.utf8("h" + contract.name());
    }

    /** The ledger's own key of an account's record, which exists once its keys are not just its first key. */
    public static Bytes account(AccountId account) {
        return new CanonicalWriter(33).u8('a').hash(account.hash()).toBytes();
    }

    /** The account whose record stands under a key. */
    public static Optional<AccountId> accountOf(String space, Bytes key) {
        return space.equals(LEDGER) && key.size() == 1 + Hash.SIZE && key.get(0) == 'a'
                ? Optional.of(new AccountId(Hash.of(key, 1)))
                : Optional.empty();
    }

    /** The ledger's own key of the next sequence number of a lane; absent means 0. */
    public static Bytes lane(AccountId account, int lane) {
        return new CanonicalWriter(35).u8('l').hash(account.hash()).u16(lane).toBytes();
    }
}
