package org.tallystick.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The files that a guide shows: each is a line with its name in backticks and a colon, followed by a code block. */
final class GuideFiles {
    private static final Pattern FILE = Pattern.compile("(?s)\n`([\\w/.]+)`:\n\n```\\w+\n(.*?)```");

    private GuideFiles() {}

    /** @param document the guide's path from the root of the repository */
    static void copy(String document, Path project) throws IOException {
        Matcher file = FILE.matcher(Files.readString(Path.of("../..", document)));
        while (file.find()) {
            Files.createDirectories(project.resolve(file.group(1)).getParent());
            Files.writeString(project.resolve(file.group(1)), file.group(2));
        }
    }
}
