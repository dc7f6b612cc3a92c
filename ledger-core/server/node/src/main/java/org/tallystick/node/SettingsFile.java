package org.tallystick.node;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.tallystick.internal.common.files.InputFiles;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.Experimental;

/**
 * The values in a node's or tenant's settings file.
 *
 * @param ofApplication by their names after {@code application.}
 */
@Experimental
public record SettingsFile(Map<Setting, String> own, Map<String, String> ofApplication) {
    /** The name of the settings file. */
    public static final String NAME = "tallystick.properties";

    private static final String APPLICATION_KEYS = "application.";
    private static final String APPLICATION_VARIABLES = "TALLYSTICK_APPLICATION_";
    private static final Pattern UNESCAPED_WINDOWS_PATH =
            Pattern.compile("(?m)^\\h*[\\w.-]+\\h*[=:]\\h*([A-Za-z]:|\\.\\.?)\\\\[^\\\\\\r\\n]");
    private static final String BACKSLASH_ADVICE =
            " has a single backslash, which starts an escape sequence; write a path with / or with doubled backslashes";

    /** Copies the maps. */
    public SettingsFile {
        own = Map.copyOf(own);
        ofApplication = Map.copyOf(ofApplication);
    }

    /** Groups values by key; environment variables take precedence. Throws on an unknown key. */
    public static SettingsFile of(
            Map<String, String> values, Map<String, String> environment, ExtensionRegistry extensions) {
        extensions.requireExtensionsFor(
                "", key -> values.containsKey(key) || environment.containsKey(Setting.variableOf(key)));
        SortedMap<String, String> rest = new TreeMap<>(values);
        Map<Setting, String> own = new HashMap<>();
        for (Setting setting : extensions.settings()) {
            String value = environment.getOrDefault(setting.variable(), rest.remove(setting.key()));
            if (value != null) {
                own.put(setting, value);
            }
        }
        Map<String, String> ofApplication = new HashMap<>();
        rest.forEach((key, value) -> {
            if (!key.startsWith(APPLICATION_KEYS)) {
                throw SettingException.unknown(
                        key, extensions.settings().stream().map(Setting::key).toList());
            }
            ofApplication.put(key.substring(APPLICATION_KEYS.length()), value);
        });
        environment.forEach((name, value) -> {
            if (name.startsWith(APPLICATION_VARIABLES)) {
                ofApplication.put(name.substring(APPLICATION_VARIABLES.length()), value);
            }
        });
        return new SettingsFile(own, ofApplication);
    }

    /** Returns a copy with the given value set. */
    public SettingsFile with(Setting setting, String value) {
        Map<Setting, String> changed = new HashMap<>(own);
        changed.put(setting, value);
        return new SettingsFile(changed, ofApplication);
    }

    /** Reads the settings file in a directory; empty if the file does not exist. */
    public static SortedMap<String, String> read(Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        Properties properties = new Properties();
        try {
            String withoutByteOrderMark =
                    InputFiles.readText(file, StandardCharsets.UTF_8).replaceFirst("^\\uFEFF", "");
            requireEscapedPaths(file, withoutByteOrderMark);
            properties.load(new StringReader(withoutByteOrderMark));
        } catch (NoSuchFileException e) {
            // The file is optional, but a dangling link indicates that one is expected.
            if (Files.isSymbolicLink(file)) {
                throw new SettingException(file + " is a link to a file that does not exist");
            }
        } catch (IllegalArgumentException e) { // a malformed Unicode escape
            throw new SettingException(file + BACKSLASH_ADVICE);
        } catch (CharacterCodingException e) {
            throw new SettingException(file + " is not valid UTF-8; convert it, as with iconv");
        }
        SortedMap<String, String> values = new TreeMap<>();
        properties.stringPropertyNames().forEach(key -> values.put(key, properties.getProperty(key)));
        return values;
    }

    /** {@link Properties} would silently drop the backslashes of a Windows path, and so name another file. */
    private static void requireEscapedPaths(Path file, String text) {
        if (UNESCAPED_WINDOWS_PATH.matcher(text).find()) {
            throw new SettingException(file + BACKSLASH_ADVICE);
        }
    }

    /** Atomically replaces the file in a directory, writing one line per value. */
    public static void write(Path directory, Map<String, String> values) throws IOException {
        Properties properties = new Properties();
        properties.putAll(values);
        StringWriter text = new StringWriter();
        properties.store(text, null);
        AtomicFiles.replaceText(
                directory.resolve(NAME),
                text.toString()
                        .lines()
                        .filter(line -> !line.startsWith("#")) // the date
                        .sorted()
                        .map(line -> line + "\n")
                        .collect(Collectors.joining()));
    }
}
