package org.tallystick.application;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Discovers the static files of an application's web UI in a jar or directory. */
public final class Pages {
    /** Matches only servable files with plain names: no classes, keys, settings or hidden files. */
    private static final Pattern SERVED = Pattern.compile("([\\w-]+/)*\\w[\\w.-]*\\.(html|css|js|svg|csv)");

    private Pages() {}

    /** The kit's own files by their paths under {@code /app/}: {@code kit/}, and a plain {@code index.html} and {@code app.css}. */
    public static Map<String, URL> ofKit() {
        return Map.copyOf(filesNextTo(Pages.class.getResource("pages/index.html")));
    }

    /**
     * The kit's files, and all html, css, js, svg and csv files in and below the folder of one file. All of them become public.
     * A file of the application overrides the kit's file with the same path.
     *
     * @param file such as {@code Library.class.getResource("pages/app.js")}
     * @throws IllegalArgumentException if the file is null, as it is for a resource that is missing
     * @throws UncheckedIOException if the folder cannot be read
     */
    public static Map<String, URL> beside(URL file) {
        Map<String, URL> files = new HashMap<>(ofKit());
        files.putAll(filesNextTo(file));
        return Map.copyOf(files);
    }

    /**
     * Returns the files that {@link #beside} finds, excluding the kit's, in a separate folder. Intended for a library's
     * modules.
     *
     * @param folder such as {@code ballot}
     */
    public static Map<String, URL> under(String folder, URL file) {
        Map<String, URL> files = new HashMap<>();
        filesNextTo(file).forEach((name, address) -> files.put(folder + "/" + name, address));
        return Map.copyOf(files);
    }

    private static Map<String, URL> filesNextTo(URL file) {
        if (file == null) {
            throw new IllegalArgumentException("the application's page file is not among its resources");
        }
        try {
            List<String> names = file.getProtocol().equals("jar")
                    ? namesInJar((JarURLConnection) file.openConnection())
                    : namesBelow(Path.of(file.toURI()).getParent());
            Map<String, URL> files = new HashMap<>();
            for (String name : names) {
                if (SERVED.matcher(name).matches()) {
                    files.put(name, resolve(file, name));
                }
            }
            return files;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list the pages next to " + file, e);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("cannot list the pages next to " + file, e);
        }
    }

    /** Only this constructor preserves the URL's handler, which nested jars need. */
    @SuppressWarnings("deprecation")
    private static URL resolve(URL file, String name) throws IOException {
        return new URL(file, name);
    }

    private static List<String> namesInJar(JarURLConnection connection) throws IOException {
        String entry = connection.getEntryName();
        String folder = entry.substring(0, entry.lastIndexOf('/') + 1);
        connection.setUseCaches(false); // a cached jar is shared with the host, and must not be closed
        try (JarFile jar = connection.getJarFile()) {
            return jar.stream()
                    .map(JarEntry::getName)
                    .filter(name -> name.startsWith(folder))
                    .map(name -> name.substring(folder.length()))
                    .toList();
        }
    }

    private static List<String> namesBelow(Path folder) throws IOException {
        String separator = folder.getFileSystem().getSeparator();
        try (Stream<Path> paths = Files.walk(folder)) {
            return paths.filter(Files::isRegularFile)
                    .map(path -> folder.relativize(path).toString().replace(separator, "/"))
                    .toList();
        }
    }
}
