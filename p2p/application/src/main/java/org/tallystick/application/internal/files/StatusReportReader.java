package org.tallystick.application.internal.files;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.tallystick.application.UnreadableFileException;
import org.tallystick.application.UnreadableFileException.Problem;
import org.tallystick.application.bank.PaymentFile.Rejected;

/** Reads the rejections in payment status reports (pain.002). */
public final class StatusReportReader {
    private static final String REJECTED = "RJCT";
    private static final String CODE = "StsRsnInf/Rsn/Cd";
    private static final String OWN_CODE = "StsRsnInf/Rsn/Prtry";

    /** Finds repetitions without hash codes, which a file can make equal. */
    private static final Comparator<Rejected> BY_FIELDS = Comparator.comparing(Rejected::reference)
            .thenComparing(Rejected::fileId)
            .thenComparing(Rejected::reason);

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

    /** A batch counts under its own id too, since a bank's portal may give the message another. */
    private static List<Rejected> rejections(XmlElement report) throws UnreadableFileException {
        XmlElement group = report.required("OrgnlGrpInfAndSts");
        group.requireShort("OrgnlMsgId", CODE, OWN_CODE);
        String fileId = group.required("OrgnlMsgId").text();
        List<Rejected> rejections = new ArrayList<>();
        String ofFile = reason(report.textsAt(
                "OrgnlGrpInfAndSts/" + CODE,
                "OrgnlPmtInfAndSts/" + CODE,
                "OrgnlPmtInfAndSts/TxInfAndSts/" + CODE,
                "OrgnlGrpInfAndSts/" + OWN_CODE,
                "OrgnlPmtInfAndSts/" + OWN_CODE,
                "OrgnlPmtInfAndSts/TxInfAndSts/" + OWN_CODE));
        if (group.textAt("GrpSts").equals(REJECTED)) {
            rejections.add(new Rejected(fileId, "", ofFile));
        }
        String ofGroup = reason(group.textsAt(CODE, OWN_CODE));
        for (XmlElement batch : report.all("OrgnlPmtInfAndSts")) {
            batch.requireShort(CODE, OWN_CODE, "TxInfAndSts/" + CODE, "TxInfAndSts/" + OWN_CODE);
            if (batch.textAt("PmtInfSts").equals(REJECTED)) {
                rejections.add(new Rejected(fileId, "", ofFile));
                batch.textsAt("OrgnlPmtInfId").forEach(id -> rejections.add(new Rejected(id, "", ofFile)));
            }
            String ofBatch = reason(batch.textsAt(CODE, OWN_CODE));
            for (XmlElement transfer : batch.all("TxInfAndSts")) {
                if (transfer.textAt("TxSts").equals(REJECTED)) {
                    String reference = transfer.textAt("OrgnlEndToEndId", "OrgnlInstrId");
                    if (reference.isEmpty()) {
                        throw transfer.missing("OrgnlEndToEndId");
                    }
                    String own = reason(transfer.textsAt(CODE, OWN_CODE));
                    rejections.add(new Rejected(fileId, reference, reason(List.of(own, ofBatch, ofGroup))));
                }
            }
        }
        Set<Rejected> seen = new TreeSet<>(BY_FIELDS);
        return rejections.stream().filter(seen::add).toList();
    }

    /**
     * Banks give their reasons at any level, and several at once. One that means a duplicate goes before all others:
     * if it were missed, what the bank has taken would be paid again.
     */
    private static String reason(List<String> codes) {
        return codes.stream()
                .filter(Rejected::meansDuplicate)
                .findFirst()
                .or(() -> codes.stream().filter(code -> !code.isEmpty()).findFirst())
                .orElse("");
    }
}
