package org.tallystick.officefiles.lists;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.officefiles.UnreadableFileException;
import org.tallystick.officefiles.UnreadableFileException.Problem;
import org.tallystick.officefiles.internal.UploadedBytes;
import org.tallystick.officefiles.internal.XmlElement;
import org.xml.sax.Attributes;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Validation pass over a workbook. Rejects input that would exhaust resources in fastexcel, and collects metadata that
 * fastexcel does not expose.
 */
final class WorkbookValidator extends DefaultHandler {
    /** The library allocates a list as long as a cell's column number. */
    private static final Pattern ADDRESS = Pattern.compile("[A-Z]{1,3}\\d{1,7}");

    private static final Pattern RANGE = Pattern.compile("([A-Z]{1,3}\\d{1,7}):[A-Z]{1,3}(\\d{1,7})");

    /** Excel's limit on the length of a cell. */
    private static final int MAX_VALUE_LENGTH = 32_767;

    /** Parsing a number takes quadratic time. Excel writes 17 digits. */
    private static final int MAX_DIGITS = 1_000;

    /** The library parses the id of a format for each cell that has it. */
    private static final int MAX_FORMAT_ID_LENGTH = 10;

    /** Excel's limit on cells per row. The library reads an entire row at once. */
    private static final int MAX_CELLS_PER_ROW = 16_384;

    /** The library keeps the formulas of a whole row. */
    private static final int MAX_FORMULA_LENGTH_PER_ROW = 1 << 20;

    private static final int MAX_SHEETS = 100;

    /**
     * All sheets can reference the same part, which is then read once per sheet. This limits the total, in multiples of the
     * maximum file size.
     */
    private static final int MAX_READ_AMPLIFICATION = 16;

    private final Map<String, String> partOfSheet = new HashMap<>();
    private final Map<String, Map<String, Integer>> mergedByPart = new HashMap<>();
    private final Map<String, Set<String>> emptyTextsByPart = new HashMap<>();
    private String part = "";

    /** The address of the current cell, if it contains a formula's string result. */
    private Optional<String> textResult = Optional.empty();

    private int valueLength;
    private int valueDigits;
    private int openCells;
    private int openValues; // the library reads a value inside a value as part of it
    private boolean hasStyles;
    private int sheets;
    private long largestPart;
    private int openRows;
    private int cellsOfRow;
    private int formulasOfRow;
    private int openFormulas;
    private int formulaLength;
    private long longestFormula;

    void check(String name, byte[] content) throws UnreadableFileException {
        part = name;
        largestPart = Math.max(largestPart, content.length);
        XmlElement.scan(UploadedBytes.label(name), content, this);
    }

    /** Call this after all parts have been read, with the maximum file size. */
    void requireSheetsWithin(long maxBytes) throws UnreadableFileException {
        if (sheets * largestPart > MAX_READ_AMPLIFICATION * maxBytes) {
            throw new UnreadableFileException(Problem.TOO_LARGE, "");
        }
    }

    boolean hasStyles() {
        return hasStyles;
    }

    /** The last row of each merged range of a sheet, by the address of the range's first cell. */
    Map<String, Integer> lastRowsOfMergedCells(String sheetId) {
        return mergedByPart.getOrDefault(partOfSheet.get(sheetId), Map.of());
    }

    /** The addresses of a sheet's formulas that evaluated to an empty string, which the library treats as a missing result. */
    Set<String> emptyTexts(String sheetId) {
        return emptyTextsByPart.getOrDefault(partOfSheet.get(sheetId), Set.of());
    }

    @Override
    public void startElement(String uri, String name, String qualified, Attributes attributes) throws SAXException {
        count(name);
        if (name.equals("v")) {
            valueLength = openValues == 0 ? 0 : valueLength;
            valueDigits = openValues == 0 ? 0 : valueDigits;
            openValues++;
        }
        hasStyles |= name.equals("styleSheet");
        if (name.equals("c")) {
            boolean isText = Objects.equals(attributes.getValue("t"), "str");
            textResult = Optional.ofNullable(attributes.getValue("r")).filter(address -> isText);
            if (hasAttribute(attributes, "r", ADDRESS.asMatchPredicate().negate())) {
                throw new SAXException("A cell lies outside the sheet");
            }
        } else if (name.equals("f") && hasAttribute(attributes, "t", kind -> true)) {
            throw new SAXException("A formula still has its type, which WorkbookReader should have removed");
        } else if (name.equals("xf")
                && hasAttribute(attributes, "numFmtId", id -> id.length() > MAX_FORMAT_ID_LENGTH)) {
            throw new SAXException("The id of a format is too long");
        } else if (name.equals("Relationship") && part.endsWith("workbook.xml.rels")) {
            String target = Objects.toString(attributes.getValue("Target"), "");
            partOfSheet.put(attributes.getValue("Id"), target.startsWith("/") ? target.substring(1) : "xl/" + target);
        } else if (name.equals("mergeCell")) {
            Matcher range = RANGE.matcher(Objects.toString(attributes.getValue("ref"), ""));
            if (range.matches()) {
                mergedByPart
                        .computeIfAbsent(part, key -> new HashMap<>())
                        .put(range.group(1), Integer.valueOf(range.group(2)));
            }
        }
    }

    /** Matches any namespace prefix, like the library's attribute lookup. */
    private static boolean hasAttribute(Attributes attributes, String name, Predicate<String> value) {
        for (int i = 0; i < attributes.getLength(); i++) {
            if (attributes.getLocalName(i).equals(name) && value.test(attributes.getValue(i))) {
                return true;
            }
        }
        return false;
    }

    /** Counts the elements that the library would buffer before returning any to its caller. */
    private void count(String element) throws SAXException {
        switch (element) {
            case "sheet" -> sheets++;
            case "row" -> openRows++;
            case "c" -> {
                openCells++;
                cellsOfRow++;
            }
            case "f" -> {
                formulaLength = openFormulas == 0 ? 0 : formulaLength;
                openFormulas++;
                formulasOfRow++;
            }
            default -> {}
        }
        if (openRows == 0 || (openRows == 1 && element.equals("row"))) {
            cellsOfRow = 0;
            formulasOfRow = 0;
        }
        if (sheets > MAX_SHEETS
                || cellsOfRow > MAX_CELLS_PER_ROW
                || formulasOfRow * longestFormula > MAX_FORMULA_LENGTH_PER_ROW) {
            throw new SAXException("Too many sheets, or a row is too large");
        }
    }

    @Override
    public void endElement(String uri, String name, String qualified) {
        if (name.equals("v") && valueLength == 0) {
            textResult.ifPresent(address -> emptyTextsByPart
                    .computeIfAbsent(part, key -> new HashSet<>())
                    .add(address));
        }
        switch (name) {
            case "c" -> openCells--;
            case "v" -> openValues--;
            case "f" -> openFormulas--;
            case "row" -> openRows--;
            default -> {}
        }
    }

    @Override
    public void characters(char[] characters, int start, int length) throws SAXException {
        formulaLength += openFormulas > 0 ? length : 0;
        longestFormula = Math.max(longestFormula, formulaLength);
        valueLength += openValues > 0 ? length : 0;
        if (openCells > 0 && openValues > 0) {
            for (int i = start; i < start + length; i++) {
                valueDigits += Character.isDigit(characters[i]) ? 1 : 0;
            }
        }
        if (valueLength > MAX_VALUE_LENGTH || valueDigits > MAX_DIGITS) {
            throw new SAXException("A cell is too long");
        }
    }
}
