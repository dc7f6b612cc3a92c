package org.tallystick.officefiles.lists;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.officefiles.internal.SampleFiles.input;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.officefiles.UnreadableFileException;
import org.tallystick.officefiles.lists.ColumnMapping.ListField;
import org.tallystick.officefiles.lists.ColumnMapping.Source;
import org.tallystick.officefiles.lists.ListSheet.Line;

class ColumnMappingTest {
    private static final List<ListField> FIELDS = List.of(
            ListField.name(),
            ListField.address(),
            ListField.iban(),
            ListField.bsn().optional(),
            ListField.born());

    /** A caller chooses the keys, and other large requests wait while its own is read. */
    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @Tag("slow")
    void keysWithOneHashCodeTakeNoLongerThanOthers() {
        int count = 1 << 17;
        List<ColumnMapping.Source> first = List.of(new ColumnMapping.Source(0, ""));
        Map<String, List<ColumnMapping.Source>> sources = new HashMap<>();
        for (int key = count; key < 2 * count; key++) {
            sources.put(Integer.toBinaryString(key).replace("0", "Aa").replace("1", "BB"), first);
        }

        assertThat(new ColumnMapping(1, sources).sources().size()).isEqualTo(count);
    }

    @Test
    void findsHeadingsBelowTitlesAndJoinsColumns() throws Exception {
        String headings = "Surname;Initials;Tussenvoegsel;Plaats;Straat;Huisnr.;Toev.;Postcode;Geb. datum (dd-mm-jj)\n";
        ListSheet sheet = sheet("Export\n\n" + headings + "Dam;A.;van;Ee;Weg;1;;9999 ZZ;1-2-15\n" + headings);
        ColumnMapping mapping = ColumnMapping.suggest(sheet, FIELDS);
        assertThat(mapping.missing(FIELDS)).containsExactly("iban");
        assertThat(mapping.dataLines(sheet)).extracting(Line::number).containsExactly(4);
        Line line = mapping.dataLines(sheet).get(0);
        assertThat(mapping.value(line, "name")).isEqualTo("A. van Dam");
        assertThat(mapping.value(line, "address")).isEqualTo("Weg 1, 9999 ZZ Ee");
    }

    @Test
    void leavesADoubleHeadingToAPerson() throws Exception {
        ListSheet sheet = sheet("Naam;IBAN;IBAN;Postcode\nA;first;second;9999 ZZ");
        ColumnMapping mapping = ColumnMapping.suggest(sheet, FIELDS);
        assertThat(mapping.missing(FIELDS)).containsExactly("address", "iban", "born");
        assertThat(mapping.with("iban", List.of(new Source(2, "")))
                        .value(sheet.lines().get(1), "iban"))
                .isEqualTo("second");
    }

    @ParameterizedTest
    @CsvSource({
        "postcode-in-own-column.csv,2,0",
        "address-in-four-columns.csv,1,0",
        "no-iban-column.csv,1,1",
        "workbook.xlsx,1,0"
    })
    void readsTheWholeAddressOfTheSampleLists(String name, int houseNumber, int missing) throws Exception {
        ListSheet sheet = ListSheet.read(input("lists/" + name)).get(0);
        ColumnMapping mapping = ColumnMapping.suggest(sheet, FIELDS);
        assertThat(mapping.missing(FIELDS)).hasSize(missing);
        assertThat(mapping.dataLines(sheet))
                .extracting(line -> mapping.value(line, "address"))
                .containsExactly("Proefweg " + houseNumber + ", 9999 ZZ Kerfstede");
    }

    private static ListSheet sheet(String csv) throws UnreadableFileException {
        return ListSheet.read(csv.getBytes(UTF_8)).get(0);
    }
}
