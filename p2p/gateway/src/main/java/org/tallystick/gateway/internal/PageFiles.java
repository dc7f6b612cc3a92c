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
            "/words.js",
            "/js/page/actions.js",
            "/js/page/columns.js",
            "/js/page/controls.js",
            "/js/page/elements.js",
            "/js/page/en.js",
            "/js/page/formats.js",
            "/js/page/forms.js",
            "/js/page/frame.js",
            "/js/page/health.js",
            "/js/page/nl.js",
            "/js/page/proofs.js",
            "/js/page/router.js",
            "/js/page/screens/account.js",
            "/js/page/screens/block.js",
            "/js/page/screens/blocks.js",
            "/js/page/screens/contract.js",
            "/js/page/screens/contracts.js",
            "/js/page/screens/governance.js",
            "/js/page/screens/key.js",
            "/js/page/screens/my-data.js",
            "/js/page/screens/nodes.js",
            "/js/page/screens/obstacle.js",
            "/js/page/screens/overview.js",
            "/js/page/screens/privacy.js",
            "/js/page/screens/rows.js",
            "/js/page/screens/search.js",
            "/js/page/screens/transaction.js",
            "/js/page/screens/trust.js",
            "/js/page/session.js",
            "/js/page/texts.js",
            "/js/page/values.js");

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
