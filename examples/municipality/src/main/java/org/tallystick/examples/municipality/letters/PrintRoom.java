package org.tallystick.examples.municipality.letters;

import java.util.List;
import org.tallystick.application.DeviceLog;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.application.WriteRequest;
import org.tallystick.examples.municipality.Household;
import org.tallystick.examples.municipality.PrintRun;
import org.tallystick.examples.municipality.PrintRun.Notices;
import org.tallystick.examples.municipality.Printings;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.beneficiary.Handsets;
import org.tallystick.examples.municipality.letters.LetterOperations.DecisionLetter;
import org.tallystick.examples.municipality.letters.LetterOperations.OpenNotices;
import org.tallystick.examples.municipality.letters.LetterOperations.ParentLetter;
import org.tallystick.model.Hash;

/** Serves notices and letter status. The officer who sends the notices is recorded first. */
record PrintRoom(Town town, Decisions decisions, Printings printings) {
    List<DecisionLetter> openNotices(OpenNotices open, WriteRequest request) {
        Hash officer = request.staff().orElseThrow().person();
        Version<PrintRun> run = town.dossiers().get(open.run(), PrintRun.class);
        Operation.require(!run.value().printer().equals(officer), "OwnNotices");
        if (printings.notifierOf(run.id()).isEmpty()) {
            request.file(Edit.create(Printings.idOfNotices(run.id()), new Notices(officer)));
        }
        return run.value().withCodes().stream()
                .flatMap(envelope -> town.households().byLetter(envelope.letter()).stream())
                .map(addressee -> decisions.letterTo(addressee, Town.day(run.at()), /* hasCode= */ false))
                .toList();
    }

    List<ParentLetter> lettersOf(Hash household) {
        return Decisions.addressees(town.dossiers().get(household, Household.class))
                .map(addressee -> {
                    DeviceLog handset = new Handsets(town).stateOf(addressee);
                    return new ParentLetter(
                            addressee.parent(),
                            addressee.guardian().name(),
                            printings.seenBy(addressee.guardian().letter()),
                            handset.activated(),
                            handset.isBlocked());
                })
                .toList();
    }
}
