package org.tallystick.signers;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.model.Bytes;

/**
 * The percent-encoded {@code name=value} pairs of a key URI. Error messages never include the URI, which may contain a PIN by
 * mistake.
 */
record UriAttributes(Map<String, Bytes> values) {
    /** Rejects unknown and duplicate names. */
    static UriAttributes parse(String text, String separator, List<String> known) {
        Map<String, Bytes> values = new HashMap<>();
        for (String pair : text.isEmpty() ? new String[0] : text.split(separator, -1)) {
            String[] parts = pair.split("=", 2);
            if (parts.length < 2 || !known.contains(parts[0])) {
                throw new IllegalArgumentException("attribute " + (values.size() + 1)
                        + " is not NAME=VALUE with one of " + known + ", with " + separator + " between them");
            } else if (values.put(parts[0], decode(parts[0], parts[1])) != null) {
                throw new IllegalArgumentException("the address has " + parts[0] + " twice");
            }
        }
        return new UriAttributes(Map.copyOf(values));
    }

    private static Bytes decode(String name, String encoded) {
        if (encoded.isEmpty()) {
            throw new IllegalArgumentException("the address has an empty " + name);
        }
        String[] pieces = encoded.split("%", -1);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(pieces[0].getBytes(StandardCharsets.UTF_8));
        for (String piece : List.of(pieces).subList(1, pieces.length)) {
            if (!piece.matches("(?s)\\p{XDigit}{2}.*")) {
                throw new IllegalArgumentException("two hexadecimal digits must follow each % in " + name);
            }
            bytes.write(HexFormat.fromHexDigits(piece, 0, 2));
            bytes.writeBytes(piece.substring(2).getBytes(StandardCharsets.UTF_8));
        }
        return Bytes.wrap(bytes.toByteArray());
    }

    Optional<Bytes> bytes(String name) {
        return Optional.ofNullable(values.get(name));
    }

    Optional<String> text(String name) {
        return bytes(name).map(value -> new String(value.toArray(), StandardCharsets.UTF_8));
    }

    String required(String name, String meaning) {
        return text(name).orElseThrow(() -> new IllegalArgumentException("the address needs " + name + "=" + meaning));
    }
}
