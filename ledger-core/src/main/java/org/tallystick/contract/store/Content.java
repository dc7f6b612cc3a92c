package org.tallystick.contract.store;

import java.util.Optional;
import org.tallystick.contract.Published;
import org.tallystick.model.Bytes;
import org.tallystick.model.MaxBytes;

/**
 * The content of a log entry or the value of a key: either text, such as JSON, or bytes. It is stored unchanged, and every node
 * can read it. Immutable.
 *
 * @param text at most {@link #MAX_BYTES} bytes of UTF-8, without the character U+0000
 * @param bytes at most {@link #MAX_BYTES}
 */
public record Content(
        @Published Optional<@MaxBytes(Content.MAX_BYTES) String> text,
        @Published Optional<@MaxBytes(Content.MAX_BYTES) Bytes> bytes) {
    /** The maximum size, in bytes. */
    public static final int MAX_BYTES = 60_000;

    /** The maximum size of content that is also copied into an event, in bytes. */
    public static final int MAX_BYTES_IN_EVENT = 1_800;

    /** Requires exactly one of the two fields. */
    public Content {
        if (text.isPresent() == bytes.isPresent()) {
            throw new IllegalArgumentException("content has either text or bytes; set exactly one of them");
        }
    }

    /** Creates text content. */
    public static Content of(String text) {
        return new Content(Optional.of(text), Optional.empty());
    }

    /** Creates binary content. */
    public static Content of(Bytes bytes) {
        return new Content(Optional.empty(), Optional.of(bytes));
    }

    /**
     * Returns the text.
     *
     * @throws IllegalStateException if the content is binary
     */
    public String asText() {
        return text.orElseThrow(() -> new IllegalStateException("the content is binary; read it as bytes"));
    }

    /** Returns the bytes, or the text as UTF-8. */
    public Bytes asBytes() {
        return bytes.orElseGet(() -> Bytes.utf8(text.orElseThrow()));
    }

    int size() {
        return asBytes().size();
    }

    Optional<String> textForEvent() {
        return text.filter(present -> size() <= MAX_BYTES_IN_EVENT);
    }

    Optional<Bytes> bytesForEvent() {
        return bytes.filter(present -> size() <= MAX_BYTES_IN_EVENT);
    }
}
