package org.tallystick.gateway.internal.routes;

import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Inlines the {@code @import} rules of a style sheet, so that a browser needs only one request.
 *
 * <p>This is not a parser. It recognises a comment and plain imports at the start of a sheet, and leaves other sheets
 * unchanged.
 */
final class StyleImports {
    private static final Pattern FIRST_COMMENT = Pattern.compile("(?s)((?>/\\*.*?\\*/)\n)?");
    private static final Pattern NEXT_IMPORT = Pattern.compile("\\G@import '([\\w/-]+\\.css)';\n");

    /** Matches constructs that depend on their file's location, or are valid only at the start of a file. */
    private static final Pattern NOT_INLINABLE =
            Pattern.compile("(?i)@import|@charset|@namespace|url\\(|image-set\\(|\\x{feff}");

    private StyleImports() {}

    /** @param sheets finds a style sheet by its path relative to this one */
    static String resolvedIn(String sheet, Function<String, Optional<String>> sheets) {
        Matcher comment = FIRST_COMMENT.matcher(sheet);
        int copiedTo = comment.lookingAt() ? comment.end() : 0;
        StringBuilder whole = new StringBuilder(sheet.substring(0, copiedTo));
        Matcher rule = NEXT_IMPORT.matcher(sheet).region(copiedTo, sheet.length());
        while (rule.find()) {
            Optional<String> imported = sheets.apply(rule.group(1));
            if (imported.isEmpty()) {
                return sheet;
            }
            whole.append(imported.get()).append('\n');
            copiedTo = rule.end();
        }
        whole.append(sheet, copiedTo, sheet.length());
        return NOT_INLINABLE.matcher(whole).find() ? sheet : whole.toString();
    }
}
