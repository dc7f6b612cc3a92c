package org.tallystick.node;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.tallystick.node.internal.DirectoryUsage;
import org.tallystick.node.internal.StoreNames;
import org.tallystick.storage.attachments.FileAttachmentStore;
import org.tallystick.storage.rocksdb.RocksDbMemory;
import org.tallystick.storage.rocksdb.RocksDbStorage;

/**
 * A node's block store and attachment store, not yet opened. A disk quota covers all files in the node's directory.
 *
 * <p>Attachments are rejected at 75% of the quota, and blocks at 100%. The headroom is for the blocks that order and confirm
 * erasures, so that a ledger that is full of attachments can still free space.
 */
record NodeDisk(RocksDbStorage storage, FileAttachmentStore attachments) {
    static NodeDisk of(NodeSettings settings) {
        return of(settings, () -> 0);
    }

    /** Variant for a tenant whose usage of the host's database also counts towards the quota. */
    static NodeDisk of(NodeSettings settings, LongSupplier elsewhere) {
        MirrorDirectory.requireApart(settings);
        RocksDbStorage storage = RocksDbStorage.at(settings.file(StoreNames.DIRECTORY))
                .withMarker(settings.file(StoreNames.MARKER), settings.declaredLosses());
        Path attachments = settings.file("attachments");
        return settings.bytes(Setting.QUOTA_MB, quota -> {
            if (quota == 0) {
                return new NodeDisk(storage, FileAttachmentStore.at(attachments));
            }
            DirectoryUsage usage = new DirectoryUsage(
                    settings.path(Setting.DIRECTORY), storage.directory(), attachments, System::nanoTime);
            FileAttachmentStore limited = FileAttachmentStore.at(
                    attachments, () -> quota / 4 * 3 - usage.now().total() - elsewhere.getAsLong());
            LongSupplier besideStore = () -> usage.now().other() + limited.sizeInBytes() + elsewhere.getAsLong();
            return new NodeDisk(storage.quota(quota, besideStore), limited);
        });
    }

    /** Whether the node has run before, even if its store is absent now. */
    static boolean hasHadStore(NodeSettings settings) {
        return Files.exists(settings.file(StoreNames.DIRECTORY)) || Files.exists(settings.file(StoreNames.MARKER));
    }

    /** Returns a copy that shares RocksDB memory with other stores. */
    NodeDisk sharing(RocksDbMemory memory) {
        return new NodeDisk(storage.sharing(memory), attachments);
    }
}
