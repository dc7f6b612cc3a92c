package org.tallystick.node;

import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.tallystick.node.internal.DirectoryUsage;
import org.tallystick.node.internal.tenant.TenantFiles;
import org.tallystick.storage.attachments.FileAttachmentStore;
import org.tallystick.storage.rocksdb.RocksDbMemory;
import org.tallystick.storage.rocksdb.RocksDbStorage;

/**
 * The store and the attachments in the directory of a node, not yet opened. With a quota, all files in that directory count.
 *
 * <p>Attachments are refused at three quarters of the quota, and blocks at the whole. The rest between is for the blocks that order
 * and confirm an erasure, so a ledger that is full of attachments can erase some.
 */
record NodeDisk(RocksDbStorage storage, FileAttachmentStore attachments) {
    static NodeDisk of(NodeSettings settings) {
        return of(settings, () -> 0);
    }

    /** The same for a tenant that also has bytes elsewhere, in the host's database. They count as its files do. */
    static NodeDisk of(NodeSettings settings, LongSupplier elsewhere) {
        RocksDbStorage storage = RocksDbStorage.at(settings.file(TenantFiles.STORE))
                .witnessedBy(settings.file(NodeSettings.STORE_WITNESS), settings.declaredLosses());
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

    /** The same with memory that other stores use too. */
    NodeDisk sharing(RocksDbMemory memory) {
        return new NodeDisk(storage.sharing(memory), attachments);
    }
}
