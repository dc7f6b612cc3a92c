package org.tallystick.internal.limiter.text;

import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Objects;
import java.util.UUID;
import org.tallystick.model.SafeText;

/** Substitutes for conversions between text and bytes. The default charset is UTF-8, as from Java 18. */
public final class Encodings {
    private static final int MAX_BYTES_PER_CHARACTER = 3;

    private Encodings() {}

    public static Charset forName(String name) {
        return switch (Strings.toUpperCase(name.length() > 16 || !name.chars().allMatch(c -> c < 128) ? "" : name)) {
            case "UTF-8", "UTF8" -> StandardCharsets.UTF_8;
            case "US-ASCII", "ASCII" -> StandardCharsets.US_ASCII;
            case "ISO-8859-1" -> StandardCharsets.ISO_8859_1;
            default ->
                throw Metering.unsupported(
                        "uses the charset " + SafeText.line(name, 16) + "; use UTF-8, US-ASCII or ISO-8859-1");
        };
    }

    public static byte[] getBytes(String text) {
        return getBytes(text, StandardCharsets.UTF_8);
    }

    public static byte[] getBytes(String text, String charset) {
        return getBytes(text, forName(charset));
    }

    public static byte[] getBytes(String text, Charset charset) {
        Metering.allocate((long) MAX_BYTES_PER_CHARACTER * text.length());
        return text.getBytes(charset);
    }

    public static String newString(byte[] bytes) {
        return newString(bytes, StandardCharsets.UTF_8);
    }

    public static String newString(byte[] bytes, String charset) {
        return newString(bytes, forName(charset));
    }

    public static String newString(byte[] bytes, Charset charset) {
        return newString(bytes, 0, bytes.length, charset);
    }

    public static String newString(byte[] bytes, int from, int count, Charset charset) {
        Objects.requireNonNull(charset);
        Objects.checkFromIndexSize(from, count, bytes.length);
        Metering.allocate(2L * count);
        return new String(bytes, from, count, charset);
    }

    public static String formatHex(HexFormat format, byte[] bytes) {
        Metering.steps(2L * bytes.length);
        Metering.allocate((2L + format.delimiter().length()) * bytes.length);
        return format.formatHex(bytes);
    }

    public static byte[] parseHex(HexFormat format, CharSequence text) {
        Metering.steps(text.length());
        Metering.allocate(text.length());
        return format.parseHex(text);
    }

    /** A UUID of version 3, from RFC 9562. */
    public static UUID nameUUIDFromBytes(byte[] name) {
        ByteBuffer hash = ByteBuffer.wrap(ContractDigest.getInstance("MD5").digest(name));
        return new UUID((hash.getLong() & ~0xF000L) | 0x3000L, (hash.getLong() & (-1L >>> 2)) | Long.MIN_VALUE);
    }
}
