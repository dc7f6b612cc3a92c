package org.tallystick.examples.municipality.beneficiary;

import java.util.List;
import org.tallystick.application.Access;
import org.tallystick.application.Definition;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.examples.municipality.Handset;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.LetterStanding;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.LinkRights;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.MovePhone;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.MyFamily;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.MyHistory;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.RelayDeeds;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.ReportTakeover;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.SealedRecoveryCode;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.SetPasskey;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.UseLetter;
import org.tallystick.model.Hash;

/** Installs activation, recovery and the parent's views. */
public final class BeneficiaryPart {
    /** Global rate limit for codes that match no letter. Valid codes are not counted, so guessing cannot lock anyone out. */
    private static final int WRONG_CODES_PER_MINUTE = 120;

    private BeneficiaryPart() {}

    /** Registers the dossier kind on both nodes, and the operations on the town's node. */
    public static void install(Town town, Definition application) {
        application.keep(Kind.of(Handset.class)
                .with(Handset.BY_HOUSEHOLD)
                .with(Handset.BY_PHONE)
                .with(Handset.BY_PASSKEY));
        if (!town.isOperator()) {
            return;
        }
        Handsets handsets = new Handsets(town);
        Activation activation = new Activation(town, handsets);
        Access known = Access.of(key -> handsets.byAnyCode(key).isPresent());
        application.reserveCapacityFor(town.beneficiaries().or(known));
        Access codes = known.or(Access.anyone(WRONG_CODES_PER_MINUTE)).rateLimitPerKey(Town.WRITES_PER_MINUTE);
        Access phones =
                Access.of(key -> town.households().byHandset(key).isPresent()).rateLimitPerKey(Town.WRITES_PER_MINUTE);
        application.act(UseLetter.class, codes, activation::useLetter);
        application.act(MovePhone.class, codes, activation::move);
        application.act(ReportTakeover.class, codes, (report, request) -> activation.reportTakeover(request));
        application.read(LetterStanding.class, codes, (query, request) -> activation.standing(request.caller()));
        application.act(LinkRights.class, phones, activation::link);
        application.act(RelayDeeds.class, phones, activation::relay);
        application.act(SetPasskey.class, phones, activation::setPasskey);
        application.read(
                SealedRecoveryCode.class,
                Access.of(key -> activation.sealedCode(key).isPresent()),
                (query, request) ->
                        activation.sealedCode(request.caller()).orElseThrow(() -> Operation.rejection("NotAllowed")));

        BeneficiaryViews views = new BeneficiaryViews(town, handsets);
        application.read(
                MyFamily.class, town.beneficiaries(), (query, request) -> views.family(town.beneficiary(request)));
        BeneficiaryHistory history = new BeneficiaryHistory(town, handsets);
        application.read(
                MyHistory.class,
                town.beneficiaries(),
                (query, request) -> history.of(town.beneficiary(request), query.page()));
    }

    /** The dossiers that are erased with a household. */
    public static List<Hash> ofHousehold(Town town, Hash household) {
        return town.dossiers().lookup(Handset.BY_HOUSEHOLD, household).stream()
                .map(Version::id)
                .toList();
    }
}
