/** Blocks, state and votes in RocksDB, and the encrypted files of attachments. */
@SuppressWarnings({"module", "requires-automatic"}) // the node is built later; RocksDB has no descriptor
module org.tallystick.storage {
    requires transitive org.tallystick.core;
    requires org.slf4j;
    requires rocksdbjni;

    exports org.tallystick.storage.attachments;
    exports org.tallystick.storage.internal to
            org.tallystick,
            org.tallystick.node;
    exports org.tallystick.storage.rocksdb;
}
