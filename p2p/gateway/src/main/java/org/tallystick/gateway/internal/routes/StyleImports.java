package org.tallystick.gateway.internal.routes;

import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Puts the style sheets that one imports in the place of its {@code @import} rules, so that a browser needs one request for all.
 *
 * <p>This is no parser. It knows a comment and plain imports at the start of a sheet, and leaves any other sheet as it is.
 */
final class StyleImports {
    private static final Pattern FIRST_COMMENT = Pattern.compile("(?s)((?>/\\*.*?\\*/)\n)?");
    private static final Pattern NEXT_IMPORT = Pattern.compile("\\G@import '([\\w/-]+\\.css)';\n");

    /** What has another meaning in another file, or counts only at the start of one. */
    private static final Pattern BOUND_TO_ITS_FILE =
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
        return BOUND_TO_ITS_FILE.matcher(whole).find() ? sheet : whole.toString();
    }
}
