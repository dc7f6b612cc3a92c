package org.tallystick.application.internal.files;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import org.tallystick.application.UnreadableFileException;
import org.tallystick.application.UnreadableFileException.Problem;
import org.tallystick.application.lists.ListSheet;
import org.tallystick.application.lists.ListSheet.Line;

/** Tells the formats of lists apart, and collects their lines, cleaned and within one bound for the whole file. */
public final class ListReader {
    private static final int MAX_LINES = 200_000;
    private static final int MAX_CELLS = 3_000_000;
    private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");
    private static final Pattern SPACES = Pattern.compile("[\\p{Z}\\p{Cc}]+");

    private final List<ListSheet> sheets = new ArrayList<>();
    private final List<Line> lines = new ArrayList<>();
    private int lineCount;
    private long cellCount;
    private long characterCount;

    private ListReader() {}

    /** See {@link ListSheet#read}. */
    public static List<ListSheet> read(byte[] file) throws UnreadableFileException {
        UploadedBytes.check(file);
        if (UploadedBytes.startsWith(file, 0xd0, 0xcf, 0x11, 0xe0)) {
            throw new UnreadableFileException(Problem.OLD_OR_PROTECTED_EXCEL, "");
        }
        ListReader reader = new ListReader();
        if (UploadedBytes.isZip(file)) {
            WorkbookReader.read(UploadedBytes.unzip(file), reader);
        } else {
            CsvReader.read(file, reader);
        }
        if (reader.sheets.isEmpty()) {
            throw new UnreadableFileException(Problem.EMPTY, "");
        }
        return reader.sheets.stream()
                .sorted(Comparator.comparing(ListSheet::hidden))
                .toList();
    }

    /** Characters are counted because a workbook can use one long text in any number of cells. */
    void addLine(int number, boolean hidden, List<String> cells) throws UnreadableFileException {
        cellCount += cells.size();
        characterCount += cells.stream().mapToLong(String::length).sum();
        if (cellCount > MAX_CELLS || characterCount > UploadedBytes.MAX_BYTES || lineCount > MAX_LINES) {
            throw new UnreadableFileException(Problem.TOO_LARGE, ":" + number);
        }
        List<String> cleaned = cells.stream().map(ListReader::clean).toList();
        if (!cleaned.stream().allMatch(String::isEmpty)) {
            lineCount++;
            lines.add(new Line(number, hidden, cleaned));
        }
    }

    void endSheet(String name, boolean hidden) {
        if (!lines.isEmpty()) {
            sheets.add(new ListSheet(clean(name), hidden, lines));
            lines.clear();
        }
    }

    /** Also mends UTF-8 that an earlier program has read as Windows-1252. */
    private static String clean(String cell) {
        byte[] bytes = cell.getBytes(UploadedBytes.WINDOWS_1252);
        boolean mayBeGarbled = bytes.length != cell.getBytes(StandardCharsets.UTF_8).length
                && new String(bytes, UploadedBytes.WINDOWS_1252).equals(cell);
        String text = mayBeGarbled ? UploadedBytes.utf8(bytes).orElse(cell) : cell;
        String visible = INVISIBLE.matcher(text).replaceAll("");
        return Normalizer.normalize(SPACES.matcher(visible).replaceAll(" ").strip(), Normalizer.Form.NFC);
    }
}
