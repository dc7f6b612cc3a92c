package org.tallystick.officefiles.bank;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.officefiles.internal.SampleFiles.assertRejected;
import static org.tallystick.officefiles.internal.SampleFiles.numbered;
import static org.tallystick.officefiles.internal.SampleFiles.textWithOneHashCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.officefiles.UnreadableFileException;
import org.tallystick.officefiles.UnreadableFileException.Problem;
import org.tallystick.officefiles.bank.PaymentFile.Rejected;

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
    void aRejectedGroupOrBatchAppliesToTheEntireFile() throws UnreadableFileException {
        Rejected whole = new Rejected("FILE", "", "");
        assertThat(StatusReportReader.read(report("<GrpSts>RJCT</GrpSts>", ""))).containsExactly(whole);
        assertThat(StatusReportReader.read(report("", "<PmtInfSts>RJCT</PmtInfSts>")))
                .containsExactly(whole);
    }

    @Test
    void aRejectedTransferWithoutAReferenceIsNotTakenForTheWholeFile() {
        assertRejected(StatusReportReader::read, report("", transfer("RJCT", "")), Problem.MISSING_ELEMENT);
    }

    @Test
    void anotherMessageIsNotTakenForAReportWithoutRejections() {
        assertRejected(StatusReportReader::read, "<Document/>".getBytes(UTF_8), Problem.OTHER_MESSAGE);
    }

    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @Tag("slow")
    void referencesWithOneHashCodeSlowNoReading() throws UnreadableFileException {
        String transfers = numbered(
                20_000, number -> transfer("RJCT", "<OrgnlInstrId>" + textWithOneHashCode(number) + "</OrgnlInstrId>"));
        assertThat(StatusReportReader.read(report("", transfers))).hasSize(20_000);
    }

    @Test
    void anIdOrReasonThatEachRejectionWouldRepeatIsShort() {
        String tooLong = "X".repeat(141);
        byte[] longId =
                new String(report("", ""), UTF_8).replace("FILE", tooLong).getBytes(UTF_8);
        byte[] longReason = report("<StsRsnInf><Rsn><Prtry>" + tooLong + "</Prtry></Rsn></StsRsnInf>", "");
        assertRejected(StatusReportReader::read, longId, Problem.BAD_VALUE);
        assertRejected(StatusReportReader::read, longReason, Problem.BAD_VALUE);
    }
}
