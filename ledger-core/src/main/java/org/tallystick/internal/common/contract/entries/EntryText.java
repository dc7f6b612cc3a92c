package org.tallystick.internal.common.contract.entries;

import java.util.Map;
import java.util.regex.Pattern;
import org.tallystick.codec.JsonText;
import org.tallystick.contract.store.Content;
import org.tallystick.contract.store.LogEntry;
import org.tallystick.internal.common.schema.ValueJson;

/** A log entry as JSON, and as a row of CSV. */
public final class EntryText {
    /** The first row of a CSV file. The byte order mark makes Excel read UTF-8. */
    public static final String CSV_HEADER = "\uFEFFindex,time,sender,transaction,text,bytes\r\n";

    /**
     * Where a cell may begin with a formula. A spreadsheet that expects another separator ignores the quotes, so it also begins a
     * cell after a semicolon, a tab or a line break.
     */
    private static final Pattern FORMULA = Pattern.compile("(^|[;\t\r\n])(?=[ \"]*+[=+\\-@＝＋－＠])");

    private EntryText() {}

    /** Returns the members of an entry. Binary content is in hexadecimal. */
    public static Map<String, Object> json(LogEntry entry) {
        return JsonText.object(
                "log", entry.log(),
                "index", Long.toString(entry.index()),
                "content", json(entry.content()),
                "sender", entry.sender().toString(),
                "time", ValueJson.scalar(entry.time()),
                "transaction", entry.transaction().toString());
    }

    /** Returns the one member of some content: {@code text}, or {@code bytes} in hexadecimal. */
    public static Map<String, Object> json(Content content) {
        return content.text().isPresent()
                ? JsonText.object("text", content.asText())
                : JsonText.object("bytes", content.asBytes().toHex());
    }

    /** Returns an entry as a row of RFC 4180, with its line break. */
    public static String csv(LogEntry entry) {
        String text = entry.content()
                .text()
                .map(content -> '"' + FORMULA.matcher(content).replaceAll("$1'").replace("\"", "\"\"") + '"')
                .orElse("");
        String bytes =
                entry.content().bytes().map(content -> "0x" + content.toHex()).orElse("");
        return entry.index() + "," + ValueJson.scalar(entry.time()) + "," + entry.sender() + "," + entry.transaction()
                + "," + text + "," + bytes + "\r\n";
    }
}
