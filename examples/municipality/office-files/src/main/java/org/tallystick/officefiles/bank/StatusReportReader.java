package org.tallystick.officefiles.bank;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.tallystick.officefiles.UnreadableFileException;
import org.tallystick.officefiles.UnreadableFileException.Problem;
import org.tallystick.officefiles.bank.PaymentFile.Rejected;
import org.tallystick.officefiles.internal.UploadedBytes;
import org.tallystick.officefiles.internal.XmlElement;

/** Reads the rejections in payment status reports (pain.002). */
final class StatusReportReader {
    private static final String REJECTED = "RJCT";
    private static final String CODE = "StsRsnInf/Rsn/Cd";
    private static final String PROPRIETARY_CODE = "StsRsnInf/Rsn/Prtry";

    /** Detects duplicates without hash codes, which a crafted file could make collide. */
    private static final Comparator<Rejected> BY_FIELDS = Comparator.comparing(Rejected::reference)
            .thenComparing(Rejected::fileId)
            .thenComparing(Rejected::reason);

    private StatusReportReader() {}

    /** The rejections of all reports in a file or an archive. */
    static List<Rejected> read(byte[] file) throws UnreadableFileException {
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

    /** A batch is also reported under its own id, since a bank's portal may assign the message a different id. */
    private static List<Rejected> rejections(XmlElement report) throws UnreadableFileException {
        XmlElement group = report.required("OrgnlGrpInfAndSts");
        group.requireShort("OrgnlMsgId", CODE, PROPRIETARY_CODE);
        String fileId = group.required("OrgnlMsgId").text();
        List<Rejected> rejections = new ArrayList<>();
        String ofFile = reason(report.textsAt(
                "OrgnlGrpInfAndSts/" + CODE,
                "OrgnlPmtInfAndSts/" + CODE,
                "OrgnlPmtInfAndSts/TxInfAndSts/" + CODE,
                "OrgnlGrpInfAndSts/" + PROPRIETARY_CODE,
                "OrgnlPmtInfAndSts/" + PROPRIETARY_CODE,
                "OrgnlPmtInfAndSts/TxInfAndSts/" + PROPRIETARY_CODE));
        if (group.textAt("GrpSts").equals(REJECTED)) {
            rejections.add(new Rejected(fileId, "", ofFile));
        }
        String ofGroup = reason(group.textsAt(CODE, PROPRIETARY_CODE));
        for (XmlElement batch : report.all("OrgnlPmtInfAndSts")) {
            batch.requireShort(CODE, PROPRIETARY_CODE, "TxInfAndSts/" + CODE, "TxInfAndSts/" + PROPRIETARY_CODE);
            if (batch.textAt("PmtInfSts").equals(REJECTED)) {
                rejections.add(new Rejected(fileId, "", ofFile));
                batch.textsAt("OrgnlPmtInfId").forEach(id -> rejections.add(new Rejected(id, "", ofFile)));
            }
            String ofBatch = reason(batch.textsAt(CODE, PROPRIETARY_CODE));
            for (XmlElement transfer : batch.all("TxInfAndSts")) {
                if (transfer.textAt("TxSts").equals(REJECTED)) {
                    String reference = transfer.textAt("OrgnlEndToEndId", "OrgnlInstrId");
                    if (reference.isEmpty()) {
                        throw transfer.missing("OrgnlEndToEndId");
                    }
                    String own = reason(transfer.textsAt(CODE, PROPRIETARY_CODE));
                    rejections.add(new Rejected(fileId, reference, reason(List.of(own, ofBatch, ofGroup))));
                }
            }
        }
        Set<Rejected> seen = new TreeSet<>(BY_FIELDS);
        return rejections.stream().filter(seen::add).toList();
    }

    /**
     * Banks report reasons at any level, often several. A duplicate code takes precedence: if it were missed, a transfer that
     * the bank has accepted would be paid again.
     */
    private static String reason(List<String> codes) {
        return codes.stream()
                .filter(Rejected::meansDuplicate)
                .findFirst()
                .or(() -> codes.stream().filter(code -> !code.isEmpty()).findFirst())
                .orElse("");
    }
}
