package org.tallystick.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.tallystick.consensus.bft.BftEngine;

/** Writes the directory of a devnet with one node, and starts nothing. */
final class DevnetFiles {
    private DevnetFiles() {}

    static void write(Path path) throws IOException {
        try (DevnetDirectory devnet = DevnetDirectory.lock(Optional.of(path))) {
            devnet.create(1, new BftEngine(), List.of(), List.of());
        }
    }
}
