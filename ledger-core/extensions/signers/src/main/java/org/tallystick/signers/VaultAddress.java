package org.tallystick.signers;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The components of {@code vault:https://HOST:PORT/MOUNT/keys/NAME?token-file=FILE}.
 *
 * @param server the server URL, without a path
 * @param mount the transit engine's mount path
 * @param key the key name
 * @param version the key version; always sent, so that a rotation cannot silently change the key
 * @param tokenFile a file with the token on its first line
 * @param caFile a PEM file of trusted certificates; empty for the JDK's trust store
 * @param namespace empty for the root namespace
 */
record VaultAddress(
        URI server,
        String mount,
        String key,
        int version,
        Path tokenFile,
        Optional<Path> caFile,
        Optional<String> namespace) {
    static final String SCHEME = "vault:";
    static final String TOKEN_FILE = "token-file";

    private static final String NAME = "\\w[\\w.-]*";
    private static final String NAMES = NAME + "(?:/" + NAME + ")*";
    private static final Pattern URI_PATTERN = Pattern.compile(SCHEME
            + "(?<server>(?<scheme>https?)://(?<host>[A-Za-z0-9.-]+|\\[[0-9A-Fa-f:]+])(?::[0-9]{1,5})?)"
            + "(?:/v1)?/(?<mount>" + NAMES + ")/keys/(?<key>" + NAME + ")(?:\\?(?<query>.*))?");
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.[0-9]{1,3}){3}|\\[::1]");

    /** Parses a URI, resolving relative paths against a directory. */
    static VaultAddress parse(String address, Path directory) {
        Matcher parts = URI_PATTERN.matcher(address);
        if (!parts.matches()) {
            throw new IllegalArgumentException("expected vault:https://HOST:PORT/MOUNT/keys/NAME?token-file=FILE");
        }
        if (parts.group("scheme").equals("http")
                && !LOOPBACK.matcher(parts.group("host")).matches()) {
            throw new IllegalArgumentException("a Vault on another machine needs https to protect its token");
        }
        UriAttributes query = UriAttributes.parse(
                Optional.ofNullable(parts.group("query")).orElse(""),
                "&",
                List.of(TOKEN_FILE, "version", "ca-file", "namespace"));
        String version = query.text("version").orElse("1");
        if (!version.matches("[1-9][0-9]{0,8}")) {
            throw new IllegalArgumentException("the version of a key is a number from 1");
        } else if (!query.text("namespace").orElse("root").matches(NAMES + "/?")) {
            throw new IllegalArgumentException("a namespace is names with slashes between them");
        }
        return new VaultAddress(
                URI.create(parts.group("server")),
                parts.group("mount"),
                parts.group("key"),
                Integer.parseInt(version),
                directory.resolve(query.required(TOKEN_FILE, "FILE, after a ?")),
                query.text("ca-file").map(directory::resolve),
                query.text("namespace"));
    }
}
