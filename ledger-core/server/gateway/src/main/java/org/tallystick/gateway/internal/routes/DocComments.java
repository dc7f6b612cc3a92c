package org.tallystick.gateway.internal.routes;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Strips JSDoc, line comments and indentation from the gateway's own modules. Browsers do not need them, and they are a quarter of the download.
 *
 * <p>This is not a parser: it would also change a template literal of several lines. The gateway's modules
 * have none, and an application's files are not given to it.
 */
final class DocComments {
    private static final Pattern START_OF_LINE = Pattern.compile("(?m)^ */\\*\\*");

    /** A comment that fills a line, or follows a statement. Without quotes and slashes, the latter cannot be in a literal. */
    private static final Pattern LINE_COMMENT = Pattern.compile("(?m)^ *//.*$|(?<=;) // [^'\"`/\n]*$");

    private static final Pattern INDENTATION = Pattern.compile("(?m)^ +");
    private static final Pattern STYLE_COMMENT = Pattern.compile("(?m)^/\\*[^*\n]*\\*/$");
    /**
     * A type cast; text that stays as it is; or punctuation with its spaces. The rest of a line stays after anything that may begin
     * a template or a regular expression.
     */
    private static final Pattern TOKEN = Pattern.compile("(?m)/\\*\\* @type .*?\\*/ "
            + "|(^(?:import|export) \\{[^}]*+}.*|'[^'\\\\\n]*+(?:\\\\.[^'\\\\\n]*+)*+'|[`\"/].*)"
            + "| *+([=,:{}()?;<>&|\\[\\]]) *+");

    private static final String END = "*/";

    private DocComments() {}

    /** Removes the comments of a style sheet that occupy exactly one line, and preserves its line breaks. */
    static String removedFromSheet(String sheet) {
        return STYLE_COMMENT.matcher(sheet).replaceAll("");
    }

    /** Removes type casts, and the spaces around punctuation, from a module without other comments. Preserves line breaks. */
    static String compacted(String module) {
        return TOKEN.matcher(module).replaceAll("$1$2");
    }

    /** Removes indentation, and comments that end a line. Preserves line breaks, so line numbers in errors stay correct. */
    static String removedFrom(String module) {
        StringBuilder kept = new StringBuilder();
        Matcher start = START_OF_LINE.matcher(module);
        int copiedTo = 0;
        while (start.find(copiedTo)) {
            int end = module.indexOf(END, start.end());
            if (end < 0) {
                break;
            }
            int after = end + END.length();
            if (module.startsWith("\n", after)) {
                kept.append(module, copiedTo, start.start());
                kept.append(module.substring(start.start(), after).replaceAll("[^\n]", ""));
            } else {
                kept.append(module, copiedTo, after);
            }
            copiedTo = after;
        }
        kept.append(module, copiedTo, module.length());
        return INDENTATION.matcher(LINE_COMMENT.matcher(kept).replaceAll("")).replaceAll("");
    }
}
