package org.tallystick.gateway;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.GZIPOutputStream;
import org.tallystick.model.Bytes;

/** The files of the page, from the jar. Each is read and compressed once. Thread-safe. */
final class PageFiles {
    static final List<String> PATHS = List.of(
            "/",
            "/page.css",
            "/icon.svg",
            "/tallystick.js",
            "/page.js",
            "/parts.js",
            "/views.js",
            "/forms.js",
            "/data.js",
            "/words.js");

    private static final Map<String, String> TYPES =
            Map.of("html", "text/html", "css", "text/css", "js", "text/javascript", "svg", "image/svg+xml");

    private final Map<String, HttpAnswer> loaded = new ConcurrentHashMap<>();

    boolean has(String path) {
        return PATHS.contains(path);
    }

    HttpAnswer serve(GatewayRequest request) {
        String name = request.path.equals("/") ? "index.html" : request.path.substring(1);
        boolean gzip = request.headers.get("accept-encoding", "").contains("gzip");
        return loaded.computeIfAbsent(name + gzip, unused -> load(name, gzip));
    }

    private static HttpAnswer load(String name, boolean gzip) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (InputStream in = PageFiles.class.getResourceAsStream(name);
                OutputStream out = gzip ? new GZIPOutputStream(bytes) : bytes) {
            in.transferTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new HttpAnswer(
                200, TYPES.get(name.split("\\.")[1]) + "; charset=utf-8", Bytes.wrap(bytes.toByteArray()), gzip);
    }
}
