package org.tallystick.application.internal.files;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.tallystick.application.UnreadableFileException;
import org.tallystick.application.UnreadableFileException.Problem;
import org.tallystick.application.bank.PaymentFile.Rejected;

/** Reads the rejections in payment status reports (pain.002). */
public final class StatusReportReader {
    private static final String REJECTED = "RJCT";

    private StatusReportReader() {}

    /** The rejections of all reports in a file or an archive. */
    public static List<Rejected> read(byte[] file) throws UnreadableFileException {
        List<Rejected> rejections = new ArrayList<>();
        boolean hasReport = false;
        for (Map.Entry<String, byte[]> member : CamtReader.documents(file).entrySet()) {
            XmlElement document = XmlElement.parse(UploadedBytes.label(member.getKey()), member.getValue());
            for (XmlElement report : document.descendants("CstmrPmtStsRpt")) {
                rejections.addAll(rejections(report));
                hasReport = true;
            }
        }
        if (!hasReport) {
            throw new UnreadableFileException(Problem.OTHER_MESSAGE, "");
        }
        return List.copyOf(rejections);
    }

    private static List<Rejected> rejections(XmlElement report) throws UnreadableFileException {
        XmlElement group = report.required("OrgnlGrpInfAndSts");
        String fileId = group.required("OrgnlMsgId").text();
        List<Rejected> rejections = new ArrayList<>();
        if (group.textAt("GrpSts").equals(REJECTED)) {
            rejections.add(new Rejected(fileId, "", reason(group)));
        }
        for (XmlElement batch : report.all("OrgnlPmtInfAndSts")) {
            if (batch.textAt("PmtInfSts").equals(REJECTED)) {
                rejections.add(new Rejected(fileId, "", reason(batch)));
            }
            for (XmlElement transfer : batch.all("TxInfAndSts")) {
                if (transfer.textAt("TxSts").equals(REJECTED)) {
                    String reference = transfer.textAt("OrgnlEndToEndId", "OrgnlInstrId");
                    if (reference.isEmpty()) {
                        throw transfer.missing("OrgnlEndToEndId");
                    }
                    rejections.add(new Rejected(fileId, reference, reason(transfer)));
                }
            }
        }
        return rejections;
    }

    private static String reason(XmlElement status) {
        return status.textAt("StsRsnInf/Rsn/Cd", "StsRsnInf/Rsn/Prtry");
    }
}
