package org.tallystick.examples.municipality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.examples.municipality.Casework.Family;
import org.tallystick.examples.municipality.Casework.Form;
import org.tallystick.examples.municipality.Casework.Offer;
import org.tallystick.model.Amount;

class FamilyListTest {
    private static final LocalDate TODAY = LocalDate.of(2027, 9, 1);
    private static final String HEAD =
            "Cliëntnummer;Naam;Adres;IBAN;Inkomen %;Kind;BSN;Geboortedatum;Aantal kinderen\r\n";
    private static final String LINE = "007;Ö. Bakker;\"Dijk 1, Kerfstede\";;105%;Zoë;999990019;14-3-2019;1\r\n";

    private static FamilyList read(String text, String charset) {
        return new FamilyList(text.getBytes(Charset.forName(charset)), TODAY);
    }

    @Test
    void everyUsualEncodingAndSeparatorGivesTheSameFamily() {
        String text = HEAD + LINE + ";;;\r\n";
        String twiceEncoded = HEAD + new String(LINE.getBytes(StandardCharsets.UTF_8), Charset.forName("windows-1252"));
        for (FamilyList list : List.of(
                read(text, "UTF-8"),
                read("\uFEFFsep=;\n" + text, "UTF-8"),
                read(text.replace(';', ','), "windows-1252"),
                read("\uFEFF" + text.replace(';', '\t'), "UTF-16LE"),
                read(twiceEncoded, "UTF-8"))) {
            Family family = list.families.get("7").family();
            assertThat(family.name()
                            + family.address()
                            + family.children().get(0).name())
                    .isEqualTo("Ö. BakkerDijk 1, KerfstedeZoë");
            assertThat(list.remarks).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Zoë, Zoe, DoubleLine, 1",
        "007, 8, OtherFamily, 1",
        "Zoë, '', NoChild, 1",
        "0019, 0018, BadBsn, 1",
        "14-3, 30-2, BadDate, 1",
        "2019, 19, BadDate, 1",
        "105%, 1.35, BadIncome, 1",
        ";;, ;NL00TEST1;, BadIban, 1",
        "007, 1.2E+11, BadLine, 1",
        "ë, \uFFFD, LostLetters, 1",
        "105, 106, Contradiction, 0"
    })
    void aWrongLineIsNamedAndLeftOut(String right, String wrong, String kind, int children) {
        FamilyList list = read(HEAD + LINE + LINE.replace(right, wrong), "UTF-8");
        String named = kind.equals("NoChild") ? "Ö. Bakker" : "Zoë".replace(right, wrong);
        assertThat(list.remarks).containsExactly(new FamilyList.Remark(3, kind, named));
        assertThat(list.families.values().stream().flatMap(family -> family.family().children().stream()))
                .hasSize(children);
    }

    @Test
    void missingChildrenAreNoticed() {
        assertThat(read(HEAD + LINE.replace(";1\r", ";2\r"), "UTF-8").remarks)
                .extracting(FamilyList.Remark::kind)
                .containsExactly("FewerChildren");
    }

    @Test
    void anotherKindOfFileIsRefusedWhole() {
        assertThatThrownBy(() -> read("BSN kind;" + HEAD, "UTF-8")).hasMessage("TwoColumns");
        for (String text : List.of("", "PK\3\4", LINE, HEAD + "1;\"cut off")) {
            assertThatThrownBy(() -> read(text, "UTF-8")).hasMessage("BadList");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "2023-09-02, 100, 0",
        "2023-09-01, 110, 5000",
        "2015-09-01, 100, 12500",
        "2009-07-01, 100, 12500",
        "2009-06-30, 100, 0",
        "2020-01-01, 115, 3750",
        "2020-01-01, 121, 0"
    })
    void theAmountFollowsAgeAndIncome(LocalDate born, int income, long cents) {
        Offer offer = new Offer("School", Form.BILLS, Amount.of(5_000), Amount.of(12_500), 4, 17, 110, 120, List.of());
        assertThat(ListImport.unitsFor(offer, born, income, TODAY)).isEqualTo(cents);
    }
}
