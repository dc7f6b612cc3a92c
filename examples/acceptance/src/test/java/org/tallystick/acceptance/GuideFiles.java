package org.tallystick.acceptance;

import java.io.IOException;
import java.nio.file.Path;

/** The files that a guide shows: each is a line with its name in backticks and a colon, followed by a code block. */
final class GuideFiles {
    private GuideFiles() {}

    /** @param document the guide's path from the root of the repository */
    static void copy(String document, Path project) throws IOException {
        for (CodeBlock block : CodeBlock.allIn(document)) {
            if (block.file().isPresent()) {
                block.saveIn(project);
            }
        }
    }
}
