package org.tallystick.gateway.internal;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.tallystick.gateway.HttpGateway;
import org.tallystick.gateway.WebApplication;
import org.tallystick.model.Bytes;

/** The files of the page, from the jar. Each is read and compressed once. Thread-safe. */
public final class PageFiles {
    public static final List<String> PATHS = List.of(
            "/",
            "/page.css",
            "/icon.svg",
            "/tallystick.js",
            "/js/client/built-in.js",
            "/js/client/bytes.js",
            "/js/client/claims.js",
            "/js/client/client.js",
            "/js/client/connection.js",
            "/js/client/errors.js",
            "/js/client/finality.js",
            "/js/client/genesis.js",
            "/js/client/keys.js",
            "/js/client/objects.js",
            "/js/client/proofs.js",
            "/js/client/signing.js",
            "/js/client/streams.js",
            "/js/client/submission.js",
            "/js/client/values.js",
            "/page.js",
            "/parts.js",
            "/views.js",
            "/quotas.js",
            "/trust.js",
            "/forms.js",
            "/data.js",
            "/words.js");

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html", "css", "text/css", "js", "text/javascript", "svg", "image/svg+xml", "csv", "text/csv");

    private final Map<String, HttpAnswer> loaded = new ConcurrentHashMap<>();

    private final Map<String, URL> sources = new HashMap<>();

    PageFiles(Optional<WebApplication> application) {
        PATHS.stream()
                .map(PageFiles::fileOf)
                .forEach(path -> sources.put(path, HttpGateway.class.getResource(path.substring(1))));
        application.ifPresent(own -> own.files().forEach((name, source) -> {
            if (source == null || typeOf(name) == null) {
                throw new IllegalArgumentException(
                        "the file " + name + " must exist and end in one of " + TYPES.keySet());
            }
            sources.put(Route.APP + name, source);
        }));
    }

    private static String fileOf(String path) {
        return path.endsWith("/") ? path + "index.html" : path;
    }

    private static String typeOf(String name) {
        return TYPES.get(name.substring(name.lastIndexOf('.') + 1));
    }

    boolean has(String path) {
        return sources.containsKey(fileOf(path));
    }

    HttpAnswer serve(GatewayRequest request) {
        String name = fileOf(request.path);
        boolean gzip = acceptsGzip(request.headers.get("accept-encoding", ""));
        return loaded.computeIfAbsent(name + gzip, unused -> load(name, gzip));
    }

    /** A weight of 0 refuses a coding (RFC 9110, section 12.4.2). */
    private static boolean acceptsGzip(String codings) {
        return Stream.of(codings.toLowerCase(Locale.ROOT).replace(" ", "").split(","))
                .anyMatch(coding -> coding.startsWith("gzip") && !coding.matches("gzip;q=0[.0]*"));
    }

    private HttpAnswer load(String name, boolean gzip) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (InputStream in = sources.get(name).openStream();
                OutputStream out = gzip ? new GZIPOutputStream(bytes) : bytes) {
            in.transferTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new HttpAnswer(200, typeOf(name) + "; charset=utf-8", Bytes.wrap(bytes.toByteArray()), gzip);
    }
}
