package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.node.ExtensionRegistry;
import org.tallystick.node.Setting;
import picocli.CommandLine.Model.CommandSpec;

/** Keeps the table of experimental features in the compatibility reference in agreement with the marks that users see. */
@Tag("slow")
class ExperimentalFeaturesTest {
    private static final Path REFERENCE = Path.of("../../docs/reference");
    private static final String TEXT_MARK = "(experimental)";
    private static final String ANNOTATION = "@Experimental ";
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final Pattern LINK = Pattern.compile("]\\(([^)#]+)\\)");
    private static final Pattern SECTION_LINK = Pattern.compile("]\\(([^)#]+#[^)]+)\\)");
    private static final Pattern TYPE = Pattern.compile("(?:class|record|interface|enum) (\\w+)");

    private enum Column {
        FEATURE,
        JAVA_API,
        COMMANDS,
        SETTINGS
    }

    @Test
    void theListedCommandsAndOptionsAreThoseThatTheHelpMarks() throws IOException {
        Set<String> listed = listed(Column.COMMANDS, CODE);
        Set<String> marked = new TreeSet<>();
        Set<String> unmarked = new TreeSet<>();
        for (CommandSpec command : withSubcommands(new CommandSyntax().root()).toList()) {
            (isMarked(command.usageMessage().description()) ? marked : unmarked).add(command.name());
            command.options()
                    .forEach(option -> (isMarked(option.description()) ? marked : unmarked).add(option.longestName()));
        }

        assertThat(marked).isEqualTo(listed);
        assertThat(unmarked).doesNotContainAnyElementsOf(listed);
    }

    @Test
    void theListedSettingsAreThoseWhoseDescriptionsAreMarked() throws IOException {
        assertThat(ExtensionRegistry.discover().settings())
                .filteredOn(setting -> isMarked(setting.meaning()))
                .extracting(Setting::key)
                .containsExactlyInAnyOrderElementsOf(listed(Column.SETTINGS, CODE));
    }

    /**
     * The Javadoc of a type does not show the annotations of its package, so each type needs its own. {@code StableApiTest} decides
     * about the types that belong to no listed feature.
     */
    @Test
    void everyTypeOfTheListedJavaApiIsAnnotated() throws IOException {
        Set<String> listed = listed(Column.JAVA_API, CODE);
        Set<String> used = new TreeSet<>();
        for (ApiType type : publicTypes()) {
            List<String> entries = listed.stream()
                    .filter(entry -> (type.name() + ".").startsWith(entry + "."))
                    .toList();
            used.addAll(entries);
            if (!entries.isEmpty() && !entries.contains("testkit")) {
                assertThat(type.isAnnotated())
                        .as("@Experimental on %s", type.name())
                        .isTrue();
            }
        }

        assertThat(used).isEqualTo(listed);
    }

    @Test
    void thePagesOfTheListedFeaturesStartWithAWarning() throws IOException {
        for (String page : listed(Column.FEATURE, LINK)) {
            assertThat(Files.readAllLines(REFERENCE.resolve(page)).subList(0, 5))
                    .as(page)
                    .anyMatch(line -> line.startsWith("> **Experimental.**"));
        }
    }

    @Test
    void theSectionsOfTheListedFeaturesStartWithAWarning() throws IOException {
        for (String link : listed(Column.FEATURE, SECTION_LINK)) {
            String[] target = link.split("#");
            assertThat(Files.readAllLines(REFERENCE.resolve(target[0])).stream()
                            .dropWhile(line -> !line.replace(' ', '-').equalsIgnoreCase("##-" + target[1]))
                            .skip(2)
                            .takeWhile(line -> !line.isBlank()))
                    .as("the first paragraph of %s", link)
                    .anyMatch(line -> line.contains("compatibility.md#experimental-features"));
        }
    }

    /** A top-level type, named relative to {@code org.tallystick}. */
    private record ApiType(String name, boolean isAnnotated) {}

    /** Reads the API listings, which {@code PublicApiTest} compares with the sources. */
    private static List<ApiType> publicTypes() throws IOException {
        List<ApiType> types = new ArrayList<>();
        for (String listing : matches(LINK, compatibilityReference())) {
            String prefix = "";
            for (String line :
                    listing.endsWith("api.txt") ? Files.readAllLines(REFERENCE.resolve(listing)) : List.<String>of()) {
                if (line.replace(ANNOTATION, "").startsWith("package ")) {
                    prefix = (line.substring(line.lastIndexOf(' ') + 1) + ".").replace("org.tallystick.", "");
                } else if (!line.startsWith(" ") && TYPE.matcher(line).find()) {
                    types.add(new ApiType(prefix + matches(TYPE, line).get(0), line.contains(ANNOTATION)));
                }
            }
        }
        return types;
    }

    private static Set<String> listed(Column column, Pattern entry) throws IOException {
        String reference = compatibilityReference();
        Set<String> entries = new TreeSet<>();
        reference
                .substring(reference.indexOf("## Experimental features"))
                .lines()
                .dropWhile(line -> !line.startsWith("|"))
                .takeWhile(line -> line.startsWith("|"))
                .forEach(row -> entries.addAll(matches(entry, row.split("\\|", -1)[column.ordinal() + 1])));
        assertThat(entries).as("entries in the column %s", column).isNotEmpty();
        return entries;
    }

    private static String compatibilityReference() throws IOException {
        return Files.readString(REFERENCE.resolve("compatibility.md"));
    }

    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }

    private static Stream<CommandSpec> withSubcommands(CommandSpec command) {
        return Stream.concat(
                Stream.of(command),
                command.subcommands().values().stream().flatMap(child -> withSubcommands(child.getCommandSpec())));
    }

    private static boolean isMarked(String... description) {
        return String.join(" ", description).contains(TEXT_MARK);
    }
}
