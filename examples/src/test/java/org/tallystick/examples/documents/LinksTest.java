package org.tallystick.examples.documents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.modules.MavenModule.ROOT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The links of all Markdown files, as GitHub and the documentation site resolve them. */
class LinksTest {
    private static final Path HOME_PAGE = ROOT.resolve("ledger-core/docs/README.md");
    private static final List<Path> ENTRY_PAGES = List.of(HOME_PAGE, ROOT.resolve("examples/municipality/README.md"));

    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *``` *$");
    private static final Pattern RELATIVE_LINK = Pattern.compile("]\\(([^)#:]*)(?:#([^)]*))?\\)");
    private static final Pattern LISTED_PAGE = Pattern.compile("(?m)^- \\[[^]]+]\\(([^)#]+\\.md)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

    @Test
    void linksLeadToFilesAndHeadings() throws IOException {
        Map<Path, Set<String>> anchors = new HashMap<>();
        for (Path document : documents()) {
            anchors.put(document, anchorsOf(Files.readString(document)));
        }
        List<String> deadLinks = new ArrayList<>();
        for (Path document : anchors.keySet()) {
            for (MatchResult link : find(RELATIVE_LINK, Files.readString(document))) {
                Path target = link.group(1).isEmpty()
                        ? document
                        : document.resolveSibling(link.group(1)).normalize();
                boolean exists = link.group(2) == null
                        ? Files.exists(target)
                        : anchors.getOrDefault(target, Set.of()).contains(link.group(2));
                if (!exists) {
                    deadLinks.add(document + ": " + link.group());
                }
            }
        }
        assertThat(deadLinks).isEmpty();
    }

    /** The site has a page for each document outside the {@code src} folders, and derives its sidebar from these lists. */
    @Test
    void everyPageIsListedOnceOnAnEntryPage() throws IOException {
        List<Path> listed = new ArrayList<>(List.of(HOME_PAGE));
        for (Path entryPage : ENTRY_PAGES) {
            for (MatchResult item : find(LISTED_PAGE, Files.readString(entryPage))) {
                listed.add(entryPage.resolveSibling(item.group(1)).normalize());
            }
        }
        Stream<Path> pages = documents().stream()
                .filter(document -> !document.toString().replace('\\', '/').contains("/src/"));

        assertThat(listed).doesNotHaveDuplicates();
        assertThat(pages.filter(page -> !listed.contains(page)))
                .as("pages that no list item of %s starts with", ENTRY_PAGES)
                .isEmpty();
    }

    @Test
    void anchorsAreThoseOfGitHub() {
        String markdown = """
                # 1. Café: the `max_lanes` [limit](limits.md)
                ## Steps
                ```sh
                # a comment
                ```
                ## Steps
                """;

        assertThat(anchorsOf(markdown)).containsOnly("1-café-the-max_lanes-limit", "steps", "steps-1");
    }

    private static Set<String> anchorsOf(String markdown) {
        Set<String> anchors = new HashSet<>();
        for (MatchResult heading : find(HEADING, markdown)) {
            String slug = heading.group(1)
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("]\\([^)]*\\)|[^\\p{L}\\p{Nd}_ -]", "")
                    .replace(' ', '-');
            String anchor = slug;
            for (int repetition = 1; !anchors.add(anchor); repetition++) {
                anchor = slug + "-" + repetition;
            }
        }
        return anchors;
    }

    /** Returns the matches outside code blocks. */
    private static List<MatchResult> find(Pattern pattern, String markdown) {
        return pattern.matcher(CODE_BLOCK.matcher(markdown).replaceAll(""))
                .results()
                .toList();
    }

    static List<Path> documents() throws IOException {
        return DocumentsTest.filesOutsideBuildDirectories().stream()
                .filter(file -> file.toString().endsWith(".md"))
                .toList();
    }
}
