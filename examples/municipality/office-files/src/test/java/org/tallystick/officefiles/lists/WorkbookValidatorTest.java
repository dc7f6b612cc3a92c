package org.tallystick.officefiles.lists;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.officefiles.internal.SampleFiles.assertRejected;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.officefiles.UnreadableFileException;
import org.tallystick.officefiles.UnreadableFileException.Problem;

class WorkbookValidatorTest {
    private static final String SHEET = "xl/worksheets/first.xml";
    private static final String HALF_TOO_LONG = "9".repeat(20_000);

    private final WorkbookValidator survey = new WorkbookValidator();

    private static void assertTooLarge(String sheet) {
        assertRejected(file -> new WorkbookValidator().check(SHEET, file), sheet.getBytes(UTF_8), Problem.TOO_LARGE);
    }

    @Test
    void eachValueHasABoundOfItsOwn() throws UnreadableFileException {
        String value = "<v>" + HALF_TOO_LONG + "</v>";
        survey.check(SHEET, ("<row>" + value + value + "<t>" + HALF_TOO_LONG + "</t></row>").getBytes(UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "<v/>", "<v>1</v>", "<b/>", "<!-- -->", "<![CDATA[1]]>"})
    void nothingInsideAValueHidesItsLength(String inside) {
        assertTooLarge("<c><v>" + HALF_TOO_LONG + inside + HALF_TOO_LONG + "</v></c>");
    }

    @Test
    void noPrefixHidesACellFarOutsideTheSheet() {
        assertTooLarge("<c r='AAAA1'/>");
        assertTooLarge("<x:c xmlns:x='urn:x' x:r='AAAA1'/>");
    }

    @Test
    void mergedCellsAreFoundByTheIdOfTheirSheet() throws UnreadableFileException {
        String merged = "<s><mergeCell ref='A2:B4'/><mergeCell ref='C1:C99999999999'/><mergeCell/></s>";
        String relations = "<r><Relationship Id='near' Target='worksheets/first.xml'/>"
                + "<Relationship Id='full' Target='/" + SHEET + "'/></r>";
        survey.check(SHEET, merged.getBytes(UTF_8));
        survey.check("xl/_rels/workbook.xml.rels", relations.getBytes(UTF_8));

        assertThat(survey.lastRowsOfMergedCells("near")).isEqualTo(Map.of("A2", 4));
        assertThat(survey.lastRowsOfMergedCells("full")).isEqualTo(Map.of("A2", 4));
        assertThat(survey.lastRowsOfMergedCells("unknown")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"9", "\u0669"})
    void aCellHasNoNumberThatTakesLongToParse(String digit) throws UnreadableFileException {
        survey.check(SHEET, ("<r>" + ("<c><v>" + digit.repeat(1_000) + "</v></c>").repeat(2) + "</r>").getBytes(UTF_8));
        assertTooLarge("<c><c t='str'/><v>0." + digit.repeat(1_000) + "</v></c>");
    }

    @Test
    void noFormulaReachesTheLibraryWithItsKind() {
        assertTooLarge("<f t = 'array'/>");
        assertTooLarge("<f xmlns:x='urn:x' x:t='shared'/>");
    }

    @Test
    void eachSheetMayBeTheLargestPart() throws UnreadableFileException {
        survey.check(SHEET, ("<a>" + " ".repeat(993) + "</a>").getBytes(UTF_8));
        survey.check("xl/workbook.xml", ("<sheets>" + "<sheet/>".repeat(17) + "</sheets>").getBytes(UTF_8));

        survey.requireSheetsWithin(1_100);
        assertRejected(file -> survey.requireSheetsWithin(1_000), new byte[0], Problem.TOO_LARGE);
    }
}
