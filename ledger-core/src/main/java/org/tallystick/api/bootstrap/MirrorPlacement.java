package org.tallystick.api.bootstrap;

import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.spi.attachments.MirrorSetup;
import org.tallystick.spi.storage.AttachmentStore;
import org.tallystick.spi.storage.Storage;
import org.tallystick.support.internal.LocalPaths;

/** Rejects a mirror that would be lost together with the node's own files. */
final class MirrorPlacement {
    private MirrorPlacement() {}

    /** The node's directory is the one that contains both its blocks and its attachments, if there is one. */
    static MirrorSetup requireApart(MirrorSetup mirror, AttachmentStore own, Storage blocks) {
        if (mirror.store().equals(own)) {
            throw new IllegalArgumentException("attachmentMirror needs another store than attachments");
        }
        Optional<Path> home = own.location()
                .map(Path::getParent)
                .filter(parent -> parent.getParent() != null)
                .filter(parent -> blocks.location().map(Path::getParent).equals(Optional.of(parent)));
        mirror.store()
                .location()
                .ifPresent(place -> Stream.of(home, own.location(), blocks.location())
                        .flatMap(Optional::stream)
                        .filter(directory -> LocalPaths.isInside(place, directory))
                        .findFirst()
                        .ifPresent(directory -> {
                            throw new IllegalArgumentException("the attachmentMirror " + place + " is inside "
                                    + directory + " and would be lost with it; choose a directory on another disk");
                        }));
        return mirror;
    }
}
