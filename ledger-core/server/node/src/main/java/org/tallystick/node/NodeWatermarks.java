package org.tallystick.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.node.internal.tenant.TenantFiles;
import org.tallystick.support.AtomicFiles;

/** The watermark files of a node, one for each chain. */
record NodeWatermarks(NodeSettings settings) {
    Path fileOf(Hash chainId) {
        return settings.path(Setting.WATERMARKS).resolve(chainId.toHex());
    }

    /**
     * Installs the watermark that came with a migrated tenant, if any. Copies instead of renaming, since the watermarks may have
     * their own volume.
     */
    void installMoved(Genesis genesis) {
        Path moved = settings.file(TenantFiles.MOVED_WATERMARK);
        if (Files.notExists(moved)) {
            return;
        }
        Path target = fileOf(GenesisCodec.chainId(genesis));
        try {
            AtomicFiles.createOwnerOnlyDirectory(settings.path(Setting.WATERMARKS));
            AtomicFiles.replace(target, Path.of(target + ".tmp"), out -> Files.copy(moved, out));
            AtomicFiles.deleteTree(moved);
        } catch (IOException e) {
            throw settings.wrong(Setting.WATERMARKS, target + " cannot be written: " + e);
        }
    }
}
