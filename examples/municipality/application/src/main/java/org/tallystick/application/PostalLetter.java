package org.tallystick.application;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.internal.json.TypedJson;
import org.tallystick.codec.MalformedException;

/**
 * A letter for the {@link PrintService}. Each letter gets an envelope of its own. Immutable.
 *
 * @param template the name under which the web UI has registered the letter's layout with {@code defineLetterTemplate}
 * @param recipient the lines in the envelope's window: the name, then the address; 1 to {@link #MAX_ADDRESS_LINES}
 * @param language such as {@code nl}; empty leaves the choice to the print station
 * @param json the template's values
 * @param codes the secrets that the template prints
 */
public record PostalLetter(
        String template, List<String> recipient, Optional<String> language, String json, List<String> codes) {
    /** The number of lines that fit the window of an envelope. */
    public static final int MAX_ADDRESS_LINES = 6;

    /** Validates the address, and copies the lists. */
    public PostalLetter {
        recipient = List.copyOf(recipient);
        codes = List.copyOf(codes);
        if (recipient.isEmpty() || recipient.size() > MAX_ADDRESS_LINES) {
            throw new IllegalArgumentException("an address has 1 to " + MAX_ADDRESS_LINES + " lines");
        }
    }

    /** Creates a letter without a code. The values are encoded like the response of an operation. */
    public static PostalLetter of(String template, List<String> recipient, Record values) {
        return new PostalLetter(template, recipient, Optional.empty(), TypedJson.write(values), List.of());
    }

    /** Returns a copy with one more code. */
    public PostalLetter withCode(PrintedCode code) {
        return withCode(code.text());
    }

    /** Returns a copy with one more secret of another format, such as a PIN. */
    public PostalLetter withCode(String code) {
        List<String> all = Stream.concat(codes.stream(), Stream.of(code)).toList();
        return new PostalLetter(template, recipient, language, json, all);
    }

    /** Returns a copy in the given language. */
    public PostalLetter inLanguage(String tag) {
        return new PostalLetter(template, recipient, Optional.of(tag), json, codes);
    }

    /**
     * Returns the first code.
     *
     * @throws java.util.NoSuchElementException if the letter has no code, or its first is not a {@link PrintedCode}
     */
    public PrintedCode code() {
        return codes.stream().findFirst().flatMap(PrintedCode::parse).orElseThrow();
    }

    /**
     * Decodes the values.
     *
     * @throws IllegalArgumentException if they do not match the type
     */
    public <T extends Record> T values(Class<T> type) {
        try {
            return TypedJson.readStored(type, json);
        } catch (MalformedException e) {
            throw new IllegalArgumentException("the values of " + this + " are not a " + type.getSimpleName(), e);
        }
    }

    /** Omits the address, values and codes, which must not be logged. */
    @Override
    public String toString() {
        return "a letter with the template " + template;
    }
}
