package org.tallystick.examples.municipality.books;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.tallystick.node.NodeApplication.Option;
import org.tallystick.node.NodeApplication.Values;

/** Connection settings for an organisation's financial system. */
final class LinkSettings {
    private static final String FOLDER = "books.folder";
    private static final String URL = "books.url";
    private static final String SECRET_FILE = "books.secret-file";
    private static final String CERTIFICATE_FILE = "books.certificate-file";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** All default to empty. Without a folder or URL, entries remain pending on the ledger. */
    static final List<Option> OPTIONS = List.of(
            new Option(FOLDER, "", "The financial system's exchange folder, containing outgoing and incoming"),
            new Option(URL, "", "The financial system's URL, as an alternative to a folder"),
            new Option(SECRET_FILE, "", "File containing the bearer token for that URL"),
            new Option(CERTIFICATE_FILE, "", "PEM file containing the only certificates to trust for that URL"));

    private LinkSettings() {}

    /** Validates the settings without accessing the folder or network, so the node starts even if the financial system is down. */
    static Optional<FinanceLink> read(Values values) {
        if (values.text(URL).isEmpty()) {
            return file(values, FOLDER)
                    .map(folder -> new FolderFinanceLink(folder, InstantSource.system(), moment -> {}));
        }
        if (file(values, FOLDER).isPresent()) {
            throw values.wrong(FOLDER, "set a folder or an address, not both");
        }
        URI address = address(values);
        boolean isLoopback = address.getHost().matches("localhost|127(\\.\\d{1,3}){3}|\\[::1]");
        if (!isLoopback && !address.getScheme().equals("https")) {
            throw values.wrong(URL, "an address on another machine must begin with https://");
        }
        if (!isLoopback && file(values, SECRET_FILE).isEmpty()) {
            throw values.wrong(SECRET_FILE, "an address on another machine needs a secret");
        }
        Optional<SSLContext> trust = values.trust(CERTIFICATE_FILE);
        Optional<Supplier<String>> secret = file(values, SECRET_FILE).map(file -> () -> values.secret(SECRET_FILE));
        return Optional.of(new HttpFinanceLink(address, secret, trust, TIMEOUT));
    }

    private static Optional<Path> file(Values values, String key) {
        return values.text(key).isEmpty() ? Optional.empty() : Optional.of(values.path(key));
    }

    private static URI address(Values values) {
        String rule = "write https://HOST/PATH, without a user, a password or a query";
        try {
            URI address = new URI(values.text(URL).replaceFirst("/*$", "/"));
            if (address.getHost() == null || !address.toString().matches("https?://[^@?#]+")) {
                throw values.wrong(URL, rule);
            }
            return address;
        } catch (URISyntaxException e) {
            throw values.wrong(URL, rule);
        }
    }
}
