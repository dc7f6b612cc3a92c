package org.tallystick.examples.municipality.care;

import java.time.YearMonth;
import java.util.Optional;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.PrintedCode;
import org.tallystick.contracts.agreement.CareRecords.CareConsent;
import org.tallystick.contracts.agreement.CareRecords.FileConsents;
import org.tallystick.examples.municipality.care.CareCase.Departure;
import org.tallystick.examples.municipality.care.Indication.EarlierCare;
import org.tallystick.examples.municipality.care.MotherConsent.MoveWish;
import org.tallystick.model.Hash;

/** Sends cases to other organisations and reads incoming ones. */
record Handovers(Kit kit) {
    /** The first character of a handover's code. */
    private static final char CODE_KIND = 'V';

    static String newCode() {
        return PrintedCode.random(CODE_KIND).text();
    }

    static Hash idOf(String code) {
        return CareHashes.of("care handover " + code);
    }

    /** Files the handover for a transferred case, if not already filed. */
    void send(CareCase care, Clerk clerk) {
        Departure departure = care.course().departure().orElseThrow();
        Hash id = idOf(departure.code());
        if (kit.dossiers().find(id, Handover.class).isEmpty()) {
            MoveWish wish = care.consent().move().orElseThrow(() -> Operation.rejection("NoMoveConsent"));
            Indication rest = care.indication().handedOver(departure.quarters(), departure.until());
            Handover handover = new Handover(care.mother(), rest, wish.consent(), wish.summary());
            clerk.file(Edit.create(id, handover).sharedWith(departure.to()));
        }
    }

    /** The sender is not trusted: the mother must have signed for this organisation, and the numbers must be plausible. */
    Handover received(String from, String typedCode) {
        String code = PrintedCode.parse(typedCode)
                .orElseThrow(() -> Operation.rejection("MistypedCode"))
                .text();
        Handover handover = Optional.of(from)
                .filter(sender -> !sender.equals(kit.organisation()))
                .flatMap(sender -> kit.dossiersOf(sender).find(idOf(code), Handover.class))
                .map(Version::value)
                .orElseThrow(() -> Operation.rejection("NoHandover"));
        CareConsent consent = handover.consent().statement();
        Operation.require(
                consent.supplier().equals(from)
                        && consent.recipient().equals(kit.organisation())
                        && consent.log().equals(handover.summary().commitment())
                        && handover.summary().insured().equals(handover.mother().insured())
                        && handover.summary().insurer().equals(handover.mother().insurer())
                        && handover.summary()
                                .due()
                                .equals(YearMonth.from(handover.mother().due()))
                        && kit.isSigned(handover.consent(), FileConsents.class)
                        && isPossible(handover.indication()),
                "BadHandover");
        return handover;
    }

    private static boolean isPossible(Indication indication) {
        EarlierCare earlier = indication.earlier();
        return indication.extras().isEmpty()
                && earlier.extra() >= 0
                && earlier.extra() <= earlier.quarters()
                && earlier.quarters() <= Indication.MAX_QUARTERS
                && indication.hospital().size()
                        <= indication.assessment().checked().days()
                && indication.hospital().stream().allMatch(day -> day.left() >= 0)
                && indication.allowed() >= 0;
    }
}
