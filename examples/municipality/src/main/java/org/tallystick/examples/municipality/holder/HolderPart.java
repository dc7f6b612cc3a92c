package org.tallystick.examples.municipality.holder;

import java.util.List;
import org.tallystick.application.Access;
import org.tallystick.application.Application;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.examples.municipality.Handset;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.holder.HolderOperations.LetterStanding;
import org.tallystick.examples.municipality.holder.HolderOperations.LinkRights;
import org.tallystick.examples.municipality.holder.HolderOperations.MovePhone;
import org.tallystick.examples.municipality.holder.HolderOperations.MyFamily;
import org.tallystick.examples.municipality.holder.HolderOperations.MyHistory;
import org.tallystick.examples.municipality.holder.HolderOperations.RelayDeeds;
import org.tallystick.examples.municipality.holder.HolderOperations.ReportTakeover;
import org.tallystick.examples.municipality.holder.HolderOperations.SealedRecoveryCode;
import org.tallystick.examples.municipality.holder.HolderOperations.SetPasskey;
import org.tallystick.examples.municipality.holder.HolderOperations.UseLetter;
import org.tallystick.model.Hash;

/** Activation, recovery, and what a parent sees. */
public final class HolderPart {
    /** The town pays for each write, so each key has a limit for a minute. */
    public static final int WRITES_PER_MINUTE = 30;

    /** Codes that fit no letter, of all callers together. A right code does not count, so guessing locks nobody out. */
    private static final int WRONG_CODES_PER_MINUTE = 120;

    private HolderPart() {}

    /** Registers the kind at both nodes, and the operations at the town's. */
    public static void install(Town town, Application.Definition application) {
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
        application.keepRoomFor(town.holders().or(known));
        Access codes = known.or(Access.anyone(WRONG_CODES_PER_MINUTE)).eachAtMost(WRITES_PER_MINUTE);
        Access phones =
                Access.of(key -> town.households().byHandset(key).isPresent()).eachAtMost(WRITES_PER_MINUTE);
        application.act(UseLetter.class, codes, activation::useLetter);
        application.act(MovePhone.class, codes, activation::move);
        application.act(ReportTakeover.class, codes, (report, request) -> activation.reportTakeover(request));
        application.read(LetterStanding.class, codes, (asked, request) -> activation.standing(request.caller()));
        application.act(LinkRights.class, phones, activation::link);
        application.act(RelayDeeds.class, phones, activation::relay);
        application.act(SetPasskey.class, phones, activation::setPasskey);
        application.read(
                SealedRecoveryCode.class,
                Access.of(key -> activation.sealedCode(key).isPresent()),
                (asked, request) ->
                        activation.sealedCode(request.caller()).orElseThrow(() -> Operation.refusal("NotAllowed")));

        HolderViews views = new HolderViews(town, handsets);
        application.read(MyFamily.class, town.holders(), (asked, request) -> views.family(town.holder(request)));
        HolderHistory history = new HolderHistory(town, handsets);
        application.read(
                MyHistory.class, town.holders(), (asked, request) -> history.of(town.holder(request), asked.page()));
    }

    /** The dossiers that are erased with a household. */
    public static List<Hash> ofHousehold(Town town, Hash household) {
        return town.dossiers().lookup(Handset.BY_HOUSEHOLD, household).stream()
                .map(Version::id)
                .toList();
    }
}
