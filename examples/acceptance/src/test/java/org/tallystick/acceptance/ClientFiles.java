package org.tallystick.acceptance;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fills a folder in which Node or a browser can use the JavaScript client. */
final class ClientFiles {
    private static final Path MANIFEST = Path.of("../../ledger-core/server/gateway/src/main/npm/package.json");
    private static final Path SCRIPTS = Path.of("src/test/js");
    private static final Pattern IMPORT = Pattern.compile("from '(\\./[\\w/-]+\\.js)';");

    private ClientFiles() {}

    /**
     * Downloads the client's modules from a gateway. The folder also gets the manifest of the npm package, so that a
     * script in it can import {@code tallystick}, and the named scripts of {@code src/test/js}.
     */
    static void install(URI gateway, Path folder, String... scripts) throws IOException {
        download(gateway.resolve("/tallystick.js"), folder);
        Files.copy(MANIFEST, folder.resolve("package.json"));
        for (String script : scripts) {
            Files.copy(SCRIPTS.resolve(script), folder.resolve(script));
        }
    }

    /** Downloads a module and all that it imports. */
    private static void download(URI module, Path folder) throws IOException {
        Path file = folder.resolve(module.getPath().substring(1));
        if (Files.exists(file)) {
            return;
        }
        Files.createDirectories(file.getParent());
        try (InputStream in = module.toURL().openStream()) {
            Files.copy(in, file);
        }
        Matcher imported = IMPORT.matcher(Files.readString(file));
        while (imported.find()) {
            download(module.resolve(imported.group(1)), folder);
        }
    }
}
