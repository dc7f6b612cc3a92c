package org.tallystick.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The blocks of {@code run-a-town.md} that name who types them. */
final class TownGuide {
    static final List<String> ORGANISATIONS = List.of("kerfstede", "neighbour", "foundation", "auditor");

    private static final Path GUIDE = Path.of("../municipality/docs/run-a-town.md");
    private static final Pattern BLOCK = Pattern.compile("```(sh|properties)\n# (.*)\n([^`]*)```");

    /** Commands, or lines of settings, for some organisations. */
    record GuideBlock(boolean isSettings, List<String> who, String text) {}

    private TownGuide() {}

    /** The blocks that create the town, followed by those of the takeover. The upgrade has a test of its own. */
    static List<List<GuideBlock>> parts() throws IOException {
        String guide = Files.readString(GUIDE).replaceFirst("(?s)\n## Upgrade\n.*?(?=\n## )", "");
        return Stream.of(guide.split("## Take over", 2))
                .map(part -> BLOCK.matcher(part)
                        .results()
                        .map(block -> new GuideBlock(
                                block.group(1).equals("properties"),
                                block.group(2).equals("everybody")
                                        ? ORGANISATIONS
                                        : List.of(block.group(2).split(", ")),
                                block.group(3)))
                        .toList())
                .toList();
    }

    /** The modules of Java that the image has, if it is built as the guide says. */
    static String modulesOfImage() throws IOException {
        String file = Files.readString(Path.of("../deploy/Containerfile"));
        return found("--add-modules (\\S+)", file)
                .replace("${MODULES}", found("--build-arg MODULES=(\\S+)", Files.readString(GUIDE)));
    }

    /** The first group of a pattern in a text. */
    static String found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + pattern + " in " + text))
                .group(1);
    }
}
