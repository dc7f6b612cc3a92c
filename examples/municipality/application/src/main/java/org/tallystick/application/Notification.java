package org.tallystick.application;

import java.util.List;
import java.util.Map;

/**
 * A kind of e-mail. Its texts are constants without placeholders, so that a mail cannot contain personal details: it says that
 * something has happened, and links to the page that shows it after sign-in. Immutable.
 *
 * @param route the page to open, such as {@code resident/messages}; the part of its address after {@code #/}
 * @param texts by language, {@code en} and {@code nl}
 */
public record Notification(String route, Map<String, Text> texts) {
    /** The languages in which every notification is written. */
    public static final List<String> LANGUAGES = List.of("en", "nl");

    /** The subject line and the plain-text body in one language. The kit appends the link and the sender's name. */
    public record Text(String subject, String body) {}

    /** Copies the texts, and throws {@link IllegalArgumentException} if a language is missing. */
    public Notification {
        texts = Map.copyOf(texts);
        if (!texts.keySet().containsAll(LANGUAGES)) {
            throw new IllegalArgumentException("a notification needs a text in each of " + LANGUAGES);
        }
    }

    /** Creates a notification from its English and Dutch texts. */
    public static Notification of(String route, Text english, Text dutch) {
        return new Notification(route, Map.of("en", english, "nl", dutch));
    }
}
