package org.tallystick.officefiles.bank;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.officefiles.bank.SampleStatements.balance;
import static org.tallystick.officefiles.bank.SampleStatements.detail;
import static org.tallystick.officefiles.bank.SampleStatements.document;
import static org.tallystick.officefiles.bank.SampleStatements.entry;
import static org.tallystick.officefiles.bank.SampleStatements.statement;
import static org.tallystick.officefiles.internal.SampleFiles.assertRejected;
import static org.tallystick.officefiles.internal.SampleFiles.numbered;
import static org.tallystick.officefiles.internal.SampleFiles.textWithOneHashCode;
import static org.tallystick.officefiles.internal.SampleFiles.zip;

import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.officefiles.UnreadableFileException;
import org.tallystick.officefiles.UnreadableFileException.Problem;
import org.tallystick.officefiles.bank.BankStatement.BalanceCheck;

class BankStatementTest {
    private static final String PLAIN = document(statement(
            balance("PRCD", "0000010.00000"),
            balance("CLBD", "-2.5"),
            entry("-12.50", "R", detail("E", "", "<RmtInf><Ustrd>Zoë</Ustrd></RmtInf>"))));

    @ParameterizedTest
    @CsvSource({"UTF-8,UTF-8", "UTF-16,UTF-16", "ISO-8859-1,ISO-8859-1", "UTF-8,windows-1252"})
    void readsEncodingsAlsoWhenWronglyDeclared(String declared, String used) throws Exception {
        byte[] file = ("<?xml version='1.0' encoding='" + declared + "'?>" + PLAIN).getBytes(Charset.forName(used));
        BankStatement read = BankStatement.read(file).get(0);
        assertThat(read.entries().get(0).details().get(0).text()).isEqualTo("Zoë");
        assertThat(read.checkBalances()).isEqualTo(BalanceCheck.ADDS_UP);
    }

    @Test
    void looksThroughMarksEnvelopesAndPrefixes() throws Exception {
        String prefixed = PLAIN.replaceAll("<(/?)", "<$1c:").replace("xmlns", "xmlns:c");
        assertThat(read("\uFEFF\n<?xml version='1.0'?><Envelope><AppHdr/>" + prefixed + "</Envelope>"))
                .isEqualTo(read(PLAIN));
    }

    @Test
    void joinsPagesFromAnArchiveAndSkipsJunk() throws Exception {
        String first = document(statement(page(1, false), balance("OPBD", "3"), entry("-1", "A")));
        String last = document(statement(page(2, true), balance("CLBD", "0"), entry("-2", "B")));
        byte[] archive = zip(Map.of("a.xml", last, "b", first, "__MACOSX/._a.xml", "junk", "readme.txt", "Hello"));
        assertThat(BankStatement.read(archive))
                .extracting(BankStatement::checkBalances)
                .containsExactly(BalanceCheck.ADDS_UP);
        assertThat(read(first).get(0).complete()).isFalse();
        assertThat(read(last).get(0).complete()).isFalse();
        assertRejected(BankStatement::read, zip(Map.of("a.xml", PLAIN, "b.xml", "<cut")), Problem.BAD_XML);
        assertRejected(BankStatement::read, zip(Map.of("a.xml", PLAIN, "b.zip", "PK")), Problem.OTHER_MESSAGE);
    }

    @ParameterizedTest
    @CsvSource({
        "12.50,1E9,BAD_VALUE at :1 Amt",
        "2027-01-04,2027-02-30,BAD_VALUE at :1 Dt",
        "DBIT,D,BAD_VALUE at :1 CdtDbtInd",
        "<Sts>BOOK</Sts>,'',MISSING_ELEMENT at :1 Ntry/Sts",
        "BkToCstmrStmt,Other,OTHER_MESSAGE",
        "<Document,<!DOCTYPE d SYSTEM \"file:///etc/passwd\"><Document,BAD_XML at :1"
    })
    void namesTheReasonAndThePlace(String right, String wrong, String message) {
        assertThatThrownBy(() -> read(PLAIN.replace(right, wrong))).hasMessage(message);
    }

    @Test
    void rejectsDeepNesting() {
        assertRejected(BankStatement::read, ("<a>".repeat(99) + "</a>".repeat(99)).getBytes(UTF_8), Problem.BAD_XML);
    }

    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @Tag("slow")
    void manyStatementsInOneMessageSlowNoReading() throws Exception {
        assertThat(read(document(statement().repeat(50_000)))).hasSize(50_000);
    }

    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @Tag("slow")
    void idsWithOneHashCodeSlowNoReading() throws Exception {
        String pages = numbered(
                20_000, number -> statement(page(2, true)).replace(">S<", ">" + textWithOneHashCode(number) + "<"));
        assertThat(read(document(pages))).hasSize(20_000);
    }

    @Test
    void theHeaderOfAMessageCanHaveItsPageNumber() throws Exception {
        String header = "<GrpHdr>" + page(1, false).replace("Stmt", "Msg") + "</GrpHdr>";
        assertThat(read(document(header + statement())))
                .extracting(BankStatement::complete)
                .containsExactly(false);
        assertThat(read(document(header + statement() + statement(page(2, true)))))
                .extracting(BankStatement::complete)
                .containsExactly(true);
    }

    @Test
    void aReferenceOrReasonThatEachFindingWouldRepeatIsShort() {
        String tooLong = "X".repeat(141);
        String returned = detail("E", "", "<RtrInf><Rsn><Prtry>" + tooLong + "</Prtry></Rsn></RtrInf>");
        assertThatThrownBy(() -> read(document(statement(entry("1", tooLong)))))
                .hasMessage("BAD_VALUE at :1 AcctSvcrRef");
        assertThatThrownBy(() -> read(document(statement(entry("1", "R", returned)))))
                .hasMessage("BAD_VALUE at :1 Prtry");
    }

    private static String page(int number, boolean last) {
        return "<StmtPgntn><PgNb>" + number + "</PgNb><LastPgInd>" + last + "</LastPgInd></StmtPgntn>";
    }

    private static List<BankStatement> read(String xml) throws UnreadableFileException {
        return BankStatement.read(xml.getBytes(UTF_8));
    }
}
