package org.tallystick.examples.municipality.families;

import java.io.IOException;
import java.io.InputStream;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.tallystick.application.Operation;
import org.tallystick.application.UnreadableFileException;
import org.tallystick.application.lists.ColumnMapping;
import org.tallystick.application.lists.ColumnMapping.ListField;
import org.tallystick.application.lists.ListSheet;
import org.tallystick.application.lists.ListSheet.Line;
import org.tallystick.contract.Blob;
import org.tallystick.examples.municipality.families.ListOperations.ListLayout;
import org.tallystick.examples.municipality.families.ListOperations.Upload;

/** The fields that the town wants from a list, and the sheet and columns that give them. */
final class ListColumns {
    static final String NUMBER = "clientNumber";
    static final String NAME = "name";
    static final String SECOND_PARENT = "secondParent";
    static final String ADDRESS = "address";
    static final String IBAN = "iban";
    static final String INCOME = "income";
    static final String CHILD = "child";
    static final String BSN = "bsn";
    static final String BORN = "born";
    static final String CHILD_COUNT = "childCount";

    static final int MAX_LINES = 30_000;

    /** Enough for the titles above the headings, and some data. */
    private static final int SHOWN_LINES = 35;

    private static final int MAX_SOURCES = 8;

    private static final List<ListField> FIELDS = List.of(
            ListField.of(NUMBER, "klantnummer", "cliëntnummer", "klantnr", "dossiernummer", "client number"),
            ListField.name(),
            ListField.of(SECOND_PARENT, "tweede ouder", "naam tweede ouder", "partner", "naam partner", "second parent")
                    .optional(),
            ListField.address(),
            ListField.iban().optional(),
            ListField.of(INCOME, "inkomen", "inkomenspercentage", "income"),
            ListField.of(CHILD, "kind", "naam kind", "voornaam kind", "child", "name of child")
                    .then(" ", "tussenvoegsel kind")
                    .then(" ", "achternaam kind")
                    .optional(),
            ListField.bsn(),
            ListField.born(),
            ListField.of(CHILD_COUNT, "aantal kinderen", "children").optional());

    private ListColumns() {}

    /** Refuses the operation with {@code List} and the problem, such as {@code ListPDF}, if the file cannot be read. */
    static List<ListSheet> sheetsOf(Blob file) throws IOException {
        try (InputStream content = file.open()) {
            return ListSheet.read(content.readAllBytes());
        } catch (UnreadableFileException e) {
            throw Operation.refusal("List" + e.problem());
        }
    }

    /** The chosen sheet, or else the first visible one that names most fields. */
    static ListLayout layout(List<ListSheet> sheets, Optional<Integer> chosen) {
        int index = chosen.orElseGet(() -> IntStream.range(0, sheets.size())
                .boxed()
                .max(Comparator.comparing(sheet -> fit(sheets.get(sheet))))
                .orElseThrow());
        Operation.require(index >= 0 && index < sheets.size(), "NotFound");
        ListSheet sheet = sheets.get(index);
        return new ListLayout(
                sheets.stream().map(ListSheet::name).toList(),
                index,
                sheet.lines().stream().limit(SHOWN_LINES).toList(),
                ColumnMapping.suggest(sheet, FIELDS),
                FIELDS.stream().filter(ListField::required).map(ListField::key).toList());
    }

    private static int fit(ListSheet sheet) {
        return sheet.hidden()
                ? -1
                : ColumnMapping.suggest(sheet, FIELDS).sources().size();
    }

    /** Refuses the operation with {@code MissingColumn} and the first field without a column, or with {@code ListTooLong}. */
    static FamilyList read(Upload upload, LocalDate today) throws IOException {
        List<ListSheet> sheets = sheetsOf(upload.file());
        ListLayout layout = layout(sheets, upload.sheet());
        ColumnMapping mapping = upload.mapping().orElse(layout.mapping());
        mapping.missing(FIELDS).stream().findFirst().ifPresent(field -> {
            throw Operation.refusal("MissingColumn", "field", field);
        });
        Operation.require(
                mapping.sources().values().stream().allMatch(columns -> columns.size() <= MAX_SOURCES), "TooLarge");
        List<Line> lines = mapping.dataLines(sheets.get(layout.sheet()));
        Operation.require(lines.size() <= MAX_LINES, "ListTooLong", "max", MAX_LINES);
        return new FamilyList(lines, mapping, today);
    }
}
