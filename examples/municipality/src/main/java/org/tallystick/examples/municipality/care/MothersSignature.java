package org.tallystick.examples.municipality.care;

import java.util.List;
import java.util.Optional;
import org.tallystick.contracts.agreement.CareRecords.CareConsent;
import org.tallystick.examples.municipality.care.CareOperations.CaseView;
import org.tallystick.examples.municipality.care.CareOperations.MotherView;
import org.tallystick.examples.municipality.care.CareOperations.VisitAnswer;
import org.tallystick.examples.municipality.care.CareOperations.VisitView;
import org.tallystick.examples.municipality.care.VisitLog.VisitLine;
import org.tallystick.model.Hash;

/** Builds the consent that a mother's phone signs, for Java clients. The web UI does the same in {@code care/hashes.js}. */
public final class MothersSignature {
    private MothersSignature() {}

    /** Builds the mother's consent for a recipient, covering the view's log with the given answers applied. */
    public static CareConsent of(MotherView view, List<VisitAnswer> answers, String recipient) {
        CaseView care = view.care();
        VisitLog log = new VisitLog(care.visits().stream().map(VisitView::line).toList(), List.of());
        for (VisitAnswer answer : answers) {
            log = log.answered(answer.line(), answer.isAccepted());
        }
        Mother mother = new Mother(care.name(), care.address(), view.insurer().id(), view.insured(), care.due());
        Hash summary = LogSummary.of(view.salt(), view.secret(), mother, log).commitment();
        return new CareConsent(
                care.onLedger(),
                view.supplier(),
                recipient,
                summary,
                CareHashes.numberOf(summary),
                CareHashes.CONSENT_END,
                Optional.empty());
    }

    /** The same answer to every open visit. */
    public static List<VisitAnswer> toAll(MotherView view, boolean isAccepted) {
        return view.care().visits().stream()
                .map(VisitView::line)
                .filter(VisitLine::isOpen)
                .map(line -> new VisitAnswer(line.id(), isAccepted))
                .toList();
    }
}
