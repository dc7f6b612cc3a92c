package org.tallystick.examples.documents.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.tallystick.examples.modules.MavenModule;

/**
 * Generates the blocks between {@code <!-- generated: NAME -->} and {@code <!-- end -->} in the reference pages, and compares them
 * with the committed pages. A declaration without a description fails here too.
 */
@Tag("architecture")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReferencePagesTest {
    static final Path DOCUMENTS = MavenModule.ROOT.resolve("ledger-core/docs");
    private static final Pattern BLOCK = Pattern.compile("(?s)<!-- generated: ([\\w-]+) -->.*?<!-- end -->");
    private static final String UPDATE =
            "mvn test -pl examples -am -Dtest=ReferencePagesTest -Dsurefire.failIfNoSpecifiedTests=false -Dreference.update";

    private PublishedSources sources;

    @BeforeAll
    void readSources() throws IOException {
        sources = PublishedSources.read();
    }

    @Test
    void theSettingsPageMatchesTheCode() throws Exception {
        compare("settings.md", new SettingsReference(sources).blocks());
    }

    @Test
    void theCliPageMatchesTheCode() throws IOException {
        compare("cli.md", CliReference.blocks());
    }

    @Test
    void theMetricsPageMatchesTheCode() throws IOException {
        compare("metrics.md", new MetricsReference(sources).blocks());
    }

    @Test
    void theErrorsPageMatchesTheCode() throws IOException {
        compare("errors.md", new ErrorsReference(sources).blocks());
    }

    @Test
    void theApplicationKitsPageMatchesTheCode() throws IOException {
        PublishedSources kit =
                PublishedSources.read(module -> module.artifactId().equals("tallystick-application"));
        Map<String, String> blocks = new SettingsReference(kit).kitBlocks();
        blocks.put("sign-in", new ErrorsReference(kit).signInErrors());

        compare(MavenModule.ROOT.resolve("examples/municipality/docs/kit/settings.md"), blocks);
    }

    private static void compare(String name, Map<String, String> blocks) throws IOException {
        compare(DOCUMENTS.resolve("reference").resolve(name), blocks);
    }

    private static void compare(Path page, Map<String, String> blocks) throws IOException {
        String committed = Files.readString(page).replace("\r\n", "\n");
        assertThat(BLOCK.matcher(committed).results().map(block -> block.group(1)))
                .as("the generated blocks that %s has a place for", page)
                .containsExactlyInAnyOrderElementsOf(blocks.keySet());

        String expected = BLOCK.matcher(committed)
                .replaceAll(block -> Matcher.quoteReplacement("<!-- generated: %s -->\n\n%s\n\n<!-- end -->"
                        .formatted(block.group(1), blocks.get(block.group(1)).strip())));
        if (Boolean.getBoolean("reference.update")) {
            Files.writeString(page, expected);
        }
        assertThat(page)
                .as("%s differs from the code; run: %s", page, UPDATE)
                .usingCharset("UTF-8")
                .hasContent(expected);
    }
}
