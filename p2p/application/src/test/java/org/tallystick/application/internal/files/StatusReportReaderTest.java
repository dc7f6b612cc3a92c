package org.tallystick.application.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.application.internal.files.SampleFiles.assertRefused;

import org.junit.jupiter.api.Test;
import org.tallystick.application.UnreadableFileException;
import org.tallystick.application.UnreadableFileException.Problem;
import org.tallystick.application.bank.PaymentFile.Rejected;

class StatusReportReaderTest {
    private static byte[] report(String groupStatus, String batch) {
        return ("<Document><CstmrPmtStsRpt><OrgnlGrpInfAndSts><OrgnlMsgId>FILE</OrgnlMsgId>" + groupStatus
                        + "</OrgnlGrpInfAndSts><OrgnlPmtInfAndSts>" + batch
                        + "</OrgnlPmtInfAndSts></CstmrPmtStsRpt></Document>")
                .getBytes(UTF_8);
    }

    private static String transfer(String status, String more) {
        return "<TxInfAndSts>" + more + "<TxSts>" + status + "</TxSts></TxInfAndSts>";
    }

    @Test
    void ofAPartlyAcceptedFileOnlyTheRejectedTransfersCount() throws UnreadableFileException {
        String reason = "<StsRsnInf><Rsn><Cd>AC04</Cd></Rsn></StsRsnInf>";
        String transfers = transfer("ACSP", "<OrgnlEndToEndId>A</OrgnlEndToEndId>")
                + transfer("PDNG", "<OrgnlEndToEndId>B</OrgnlEndToEndId>")
                + transfer("RJCT", "<OrgnlEndToEndId>C</OrgnlEndToEndId>" + reason)
                + transfer("RJCT", "<OrgnlInstrId>D</OrgnlInstrId>");
        assertThat(StatusReportReader.read(report("<GrpSts>PART</GrpSts>", transfers)))
                .containsExactly(new Rejected("FILE", "C", "AC04"), new Rejected("FILE", "D", ""));
    }

    @Test
    void aRejectedGroupOrBatchStandsForTheWholeFile() throws UnreadableFileException {
        Rejected whole = new Rejected("FILE", "", "");
        assertThat(StatusReportReader.read(report("<GrpSts>RJCT</GrpSts>", ""))).containsExactly(whole);
        assertThat(StatusReportReader.read(report("", "<PmtInfSts>RJCT</PmtInfSts>")))
                .containsExactly(whole);
    }

    @Test
    void aRejectedTransferWithoutAReferenceIsNotTakenForTheWholeFile() {
        assertRefused(StatusReportReader::read, report("", transfer("RJCT", "")), Problem.MISSING_ELEMENT);
    }

    @Test
    void anotherMessageIsNotTakenForAReportWithoutRejections() {
        assertRefused(StatusReportReader::read, "<Document/>".getBytes(UTF_8), Problem.OTHER_MESSAGE);
    }
}
