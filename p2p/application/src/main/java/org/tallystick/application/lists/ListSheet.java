package org.tallystick.application.lists;

import java.util.List;
import org.tallystick.application.UnreadableFileException;
import org.tallystick.application.internal.files.ListReader;

/**
 * A CSV file, or one sheet of a workbook, as text. Date cells are ISO dates, time cells are such as {@code 7:30},
 * percentage cells end in {@code %}, and other numbers have a decimal point and no exponent.
 *
 * @param name empty for CSV
 * @param hidden the workbook does not show this sheet
 * @param lines those that are not empty, titles and headings included
 */
public record ListSheet(String name, boolean hidden, List<Line> lines) {
    /** Copies the list. */
    public ListSheet {
        lines = List.copyOf(lines);
    }

    /**
     * A row.
     *
     * @param number counted from 1, as a spreadsheet shows it
     * @param hidden it is hidden or filtered out, so its sender may not have meant it: ask before it counts
     * @param cells without control characters and spare white space
     */
    public record Line(int number, boolean hidden, List<String> cells) {
        /** Copies the list. */
        public Line {
            cells = List.copyOf(cells);
        }

        /** The text in a column, counted from 0; empty beyond the line's end. */
        public String cell(int column) {
            return column < cells.size() ? cells.get(column) : "";
        }
    }

    /**
     * Reads CSV or xlsx, told apart by content. Gives the sheets that are not empty, hidden ones last; there is at
     * least one. Any thread may call it.
     *
     * @param file at most 32 MiB, also when unpacked, with at most 200,000 lines and 3 million cells
     * @throws UnreadableFileException with the reason, which also names formats that are not read
     */
    public static List<ListSheet> read(byte[] file) throws UnreadableFileException {
        return ListReader.read(file);
    }

    /**
     * The same with a lower bound, for files of callers who are not staff. Reading takes many times that bound in memory,
     * however small the packed file is.
     *
     * @param maxBytes also when unpacked; at most 32 MiB. The bounds of lines and cells shrink in proportion
     */
    public static List<ListSheet> read(byte[] file, int maxBytes) throws UnreadableFileException {
        return ListReader.read(file, maxBytes);
    }
}
