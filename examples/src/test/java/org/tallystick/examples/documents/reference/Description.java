package org.tallystick.examples.documents.reference;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A Javadoc comment, read as Markdown. An error has a paragraph that starts with "Remedy:", and may have one with "Retry:". The
 * path of a document, in a code tag, becomes a link. Each method fails if the comment lacks what it returns.
 *
 * @param owner the declaration, for messages
 * @param comment empty if there is none
 */
record Description(String owner, String comment) {
    private static final Pattern BLOCK_TAG = Pattern.compile("(?m)^\\s*@(?=\\w)");
    private static final Pattern DOCUMENT =
            Pattern.compile("\\{@code ledger-core/docs/([\\w/-]+\\.md)(?:#([\\w-]+))?}");

    /** Returns the first paragraph. */
    String meaning() {
        return require(paragraphs().findFirst(), "a description");
    }

    String retry() {
        return labelled("Retry: ").replaceFirst("\\.$", "");
    }

    String remedy() {
        return labelled("Remedy: ");
    }

    String parameter(String name) {
        return require(
                after("param " + name + " ", sections().stream().skip(1).map(Description::markdown)), "@param " + name);
    }

    private String labelled(String label) {
        return require(after(label, paragraphs()), "a paragraph <p>" + label + "…");
    }

    private static Optional<String> after(String prefix, Stream<String> texts) {
        return texts.filter(text -> text.startsWith(prefix))
                .map(text -> text.substring(prefix.length()))
                .findFirst();
    }

    private String require(Optional<String> text, String what) {
        return text.filter(found -> !found.isBlank())
                .orElseThrow(
                        () -> new AssertionError("the Javadoc of " + owner + " needs " + what + ", for the reference"));
    }

    private List<String> sections() {
        return List.of(BLOCK_TAG.split(comment, -1));
    }

    private Stream<String> paragraphs() {
        return Stream.of(sections().get(0).split("<p>")).map(Description::markdown);
    }

    private static String markdown(String javadoc) {
        String line = javadoc.strip().replaceAll("\\s+", " ");
        return DOCUMENT.matcher(line)
                .replaceAll(path -> Matcher.quoteReplacement(link(path.group(1), Optional.ofNullable(path.group(2)))))
                .replaceAll("\\{@linkplain \\S+ ([^}]*)}", "$1")
                .replaceAll("\\{@link(?:plain)? #([^}]*)}", "`$1`")
                .replaceAll("\\{@link(?:plain)? ([^}#]*)#([^}]*)}", "`$1.$2`")
                .replaceAll("\\{@(?:code|link|linkplain) ([^}]*)}", "`$1`");
    }

    /** Returns a link from a reference page, whose text is the heading that it leads to. */
    static String link(String document, Optional<String> anchor) {
        try {
            String heading = Files.readAllLines(ReferencePagesTest.DOCUMENTS.resolve(document)).stream()
                    .filter(line -> line.startsWith("#"))
                    .map(line -> line.replaceFirst("#+ ", ""))
                    .filter(title -> anchor.map(anchorOf(title)::equals).orElse(true))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(document + " has no heading #" + anchor.orElse("")));
            return "[" + heading + "](../" + document + anchor.map("#"::concat).orElse("") + ")";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String anchorOf(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
    }
}
