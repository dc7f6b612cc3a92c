package org.tallystick.acceptance;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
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

    /** Copies samples that no guide shows. The resource of each file is in the folder, with its name and {@code .txt}. */
    static void copySamples(String folder, Path project, String... files) throws IOException {
        for (String file : files) {
            Path target = project.resolve(file);
            Files.createDirectories(target.getParent());
            try (InputStream sample =
                    GuideFiles.class.getResourceAsStream(folder + "/" + target.getFileName() + ".txt")) {
                Files.copy(sample, target);
            }
        }
    }
}
