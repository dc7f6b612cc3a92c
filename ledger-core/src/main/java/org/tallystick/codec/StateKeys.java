package org.tallystick.codec;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Optional;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.support.Experimental;

/**
 * Builds ledger-level state keys, and hashes keys for the state trie. Each key belongs to a namespace: a contract's name, or
 * the empty namespace of the ledger itself.
 *
 * <p>A contract's hashed keys share a prefix, and so form a separate subtree. A proof discloses the hashes of neighbouring
 * rows, which are therefore never another contract's.
 */
@Experimental
public final class StateKeys {
    /** The system namespace, which no contract can use. */
    public static final String LEDGER = "";

    /** Number of leading bits of a hashed key that identify its subtree. */
    public static final int SUBTREE_BITS = Integer.SIZE;

    private static final int SALT = 'b';
    private static final int SALT_KEY_SIZE = 1 + Integer.BYTES;
    private static final int FNV_OFFSET_BASIS = 0x811C9DC5;
    private static final int FNV_PRIME = 0x01000193;
    private static final byte[] TAG = Bytes.utf8("tallystick/state").toArray();

    private StateKeys() {}

    /**
     * Hashes a key: SHA-256 of the ASCII string {@code tallystick/state}, the namespace length (one byte), the namespace and
     * the key. The first four bytes of the digest are replaced with the key's subtree number.
     */
    public static Hash hash(String space, Bytes key) {
        return new Hasher().hash(space, key);
    }

    /** Hashes keys with a reused digest. Not thread-safe. */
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

    /** Each kind of ledger-level key has a subtree; a salt is stored in the subtree that it salts. */
    private static int subtreeOfLedgerKey(Bytes key) {
        if (key.size() == SALT_KEY_SIZE && key.get(0) == SALT) {
            return ByteBuffer.wrap(key.toArray()).getInt(1);
        }
        return key.size() == 0 ? 0 : key.get(0) & 0xFF;
    }

    /** 32-bit FNV-1a. It only has to distinguish the few names that the governors have approved. */
    private static int fnv1a(Bytes name) {
        int hash = FNV_OFFSET_BASIS;
        for (int i = 0; i < name.size(); i++) {
            hash = (hash ^ (name.get(i) & 0xFF)) * FNV_PRIME;
        }
        return hash;
    }

    /** Returns the subtree number of a hashed key. */
    public static int subtreeOf(Hash hashedKey) {
        return (int) (hashedKey.word(0) >>> (Long.SIZE - SUBTREE_BITS));
    }

    /** Returns the key of a subtree's salt, which is known only to parties that can read the blocks. */
    public static Bytes salt(int subtree) {
        return Bytes.wrap(ByteBuffer.allocate(SALT_KEY_SIZE)
                .put((byte) SALT)
                .putInt(subtree)
                .array());
    }

    /** Returns the key of a contract's active schema, which is JSON. */
    public static Bytes schema(ContractId contract) {
        return Bytes.utf8("s" + contract.name());
    }

    /** Returns the key of the schema of a current or former version. */
    public static Bytes schema(ContractId contract, int version) {
        return new CanonicalWriter(72)
                .u8('v')
                .u32(version)
                .raw(Bytes.utf8(contract.name()))
                .toBytes();
    }

    /**
     * Returns the key of a contract's latest versions, oldest first. Each entry has a four-byte version, an eight-byte
     * activation height, and the code hash, or zeros for a built-in contract.
     */
    public static Bytes schemaHistory(ContractId contract) {
        return Bytes.utf8("h" + contract.name());
    }

    /** Returns the system key of an account record. The record exists once the account's keys differ from its initial key. */
    public static Bytes account(AccountId account) {
        return new CanonicalWriter(33).u8('a').hash(account.hash()).toBytes();
    }

    /** Returns the account whose record is stored under a key. */
    public static Optional<AccountId> accountOf(String space, Bytes key) {
        return space.equals(LEDGER) && key.size() == 1 + Hash.SIZE && key.get(0) == 'a'
                ? Optional.of(new AccountId(Hash.of(key, 1)))
                : Optional.empty();
    }

    /** Returns the common prefix of the keys of an account's lanes. The state has no such key. */
    public static Bytes lanes(AccountId account) {
        return new CanonicalWriter(33).u8('l').hash(account.hash()).toBytes();
    }

    /** Returns the system key of a lane's next sequence number; an absent value means 0. */
    public static Bytes lane(AccountId account, int lane) {
        return new CanonicalWriter(35).u8('l').hash(account.hash()).u16(lane).toBytes();
    }
}
