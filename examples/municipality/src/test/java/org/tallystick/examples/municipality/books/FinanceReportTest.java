package org.tallystick.examples.municipality.books;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.examples.municipality.books.FinanceReport.Malformed;
import org.tallystick.examples.municipality.books.FinanceReport.Paid;

class FinanceReportTest {
    private static final String PAID =
            "{'kind':'paid','reference':'F-1','cents':1210,'date':'2027-03-05','bankReference':'B7'}";

    private static FinanceReport read(String id, String json) {
        return FinanceReport.read(id, LinkJson.read(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void aPaymentIsReadAlsoAfterAByteOrderMark() {
        assertThat(read("p", "\uFEFF" + PAID)).isEqualTo(new Paid("p", "F-1", 1210, LocalDate.of(2027, 3, 5), "B7"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "1210|12.10",
                "1210|'1210'",
                "1210|99999999999999999999",
                "1210|1,'cents':2",
                "2027-03-05|2027-02-30",
                "2027-03-05|05-03-2027",
                "2027-03-05|+999999-01-01",
                "paid|PAID",
                "'F-1'|''",
                "'F-1'|7",
                "}|}{}"
            })
    void nothingIsGuessed(String right, String wrong) {
        assertThat(read("p", PAID.replace(right, wrong))).isEqualTo(new Malformed("p"));
    }

    @Test
    void anIdIsAPlainName() {
        assertThat(read("../p", PAID)).isInstanceOf(Malformed.class);
    }
}
