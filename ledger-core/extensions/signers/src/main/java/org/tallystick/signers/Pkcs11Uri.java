package org.tallystick.signers;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.model.Bytes;

/**
 * The parts of a {@code pkcs11:} URI (RFC 7512) that identify a key pair. Unsupported attributes are rejected.
 *
 * @param module the vendor's library
 * @param token what the token must report, by the names in {@link #TOKEN_ATTRIBUTES}
 * @param label of both keys
 * @param id of both keys
 * @param pinFile has the user's PIN as its first line
 */
record Pkcs11Uri(Path module, Map<String, String> token, Optional<Bytes> label, Optional<Bytes> id, Path pinFile) {
    static final String SCHEME = "pkcs11:";
    static final String PIN_SOURCE = "pin-source";
    static final List<String> TOKEN_ATTRIBUTES = List.of("token", "manufacturer", "model", "serial");

    private static final List<String> PATH_ATTRIBUTES =
            List.of("token", "manufacturer", "model", "serial", "object", "id", "type");

    /** Parses a URI, resolving relative paths against a directory. */
    static Pkcs11Uri parse(String address, Path directory) {
        if (address.contains("pin-value")) {
            throw new IllegalArgumentException(
                    "a PIN must not appear in a setting; put it into a file, and write pin-source=file:NAME");
        }
        String[] parts = address.substring(SCHEME.length()).split("\\?", 2);
        UriAttributes path = UriAttributes.parse(parts[0], ";", PATH_ATTRIBUTES);
        UriAttributes query =
                UriAttributes.parse(parts.length > 1 ? parts[1] : "", "&", List.of("module-path", PIN_SOURCE));
        if (path.bytes("object").isEmpty() && path.bytes("id").isEmpty()) {
            throw new IllegalArgumentException("the address needs object=LABEL or id=ID of the key");
        } else if (!path.text("type").orElse("private").equals("private")) {
            throw new IllegalArgumentException("the address must name a key of type=private");
        }
        Map<String, String> token = new TreeMap<>();
        TOKEN_ATTRIBUTES.forEach(name -> path.text(name).ifPresent(value -> token.put(name, value)));
        Path module = directory.resolve(query.required("module-path", "LIBRARY, after a ?"));
        String pinFile = query.required(PIN_SOURCE, "file:NAME, after a ?").replaceFirst("^file:(//(?=/))?", "");
        return new Pkcs11Uri(module, token, path.bytes("object"), path.bytes("id"), directory.resolve(pinFile));
    }
}
