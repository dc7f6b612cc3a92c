package org.tallystick.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PagesTest {
    private static final List<String> FILES = List.of(
            "pages/app.js",
            "pages/app.css",
            "pages/desk/loans/en.js",
            "pages/Library.class",
            "pages/service.p12",
            "pages/.hidden/old.js",
            "pages-of-others/other.js",
            "above.js");

    @TempDir
    private Path directory;

    private static void assertFindsThePages(URL file) throws IOException {
        Map<String, URL> found = Pages.beside(file);
        assertThat(found).containsKeys("index.html", "offline.js", "kit/kit.js");
        assertThat(found.keySet())
                .filteredOn(name -> !Pages.ofKit().containsKey(name))
                .containsExactlyInAnyOrder("app.js", "desk/loans/en.js");
        assertThat(Pages.under("library", file))
                .containsOnlyKeys("library/app.js", "library/app.css", "library/desk/loans/en.js");
        for (String name : List.of("app.css", "desk/loans/en.js")) {
            URLConnection connection = found.get(name).openConnection();
            connection.setUseCaches(false);
            try (InputStream content = connection.getInputStream()) {
                assertThat(content).hasContent("pages/" + name);
            }
        }
    }

    @Test
    void findsThePagesInADirectory() throws IOException {
        Path root = directory.resolve("with space");
        for (String name : FILES) {
            Files.createDirectories(root.resolve(name).getParent());
            Files.writeString(root.resolve(name), name);
        }
        assertFindsThePages(root.resolve("pages/app.js").toUri().toURL());
    }

    @Test
    void findsThePagesInAJarThatListsNoFolders() throws IOException {
        Path jar = directory.resolve("with space.jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (String name : FILES) {
                out.putNextEntry(new ZipEntry(name));
                out.write(name.getBytes(StandardCharsets.UTF_8));
            }
        }
        assertFindsThePages(URI.create("jar:" + jar.toUri() + "!/pages/app.js").toURL());
    }

    @Test
    void aMissingResourceIsNamedAsTheCause() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Pages.beside(null))
                .withMessageContaining("resources");
    }
}
