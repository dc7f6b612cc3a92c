package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A fenced code block of a Markdown document.
 *
 * @param place the document and line
 * @param introduction the text between the previous block and this one
 * @param language the word after the opening fence; may be empty
 */
record CodeBlock(String place, String introduction, String language, String text) {
    private static final Pattern FENCED = Pattern.compile("(?ms)^( *)```(\\w*)\n(.*?)^\\1```$");
    private static final Pattern FILE_NAME = Pattern.compile("\n`([\\w/.]+)`:\n\n\\z");

    /** Returns the blocks of a document in their order. A relative path starts at the root of the repository. */
    static List<CodeBlock> allIn(String document) throws IOException {
        String markdown = Files.readString(Path.of("../..").resolve(document));
        List<CodeBlock> blocks = new ArrayList<>();
        Matcher block = FENCED.matcher(markdown);
        for (int from = 0; block.find(); from = block.end()) {
            long line = markdown.substring(0, block.start()).lines().count() + 1;
            String text = block.group(3).indent(-block.group(1).length());
            blocks.add(new CodeBlock(
                    document + ":" + line, markdown.substring(from, block.start()), block.group(2), text));
        }
        return blocks;
    }

    /** Returns the file that this block shows or edits: the preceding line is its name in backticks, and a colon. */
    Optional<String> file() {
        return FILE_NAME
                .matcher(introduction)
                .results()
                .map(name -> name.group(1))
                .findAny();
    }

    /** Saves the block as its {@link #file}. A {@code diff} block edits that file instead, and must match it exactly once. */
    void saveIn(Path project) throws IOException {
        Path file = project.resolve(file().orElseThrow());
        String content = text;
        if (language.equals("diff")) {
            String original = Files.readString(file);
            String before = diffWithout("+");
            assertThat(original).as(place).containsOnlyOnce(before);
            content = original.replace(before, diffWithout("-"));
        }
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }

    private String diffWithout(String sign) {
        return text.lines()
                .filter(line -> !line.startsWith(sign))
                .map(line -> line.substring(Math.min(1, line.length())) + "\n")
                .collect(Collectors.joining());
    }
}
