package org.tallystick.application;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.tallystick.application.internal.json.TypedJson;
import org.tallystick.application.internal.pages.AccentColour;
import org.tallystick.crypto.Sha256;
import org.tallystick.node.NodeApplication.Option;
import org.tallystick.node.NodeApplication.Values;

/**
 * An organisation's logo, colours, and privacy and accessibility statements, and the display names of the ledger's
 * organisations. All are optional settings, which are read once, when the node starts.
 */
public final class Branding {
    private static final Option LOGO = new Option("brand.logo", "", "An SVG or PNG file, for pages and letters");
    private static final Option COLOUR =
            new Option("brand.colour", "", "The colour of links, buttons and letterheads, such as #154273");
    private static final Option DARK_MODE_COLOUR =
            new Option("brand.dark-mode-colour", "", "The brand colour on dark pages; a tint of it if empty");
    private static final Option PRIVACY =
            new Option("brand.privacy", "", "The privacy statement: an https:// address or an HTML file");
    private static final Option ACCESSIBILITY =
            new Option("brand.accessibility", "", "The accessibility statement: an https:// address or an HTML file");
    private static final Option NAMES =
            new Option("brand.names", "", "The display names of the ledger's organisations, as ID=NAME; ID=NAME");

    /** The settings, for the application's own options. */
    public static final List<Option> OPTIONS = List.of(LOGO, COLOUR, DARK_MODE_COLOUR, PRIVACY, ACCESSIBILITY, NAMES);

    private static final int MAX_FILE_BYTES = 1 << 20;

    private Branding() {}

    /**
     * Returns the files that brand the kit's pages. Pass them to {@link Definition#files} after the application's own.
     *
     * @param names display names by organisation id, for those that {@code brand.names} omits
     * @throws org.tallystick.node.SettingException if a file cannot be used, or a colour lacks the contrast of WCAG level AA
     */
    public static Map<String, URL> files(Values values, Map<String, String> names) {
        Map<String, URL> files = new HashMap<>();
        Map<String, Object> settings = new TreeMap<>();
        Map<String, String> allNames = new TreeMap<>(names);
        allNames.putAll(values.read(NAMES.key(), Branding::parseNames));
        settings.put("names", allNames);
        if (!values.text(LOGO.key()).isEmpty()) {
            settings.put("logo", addFile(values, LOGO, List.of("svg", "png"), files));
        }
        for (Option statement : List.of(PRIVACY, ACCESSIBILITY)) {
            String given = values.text(statement.key());
            if (given.contains("://")) {
                settings.put(nameOf(statement), values.read(statement.key(), Branding::checkedAddress));
            } else if (!given.isEmpty()) {
                settings.put(nameOf(statement), addFile(values, statement, List.of("html"), files));
            }
        }
        files.put("kit/brand-settings.js", inMemory("export default " + TypedJson.write(settings) + ";\n"));
        files.put("kit/brand.css", inMemory(styleSheet(values)));
        return Map.copyOf(files);
    }

    private static String nameOf(Option option) {
        return option.key().substring("brand.".length());
    }

    private static Map<String, String> parseNames(String setting) {
        Map<String, String> names = new HashMap<>();
        for (String entry : setting.isEmpty() ? new String[0] : setting.split(";")) {
            String[] parts = entry.split("=", 2);
            if (parts.length < 2 || parts[0].isBlank() || parts[1].isBlank()) {
                throw new IllegalArgumentException("expected ID=NAME; ID=NAME, not \"" + entry.strip() + "\"");
            }
            names.put(parts[0].strip(), parts[1].strip());
        }
        return names;
    }

    private static String checkedAddress(String typed) {
        if (!typed.startsWith("https://") || URI.create(typed).getHost() == null) {
            throw new IllegalArgumentException("an address must begin with https:// and a host name");
        }
        return typed;
    }

    /** Returns the path at which the file is served. */
    private static String addFile(Values values, Option option, List<String> extensions, Map<String, URL> files) {
        Path file = values.path(option.key());
        String extension = file.toString().replaceFirst(".*\\.", "").toLowerCase(Locale.ROOT);
        if (!extensions.contains(extension)) {
            throw values.wrong(option.key(), "the file's name must end with ." + String.join(" or .", extensions));
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(MAX_FILE_BYTES + 1);
            if (content.length == 0 || content.length > MAX_FILE_BYTES) {
                throw values.wrong(option.key(), file + " is empty or larger than 1 MiB");
            }
            String path = nameOf(option) + "." + extension;
            files.put(path, inMemory(content));
            return path;
        } catch (IOException e) {
            throw values.wrong(option.key(), file + " does not exist or cannot be read");
        }
    }

    private static String styleSheet(Values values) {
        boolean hasDark = !values.text(DARK_MODE_COLOUR.key()).isEmpty();
        if (values.text(COLOUR.key()).isEmpty()) {
            if (hasDark) {
                throw values.wrong(COLOUR.key(), "it is needed with " + DARK_MODE_COLOUR.key());
            }
            return "";
        }
        AccentColour light = values.read(COLOUR.key(), AccentColour::forLightPages);
        AccentColour dark =
                hasDark ? values.read(DARK_MODE_COLOUR.key(), AccentColour::forDarkPages) : light.tintForDarkPages();
        return ":root { --accent: " + light.hex() + "; --letterhead: " + light.hex() + "; }\n"
                + "@media screen and (prefers-color-scheme: dark) { :root { --accent: " + dark.hex() + "; } }\n";
    }

    private static URL inMemory(String text) {
        return inMemory(text.getBytes(StandardCharsets.UTF_8));
    }

    /** The URL contains the content's hash, because the gateway compares files by URL. Java 17 has only this constructor. */
    @SuppressWarnings("deprecation")
    private static URL inMemory(byte[] content) {
        URLStreamHandler handler = new URLStreamHandler() {
            @Override
            protected URLConnection openConnection(URL url) {
                return new URLConnection(url) {
                    @Override
                    public void connect() {}

                    @Override
                    public InputStream getInputStream() {
                        return new ByteArrayInputStream(content);
                    }
                };
            }
        };
        try {
            return new URL("memory", "", -1, Sha256.hash(content).toHex(), handler);
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(e);
        }
    }
}
