package org.tallystick.officefiles.bank;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.officefiles.UnreadableFileException;

/** How pages are joined. Each page has one entry, whose text is the page's name. */
class CamtReaderTest {
    /** @param name a number, a letter to tell pages apart, and a full stop if it is the last page */
    private static String page(String name) {
        return """
                <Stmt><Id>S</Id><StmtPgntn><PgNb>%s</PgNb><LastPgInd>%s</LastPgInd></StmtPgntn>
                <Acct><Id><IBAN>NL22TEST4170000001</IBAN></Id></Acct><Ntry><Amt Ccy='EUR'>1</Amt>
                <CdtDbtInd>DBIT</CdtDbtInd><Sts>BOOK</Sts><AddtlNtryInf>%s</AddtlNtryInf></Ntry></Stmt>""".formatted(name.replaceAll("\\D", ""), name.endsWith("."), name);
    }

    private static String message(String pages) {
        return "<BkToCstmrStmt>" + pages + "</BkToCstmrStmt>";
    }

    private static List<BankStatement> read(String messages) throws UnreadableFileException {
        return CamtReader.read(("<Document>" + messages + "</Document>").getBytes(UTF_8));
    }

    /** The names of its pages; in brackets if it is complete. */
    private static String describe(BankStatement statement) {
        String names =
                statement.entries().stream().map(BankStatement.Entry::text).collect(Collectors.joining(" "));
        return statement.complete() ? "[" + names + "]" : names;
    }

    private static String joined(String names) throws UnreadableFileException {
        String pages = Stream.of(names.split(" ")).map(CamtReaderTest::page).collect(Collectors.joining());
        return read(message(pages)).stream().map(CamtReaderTest::describe).collect(Collectors.joining(" | "));
    }

    @ParameterizedTest
    @CsvSource({"3. 1 2,[1 2 3.]", "1 3.,1 3.", "2 3.,2 3.", "1 2,1 2", "1 2. 3,1 2. 3", "1 999999999.,1 999999999."})
    void aStatementIsCompleteWithEachPageUpToTheLastInAnyOrder(String pages, String statements) throws Exception {
        assertThat(joined(pages)).isEqualTo(statements);
    }

    @ParameterizedTest
    @CsvSource({
        "1a 2a. 1b 2b.,[1a 2a.] | [1b 2b.]",
        "1a 1b 2a. 2b.,[1a 2a.] | [1b 2b.]",
        "1a 1b 2a.,[1a 2a.] | 1b",
        "1a. 1b 1c. 2b.,[1a.] | [1b 2b.] | [1c.]"
    })
    void pagesThatComeAgainFormAStatementOfTheirOwn(String pages, String statements) throws Exception {
        assertThat(joined(pages)).isEqualTo(statements);
    }

    @Test
    void pagesOfAnotherIdAccountOrKindAreNotJoined() throws Exception {
        String last = message(page("2."));
        for (String other : List.of(
                last.replace(">S<", ">T<"),
                last.replace("NL22", "NL23"),
                last.replace("BkToCstmrStmt", "BkToCstmrAcctRpt").replace("Stmt", "Rpt"))) {
            assertThat(read(message(page("1")) + other))
                    .map(CamtReaderTest::describe)
                    .containsExactly("1", "2.");
        }
    }
}
