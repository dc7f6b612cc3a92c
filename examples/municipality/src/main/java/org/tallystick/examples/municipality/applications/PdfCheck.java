package org.tallystick.examples.municipality.applications;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * Checks that an upload is a complete PDF without scripts, embedded files or encryption. It scans the file instead of parsing it,
 * so that time and memory are bounded for any input. It is no virus scanner.
 */
final class PdfCheck {
    private static final int MAX_INFLATED_BYTES = 4 << 20;
    private static final int MAX_OBJECT_STREAMS = 1_000;
    private static final int MAX_TRAILER_BYTES = 1_024;
    private static final int MAX_DICTIONARY_BYTES = 256;
    private static final int BUFFER_BYTES = 8_192;

    private static final Pattern HEADER = Pattern.compile("%PDF-[12]\\.\\d");
    private static final Pattern TRAILER = Pattern.compile("startxref\\s+(\\d{1,9})\\s+%%EOF[\\s\\x00]*\\z");
    private static final Pattern CROSS_REFERENCE = Pattern.compile("\\s{0,4}(xref|\\d{1,9}\\s\\d{1,5}\\sobj)");
    private static final Pattern STREAM = Pattern.compile("stream\\r?\\n");

    /** The dictionary of an object stream whose only filter is one Flate, so that {@link #inflate} sees what a viewer sees. */
    private static final Pattern PLAIN_DICTIONARY = Pattern.compile(
            "obj\\s*<<(?=[^>]*/Filter)(?:\\s*(?:/Type\\s*/ObjStm|/Filter\\s*(?:/FlateDecode|\\[\\s*/FlateDecode\\s*])"
                    + "|/(?:N|First|Length|Extends)\\s+\\d+(?:\\s+\\d+\\s+R)?)){1,6}\\s*>>\\s*stream\\r?\\n\\z");

    private static final Pattern OBJECT_STREAM = anyName("ObjStm");
    private static final Pattern CATALOG = anyName("Catalog");
    private static final Pattern FORBIDDEN = anyName(
            "JavaScript",
            "Launch",
            "EmbeddedFile",
            "EmbeddedFiles",
            "RichMedia",
            "Rendition",
            "XFA",
            "Encrypt",
            "GoToR",
            "GoToE",
            "SubmitForm",
            "ImportData");

    private PdfCheck() {}

    static boolean isPlainPdf(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        return HEADER.matcher(text).lookingAt()
                && isComplete(text)
                && compressedObjects(text, bytes)
                        .map(objects -> text + objects)
                        .filter(all -> CATALOG.matcher(all).find()
                                && !FORBIDDEN.matcher(all).find())
                        .isPresent();
    }

    /** The file must end with the position of its cross-reference table. */
    private static boolean isComplete(String text) {
        Matcher trailer = TRAILER.matcher(text);
        if (!trailer.find(Math.max(0, text.length() - MAX_TRAILER_BYTES))) {
            return false;
        }
        int position = Integer.parseInt(trailer.group(1));
        return position < text.length()
                && CROSS_REFERENCE.matcher(text).region(position, text.length()).lookingAt();
    }

    /** Returns the content of all object streams; empty if one is not deflated exactly once, or if they exceed the limits. */
    private static Optional<String> compressedObjects(String text, byte[] bytes) {
        StringBuilder objects = new StringBuilder();
        Matcher type = OBJECT_STREAM.matcher(text);
        Matcher stream = STREAM.matcher(text);
        int position = 0;
        for (int count = 0; type.find(position); count++) {
            if (count == MAX_OBJECT_STREAMS
                    || !stream.find(type.end())
                    || !PLAIN_DICTIONARY
                            .matcher(text)
                            .region(Math.max(0, stream.end() - MAX_DICTIONARY_BYTES), stream.end())
                            .find()) {
                return Optional.empty();
            }
            OptionalInt length = inflate(bytes, stream.end(), objects);
            if (length.isEmpty()) {
                return Optional.empty();
            }
            position = stream.end() + length.getAsInt();
        }
        return Optional.of(objects.toString());
    }

    /** Appends the inflated data, and returns its compressed length; empty if it is damaged or too large. */
    private static OptionalInt inflate(byte[] bytes, int start, StringBuilder result) {
        Inflater inflater = new Inflater();
        try {
            inflater.setInput(bytes, start, bytes.length - start);
            byte[] buffer = new byte[BUFFER_BYTES];
            while (!inflater.finished()) {
                int count = inflater.inflate(buffer);
                if ((count == 0 && !inflater.finished()) || result.length() > MAX_INFLATED_BYTES) {
                    return OptionalInt.empty();
                }
                result.append(new String(buffer, 0, count, StandardCharsets.ISO_8859_1));
            }
            return OptionalInt.of(Math.toIntExact(inflater.getBytesRead()));
        } catch (DataFormatException e) {
            return OptionalInt.empty();
        } finally {
            inflater.end();
        }
    }

    /** Matches PDF names, in which any character can be written as {@code #} and two hexadecimal digits. */
    private static Pattern anyName(String... names) {
        String alternatives = Stream.of(names)
                .map(name -> name.chars()
                        .mapToObj(letter -> "(?:" + (char) letter + "|#(?i:" + Integer.toHexString(letter) + "))")
                        .collect(Collectors.joining()))
                .collect(Collectors.joining("|"));
        return Pattern.compile("/(?:" + alternatives + ")[\\s\\x00/<>\\[\\]()%]");
    }
}
