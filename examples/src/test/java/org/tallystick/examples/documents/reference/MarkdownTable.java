package org.tallystick.examples.documents.reference;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Builds a table from cells in Markdown. */
final class MarkdownTable {
    private static final Pattern SPAN_OR_MARKUP = Pattern.compile("`[^`]*`|[<*\\[\\\\]|\\{(?=\\{)|(?<![a-zA-Z0-9])_");
    private static final Pattern SPAN_OR_URL = Pattern.compile("`[^`]*`|[a-z:]+://(\\S*[^\\s.,;:)])?");

    private final StringBuilder text = new StringBuilder();

    MarkdownTable(String... headings) {
        add(headings);
        text.append("|---".repeat(headings.length)).append("|\n");
    }

    void add(String... cells) {
        text.append(List.of(cells).stream()
                .map(cell -> cell.replace("|", "\\|"))
                .collect(Collectors.joining(" | ", "| ", " |\n")));
    }

    /** Returns a code span, or nothing for an empty value. */
    static String code(Object value) {
        return value.toString().isEmpty() ? "" : "`" + value + "`";
    }

    /** Converts plain text, so that a renderer takes nothing outside backticks for markup or a link. */
    static String plain(String text) {
        String withoutLinks = replaceOutsideSpans(SPAN_OR_URL, text, "`$0`");
        return replaceOutsideSpans(SPAN_OR_MARKUP, withoutLinks, "\\\\$0");
    }

    private static String replaceOutsideSpans(Pattern pattern, String text, String replacement) {
        return pattern.matcher(text)
                .replaceAll(
                        match -> match.group().startsWith("`") ? Matcher.quoteReplacement(match.group()) : replacement);
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
