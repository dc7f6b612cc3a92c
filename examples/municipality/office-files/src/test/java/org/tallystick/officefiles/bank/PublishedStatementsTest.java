package org.tallystick.officefiles.bank;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.officefiles.internal.SampleFiles.assertRejected;
import static org.tallystick.officefiles.internal.SampleFiles.input;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.officefiles.UnreadableFileException.Problem;
import org.tallystick.officefiles.bank.BankStatement.BalanceCheck;
import org.tallystick.officefiles.bank.Reconciliation.Conclusion;
import org.tallystick.officefiles.bank.Reconciliation.Finding;
import org.tallystick.officefiles.bank.Reconciliation.Ordered;
import org.tallystick.testkit.PublishedVectors;

@PublishedVectors.Required
class PublishedStatementsTest {
    private static final String MIXED = "18.15EUR -27.00SEK 35.00CHF -2700.00JPY";

    @ParameterizedTest
    @CsvSource({
        "053.v2.five.decimals,8.85EUR,1,18.15EUR 27.05EUR,DIFFERS",
        "053.v2.minimal,8.85EUR,1," + MIXED + ",DIFFERS",
        "053.v2.multi.statement,8.85EUR -7.00EUR,2,18.15EUR 27.00EUR 27.00EUR 20.00EUR,ADDS_UP",
        "053.v3,8.85EUR,1," + MIXED + ",DIFFERS",
        "053.v4,8.85EUR,1," + MIXED + ",NOT_POSSIBLE",
        "053.v8,8.85EUR,1," + MIXED + ",NOT_POSSIBLE",
        "054.v2,-200000.00SEK,3,'',NOT_POSSIBLE",
        "054.v8,-200000.00SEK,3,'',NOT_POSSIBLE"
    })
    void readsEntriesAndBalances(String name, String amounts, int details, String balances, BalanceCheck check)
            throws Exception {
        List<BankStatement> read = BankStatement.read(vector(name));
        List<BankStatement.Entry> entries =
                read.stream().flatMap(each -> each.entries().stream()).toList();
        assertThat(text(entries.stream().map(BankStatement.Entry::amount))).isEqualTo(amounts);
        assertThat(entries)
                .allMatch(BankStatement.Entry::booked)
                .flatMap(BankStatement.Entry::details)
                .hasSize(details);
        assertThat(text(read.stream().flatMap(each -> each.balances().stream()).map(BankStatement.Balance::amount)))
                .isEqualTo(balances);
        assertThat(read).extracting(BankStatement::checkBalances).containsOnly(check);
    }

    @Test
    void rejectsTheInvalidOne() throws IOException {
        assertRejected(BankStatement::read, vector("053.v2.wrong"), Problem.MISSING_ELEMENT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1-version-02", "3-padded-amounts", "4-batch-without-details", "6-ok-batch-with-details"})
    void findsFiveTransfersPaidAndThenOneReturned(String name) throws Exception {
        List<Ordered> ordered = Pattern.compile("(?s)<EndToEndId>(.*?)<.*?EUR\">(.*?)<.*?<IBAN>(.*?)<")
                .matcher(new String(input("bank/0-payment-file.xml"), UTF_8))
                .results()
                .map(found -> Ordered.open(
                        found.group(1),
                        "c8983756671f754bca30-1",
                        found.group(3),
                        Long.parseLong(found.group(2).replace(".", ""))))
                .toList();
        Reconciliation paid = reconcile(ordered, name);
        assertThat(paid.findings()).hasSize(5).allMatch(finding -> finding.conclusion() == Conclusion.DEBITED);
        assertThat(reconcile(paid.transfers(), name).count(Conclusion.ALREADY_KNOWN))
                .isEqualTo(5);

        Reconciliation returned = reconcile(paid.transfers(), "8-return-written-by-hand");
        assertThat(returned.findings()).extracting(Finding::conclusion).containsExactly(Conclusion.RETURNED);
        assertThat(returned.unchecked()).containsExactly("S1");
    }

    private static Reconciliation reconcile(List<Ordered> ordered, String name) throws Exception {
        return Reconciliation.of(
                new Iban(SampleStatements.OWN), ordered, BankStatement.read(input("bank/" + name + ".xml")));
    }

    private static String text(Stream<BankStatement.Sum> sums) {
        return sums.map(sum -> sum.value() + sum.currency()).collect(Collectors.joining(" "));
    }

    private static byte[] vector(String name) throws IOException {
        return Files.readAllBytes(Path.of(System.getProperty("tallystick.vectors"), "camt", "camt" + name + ".xml"));
    }
}
