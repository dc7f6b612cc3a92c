package org.tallystick.examples.municipality.care;

import java.util.Optional;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.Request;
import org.tallystick.application.WriteRequest;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.agreement.CareRecords.CareConsent;
import org.tallystick.contracts.agreement.CareRecords.FileConsents;
import org.tallystick.examples.municipality.care.CareCases.StoredCase;
import org.tallystick.examples.municipality.care.CareOperations.SignCareLog;
import org.tallystick.examples.municipality.care.CareOperations.VisitAnswer;
import org.tallystick.examples.municipality.care.CareOperations.WishCareMove;
import org.tallystick.examples.municipality.care.MotherConsent.MoveWish;

/** Handles the operations of a mother's phone. */
record MotherHandler(Kit kit, MotherPhones phones, CareParties parties) {
    /** Each write creates a version that is retained for years. A care week needs about thirty. */
    private static final int MAX_VERSIONS = 400;

    StoredCase ofPhone(Request request) {
        return phones.caseOf(request.caller());
    }

    StoredCase sign(SignCareLog sign, WriteRequest request) {
        StoredCase kept = ofPhone(request);
        CareCase care = kept.now();
        for (VisitAnswer answer : sign.answers()) {
            care = care.answered(answer.line(), answer.isAccepted());
        }
        Operation.require(!sign.answers().isEmpty() || kept.version().number() < MAX_VERSIONS, "CareLogFull");
        requireHers(sign.consent(), care, request);
        Operation.require(
                sign.consent().statement().recipient().equals(care.mother().insurer()), "Overtaken");
        return kept.save(care.withConsent(care.consent().given(sign.consent())), request);
    }

    StoredCase withdraw(WriteRequest request) {
        StoredCase kept = ofPhone(request);
        return kept.save(kept.now().withConsent(kept.now().consent().withdrawn()), request);
    }

    StoredCase requestMove(WishCareMove operation, WriteRequest request) {
        StoredCase kept = ofPhone(request);
        CareCase care = kept.now();
        Operation.require(care.course().departure().isEmpty(), "HandedOver");
        Operation.require(care.isOpen(), "CaseClosed");
        operation.consent().ifPresent(consent -> {
            Operation.require(kept.version().number() < MAX_VERSIONS, "CareLogFull");
            requireHers(consent, care, request);
            parties.requireColleague(
                    consent.statement().recipient(), care.mother().insurer());
        });
        Optional<MoveWish> move = operation.consent().map(consent -> new MoveWish(consent, care.summary()));
        return kept.save(care.withConsent(care.consent().withMove(move)), request);
    }

    /** The contract verifies the signature only at billing, so all its conditions are checked here in advance. */
    private void requireHers(Signed<CareConsent> signed, CareCase care, Request request) {
        CareConsent consent = signed.statement();
        Operation.require(consent.log().equals(care.summary().commitment()), "Overtaken");
        Operation.require(
                signed.signer().equals(request.caller())
                        && consent.careCase().equals(care.ids().onLedger())
                        && consent.supplier().equals(kit.organisation())
                        && consent.number() == CareHashes.numberOf(consent.log())
                        && consent.validUntil().equals(CareHashes.CONSENT_END)
                        && consent.submitter().isEmpty()
                        && kit.isSigned(signed, FileConsents.class),
                "WrongSignature");
    }
}
