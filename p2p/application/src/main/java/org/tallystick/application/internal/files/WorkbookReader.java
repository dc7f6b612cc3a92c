package org.tallystick.application.internal.files;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;
import org.tallystick.application.UnreadableFileException;
import org.tallystick.application.UnreadableFileException.Problem;

/** Reads xlsx with fastexcel, which only ever sees parts that {@link WorkbookSurvey} has checked. */
final class WorkbookReader {
    /** Stands for a cell with an error, or a formula whose result was not saved. */
    private static final String NO_VALUE = "#N/A";

    private static final MathContext EXCEL_PRECISION = new MathContext(15);
    private static final int MAX_SCALE = 400;
    private static final int MAX_FORMAT_LENGTH = 255;
    private static final int MAX_SHEETS = 100;

    private WorkbookReader() {}

    static void read(Map<String, byte[]> parts, ListReader target) throws UnreadableFileException {
        if (!parts.containsKey("[Content_Types].xml") || parts.containsKey("word/document.xml")) {
            throw new UnreadableFileException(
                    parts.containsKey("content.xml") ? Problem.OPEN_DOCUMENT : Problem.NOT_A_LIST, "");
        }
        WorkbookSurvey survey = new WorkbookSurvey();
        try (ReadableWorkbook workbook = open(parts, survey)) {
            List<Sheet> sheets = workbook.getSheets().toList();
            if (sheets.size() > MAX_SHEETS) {
                throw new UnreadableFileException(Problem.TOO_LARGE, "");
            }
            for (Sheet sheet : sheets) {
                readSheet(sheet, workbook.isDate1904(), survey, target);
                target.endSheet(sheet.getName(), sheet.getVisibility() != SheetVisibility.VISIBLE);
            }
        } catch (IOException | RuntimeException e) { // the library reports damage by all kinds of unchecked exceptions
            throw new UnreadableFileException(Problem.DAMAGED, "");
        }
    }

    private static ReadableWorkbook open(Map<String, byte[]> parts, WorkbookSurvey survey)
            throws IOException, UnreadableFileException {
        ByteArrayOutputStream checked = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(checked)) {
            zip.setLevel(Deflater.NO_COMPRESSION);
            for (Map.Entry<String, byte[]> part : parts.entrySet()) {
                if (part.getKey().endsWith(".xml") || part.getKey().endsWith(".rels")) {
                    survey.check(part.getKey(), part.getValue());
                    zip.putNextEntry(new ZipEntry(part.getKey()));
                    zip.write(part.getValue());
                }
            }
        }
        return new ReadableWorkbook(
                new ByteArrayInputStream(checked.toByteArray()), new ReadingOptions(survey.hasStyles(), true));
    }

    /** A cell that is merged downwards gives its text to each of its rows, as a reader of the sheet understands it. */
    private static void readSheet(Sheet sheet, boolean from1904, WorkbookSurvey survey, ListReader target)
            throws IOException, UnreadableFileException {
        record Merged(String text, int lastRow) {}
        Map<String, Integer> lastRows = survey.lastRowsOfMergedCells(sheet.getId());
        Map<Integer, Merged> merged = new HashMap<>();
        try (Stream<Row> rows = sheet.openStream()) {
            int number = 0;
            for (Iterator<Row> each = rows.iterator(); each.hasNext(); ) {
                Row row = each.next();
                number = Math.max(number + 1, row.getRowNum());
                List<String> cells = new ArrayList<>();
                for (Cell cell : row) {
                    Merged above = merged.get(cells.size());
                    String text = above != null && number <= above.lastRow() ? above.text() : text(cell, from1904);
                    Integer lastRow = cell == null || lastRows.isEmpty()
                            ? null
                            : lastRows.get(cell.getAddress().toString());
                    if (lastRow != null) {
                        merged.put(cells.size(), new Merged(text, lastRow));
                    }
                    cells.add(text);
                }
                target.addLine(number, row.isHidden(), cells);
            }
        }
    }

    private static String text(Cell cell, boolean from1904) {
        if (cell == null) {
            return "";
        }
        if (cell.getType() == CellType.ERROR || (cell.getFormula() != null && cell.getValue() == null)) {
            return NO_VALUE;
        }
        if (cell.getValue() instanceof BigDecimal number) {
            int formatId = Objects.requireNonNullElse(cell.getDataFormatId(), 0);
            return number(number, formatId, Objects.requireNonNullElse(cell.getDataFormatString(), ""), from1904);
        }
        return Objects.toString(cell.getValue(), "");
    }

    /** The ids 9 and 10 are the built-in percentages; 14 to 17 and 22 are the built-in dates. */
    private static String number(BigDecimal stored, int formatId, String format, boolean from1904) {
        if (Math.abs((long) stored.scale()) > MAX_SCALE || format.length() > MAX_FORMAT_LENGTH) {
            return NO_VALUE;
        }
        BigDecimal number = stored.round(EXCEL_PRECISION).stripTrailingZeros();
        String symbols = format.replaceAll("\"[^\"]*\"|\\[[^]]*]|[\\\\_*].", "");
        if ((formatId >= 14 && formatId <= 17) || formatId == 22 || symbols.matches("(?i).*[dy].*")) {
            return date(number, from1904);
        }
        if (formatId == 9 || formatId == 10 || symbols.contains("%")) {
            return number.movePointRight(2).toPlainString() + "%";
        }
        String plain = number.toPlainString();
        boolean isPadded = symbols.matches("0+") && plain.matches("\\d+");
        return isPadded ? "0".repeat(Math.max(0, symbols.length() - plain.length())) + plain : plain;
    }

    /** Day 60 of the usual system is 29 February 1900, which never was; earlier days are no real dates either. */
    private static String date(BigDecimal serial, boolean from1904) {
        double days = serial.doubleValue();
        if (days < (from1904 ? 1 : 61) || days > 2_900_000) {
            return serial.toPlainString();
        }
        LocalDate epoch = from1904 ? LocalDate.of(1904, 1, 1) : LocalDate.of(1899, 12, 30);
        return epoch.plusDays(serial.longValue()).toString();
    }
}
