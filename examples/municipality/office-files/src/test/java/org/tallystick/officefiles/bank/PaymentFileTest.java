package org.tallystick.officefiles.bank;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.tallystick.officefiles.internal.SampleFiles.assertRejected;

import java.io.ByteArrayInputStream;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import javax.xml.transform.stream.StreamSource;
import javax.xml.validation.SchemaFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.officefiles.UnreadableFileException.Problem;
import org.tallystick.officefiles.bank.PaymentFile.Credit;
import org.tallystick.officefiles.bank.PaymentFile.Debtor;
import org.tallystick.officefiles.bank.PaymentFile.PainVersion;
import org.tallystick.officefiles.bank.PaymentFile.Rejected;

class PaymentFileTest {
    private static final Iban ACCOUNT = new Iban(SampleStatements.OWN);
    private static final Credit CREDIT =
            new Credit("A-1", "<Kleding & Co>".repeat(9), ACCOUNT, 25_090, "é".repeat(200));

    @ParameterizedTest
    @CsvSource({"V03,03,'',false", "V03,03,TESTNL2A,false", "V09,09,'',false", "V09,09,TESTNL2AXXX,true"})
    void isValidAndRepeatable(PainVersion version, String number, String bic, boolean abroad) throws Exception {
        Iban creditor = abroad ? new Iban("CH9300762011623852957") : ACCOUNT;
        List<Credit> credits = List.of(CREDIT, new Credit("A-2", "", creditor, 1, ""));
        byte[] xml = file(bic, credits).toXml(version);
        SchemaFactory.newDefaultInstance()
                .newSchema(getClass().getClassLoader().getResource("pain.001.001." + number + ".xsd"))
                .newValidator()
                .validate(new StreamSource(new ByteArrayInputStream(xml)));
        assertThat(new String(xml, UTF_8)).contains("<NbOfTxs>2</NbOfTxs><CtrlSum>250.91</CtrlSum>");
        assertThat(new String(xml, UTF_8).contains("<TwnNm>Kerfstede<")).isEqualTo(abroad);
        assertThat(file(bic, credits).toXml(version)).isEqualTo(xml);
    }

    @ParameterizedTest
    @CsvSource({
        "Ł. Głowacki-Sørensen,L. Glowacki-Sorensen",
        "Işık Çağlar,Isik Caglar",
        "Νίκος,Nikos",
        "Иван Петров,Ivan Petrov",
        "محمد,mhmd",
        "/Straße//1 & 2/,Strasse/1 + 2",
        "***,?"
    })
    void transliteratesNames(String name, String latin) {
        assertThat(PaymentFile.transliterate(name, 70)).isEqualTo(latin);
    }

    @ParameterizedTest
    @CsvSource({
        "2026-12-25,2026-12-28",
        "2027-03-26,2027-03-30",
        "2038-04-23,2038-04-27",
        "2049-04-16,2049-04-20",
        "2028-05-01,2028-05-02",
        "2027-01-01,2027-01-04",
        "2027-04-27,2027-04-27"
    })
    void skipsTheDaysOnWhichTargetIsClosed(LocalDate earliest, LocalDate open) {
        assertThat(PaymentFile.businessDayFrom(earliest)).isEqualTo(open);
    }

    @Test
    void rejectsWhatABankWouldReject() {
        assertThatIllegalArgumentException().isThrownBy(() -> file("", List.of()));
        assertThatIllegalArgumentException().isThrownBy(() -> file("", List.of(CREDIT, CREDIT)));
        assertThatIllegalArgumentException().isThrownBy(() -> file("BANK", List.of(CREDIT)));
        assertThatIllegalArgumentException().isThrownBy(() -> new Credit("<a>", "A", ACCOUNT, 1, ""));
        assertThatIllegalArgumentException().isThrownBy(() -> new Credit("A", "A", ACCOUNT, 0, ""));
    }

    @Test
    void readsRejectionsOfAFileAndOfATransfer() throws Exception {
        String report = """
                <Document><CstmrPmtStsRpt><OrgnlGrpInfAndSts><OrgnlMsgId>F</OrgnlMsgId><GrpSts>PART</GrpSts>
                </OrgnlGrpInfAndSts><OrgnlPmtInfAndSts><TxInfAndSts><OrgnlEndToEndId>A-1</OrgnlEndToEndId>
                <TxSts>RJCT</TxSts><StsRsnInf><Rsn><Cd>AC01</Cd></Rsn></StsRsnInf></TxInfAndSts>
                </OrgnlPmtInfAndSts></CstmrPmtStsRpt></Document>""";
        assertThat(PaymentFile.readRejections(report.getBytes(UTF_8)))
                .containsExactly(new Rejected("F", "A-1", "AC01"));
        assertThat(PaymentFile.readRejections(report.replace("PART", "RJCT").getBytes(UTF_8)))
                .contains(new Rejected("F", "", "AC01"));
        assertRejected(PaymentFile::readRejections, "<Document/>".getBytes(UTF_8), Problem.OTHER_MESSAGE);
    }

    @ParameterizedTest
    @CsvSource({"'',AM05,''", "'','',DU04", "FF01 DU01,'',''", "NARR,RF01,AC01", "AM05,'',NARR"})
    void theRejectionOfASecondCopyIsKnownAtWhateverLevelTheBankSaysSo(String ofFile, String ofBatch, String ofTransfer)
            throws Exception {
        String report = """
                <Document><CstmrPmtStsRpt><OrgnlGrpInfAndSts><OrgnlMsgId>F</OrgnlMsgId><GrpSts>RJCT</GrpSts>%s
                </OrgnlGrpInfAndSts><OrgnlPmtInfAndSts><PmtInfSts>RJCT</PmtInfSts>%s<TxInfAndSts>
                <OrgnlEndToEndId>A-1</OrgnlEndToEndId><TxSts>RJCT</TxSts>%s</TxInfAndSts>
                </OrgnlPmtInfAndSts></CstmrPmtStsRpt></Document>""".formatted(reasons(ofFile), reasons(ofBatch), reasons(ofTransfer));
        assertThat(PaymentFile.readRejections(report.getBytes(UTF_8)))
                .hasSize(2)
                .allMatch(rejected -> rejected.reason().matches("AM05|DU0.|RF01"));
    }

    @Test
    void aRejectedBatchIsFoundInAMessageThatThePortalHasRenamed() throws Exception {
        String report = """
                <Document><CstmrPmtStsRpt><OrgnlGrpInfAndSts><OrgnlMsgId>PORTAL-7</OrgnlMsgId></OrgnlGrpInfAndSts>
                <OrgnlPmtInfAndSts><OrgnlPmtInfId>F</OrgnlPmtInfId><PmtInfSts>RJCT</PmtInfSts>%s
                </OrgnlPmtInfAndSts></CstmrPmtStsRpt></Document>""".formatted(reasons("AM04"));
        assertThat(PaymentFile.readRejections(report.getBytes(UTF_8))).contains(new Rejected("F", "", "AM04"));
    }

    private static String reasons(String codes) {
        return codes.replaceAll("\\w+", "<StsRsnInf><Rsn><Cd>$0</Cd></Rsn></StsRsnInf>");
    }

    private static PaymentFile file(String bic, List<Credit> credits) {
        Debtor town = new Debtor("Kerfstede", ACCOUNT, bic, "Markt 1", "9999 ZZ", "Kerfstede", "NL");
        return new PaymentFile("F-1", Instant.parse("2027-01-01T10:00:00.5Z"), LocalDate.of(2027, 1, 4), town, credits);
    }
}
