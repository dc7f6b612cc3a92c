package org.tallystick.examples.municipality;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.tallystick.application.Operation;
import org.tallystick.contract.Blob;
import org.tallystick.officefiles.UnreadableFileException;
import org.tallystick.officefiles.lists.ColumnMapping;
import org.tallystick.officefiles.lists.ColumnMapping.ListField;
import org.tallystick.officefiles.lists.ListSheet;
import org.tallystick.officefiles.lists.ListSheet.Line;

/** An uploaded CSV file or workbook, and the fields to import from it. */
public record ListFile(List<ListSheet> sheets, List<ListField> fields) {
    /** Covers any title rows above the header, plus some data rows. */
    private static final int PREVIEW_ROWS = 35;

    private static final int MAX_SOURCES = 8;

    /** {@link ListSheet} rejects a larger file. */
    private static final int MAX_UNPACKED_BYTES = 32 << 20;

    private static final byte[] GZIP = {0x1f, (byte) 0x8b};

    /**
     * The layout of a parsed file.
     *
     * @param sheets the sheet names; a CSV file has a single unnamed sheet
     * @param lines the first rows of the selected sheet
     * @param required the keys of the fields that must be mapped to a column
     */
    public record ListLayout(
            List<String> sheets, int sheet, List<Line> lines, ColumnMapping mapping, List<String> required) {}

    /** The rows below the header, and the field-to-column mapping. */
    public record MappedLines(List<Line> lines, ColumnMapping mapping) {}

    /**
     * Parses an upload. If it is unreadable, rejects the operation with {@code List} plus the problem, such as {@code ListPDF}.
     *
     * @param file may be gzipped; the web UI compresses lists that would exceed the request limit
     */
    public static ListFile read(Blob file, List<ListField> fields) throws IOException {
        return read(file, fields, MAX_UNPACKED_BYTES);
    }

    /** Parses an upload with a smaller limit on the uncompressed size. */
    public static ListFile read(Blob file, List<ListField> fields, int maxBytes) throws IOException {
        try (InputStream content = file.open()) {
            return new ListFile(ListSheet.read(unpacked(content.readAllBytes(), maxBytes), maxBytes), fields);
        } catch (UnreadableFileException e) {
            throw Operation.rejection("List" + e.problem());
        }
    }

    private static byte[] unpacked(byte[] file, int maxBytes) {
        if (file.length < GZIP.length || !Arrays.equals(file, 0, GZIP.length, GZIP, 0, GZIP.length)) {
            return file;
        }
        try (InputStream content = new GZIPInputStream(new ByteArrayInputStream(file))) {
            return content.readNBytes(maxBytes + 1);
        } catch (IOException e) {
            throw Operation.rejection("ListDAMAGED");
        }
    }

    /** Returns the layout of the selected sheet; defaults to the first visible sheet that matches the most fields. */
    public ListLayout layout(Optional<Integer> chosen) {
        int index = chosen.orElseGet(() -> IntStream.range(0, sheets.size())
                .boxed()
                .max(Comparator.comparing(sheet -> fit(sheets.get(sheet))))
                .orElseThrow());
        Operation.require(index >= 0 && index < sheets.size(), "NotFound");
        ListSheet sheet = sheets.get(index);
        return new ListLayout(
                sheets.stream().map(ListSheet::name).toList(),
                index,
                sheet.lines().stream().limit(PREVIEW_ROWS).toList(),
                ColumnMapping.suggest(sheet, fields),
                fields.stream().filter(ListField::required).map(ListField::key).toList());
    }

    private int fit(ListSheet sheet) {
        return sheet.hidden()
                ? -1
                : ColumnMapping.suggest(sheet, fields).sources().size();
    }

    /**
     * Returns the data rows. Rejects the operation with {@code MissingColumn} and the first unmapped field, or with
     * {@code ListTooLong}.
     *
     * @param sheet by default the one whose headings fit best
     * @param columns by default the suggested ones
     */
    public MappedLines lines(Optional<Integer> sheet, Optional<ColumnMapping> columns, int maxLines) {
        ListLayout layout = layout(sheet);
        ColumnMapping mapping = columns.orElse(layout.mapping());
        mapping.missing(fields).stream().findFirst().ifPresent(field -> {
            throw Operation.rejection("MissingColumn", "field", field);
        });
        Operation.require(
                mapping.sources().values().stream().allMatch(sources -> sources.size() <= MAX_SOURCES), "TooLarge");
        List<Line> lines = mapping.dataLines(sheets.get(layout.sheet()));
        Operation.require(lines.size() <= maxLines, "ListTooLong", "max", maxLines);
        return new MappedLines(lines, mapping);
    }
}
