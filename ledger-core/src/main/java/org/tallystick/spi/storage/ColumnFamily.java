package org.tallystick.spi.storage;

/** The ledger's record types, each with its own key space. The names are part of the on-disk format; add new ones at the end. */
public enum ColumnFamily {
    /** Singletons: head and history frontier. The store manages the schema version and chain id separately. */
    META,
    /** Height → encoded header. */
    HEADERS,
    /** Height → encoded transactions of the block. */
    BODIES,
    /** Height → certificate, where the block has one of its own. */
    CERTIFICATES,
    /** Height → encoded receipts of the block. */
    RECEIPTS,
    /** Transaction id → height and index. */
    TRANSACTIONS,
    /** Block hash → height. */
    BLOCK_HASHES,
    /** Hashed state key → value with its name, or the hash of a large value; the leaves of the state trie. */
    STATE,
    /** Proof of misbehaviour. */
    EVIDENCE,
    /** Level and index → root of that complete subtree of the history tree. */
    HISTORY,
    /** Hashed state key → large value with its name. */
    LARGE_VALUES,
    /** Start of a state trie bucket → its depth, key count and hash. */
    BUCKETS,
    /** State trie position → downloaded snapshot chunk, until the snapshot is complete. */
    SNAPSHOT,
    /** Hashed state key and the height of a block that changed it → its previous value or absence. */
    OLD_STATE,
    /** Height → entries written by the block. Stored only for recent blocks, and only if a service reads them. */
    CHANGES,
    /** Height and page number → the block's writes to contract tables, each with the index of its transaction. */
    KEY_WRITES,
    /** Prefix of a hashed state key and the inverted height of a block that wrote it → its first page in KEY_WRITES. */
    KEY_INDEX
}
