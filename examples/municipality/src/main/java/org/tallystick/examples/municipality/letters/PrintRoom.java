package org.tallystick.examples.municipality.letters;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.application.WriteRequest;
import org.tallystick.examples.municipality.Handset;
import org.tallystick.examples.municipality.Household;
import org.tallystick.examples.municipality.Households.Addressee;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.holder.Handsets;
import org.tallystick.examples.municipality.letters.LetterOperations.DecisionLetter;
import org.tallystick.examples.municipality.letters.LetterOperations.OpenLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.OpenNotices;
import org.tallystick.examples.municipality.letters.LetterOperations.ParentLetter;
import org.tallystick.examples.municipality.letters.PrintRun.Envelope;
import org.tallystick.examples.municipality.letters.PrintRun.Printing;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Shows approved letters. What an officer is about to see is filed first. */
record PrintRoom(Town town, Decisions decisions, Printings printings) {
    List<DecisionLetter> openLetters(OpenLetters open, WriteRequest request) {
        Version<PrintRun> run = town.dossiers().get(open.run(), PrintRun.class);
        Operation.require(
                run.value().printer().equals(request.staff().orElseThrow().person()), "NotThePrinter");
        Operation.require(printings.isOpen(run), "RunClosed");
        List<Addressee> addressees =
                addresseesOf(run.value().envelopes().stream().map(Envelope::letter));
        Printing printing = printings.of(run.id()).map(Version::value).orElseGet(() -> {
            List<AccountId> codes =
                    addresseesOf(run.value().envelopes().stream()
                                    .filter(Envelope::hasCode)
                                    .map(Envelope::letter))
                            .stream()
                            .filter(this::isUnused)
                            .map(addressee -> addressee.guardian().letter())
                            .toList();
            Printing first = new Printing(town.kit().now(), codes, Optional.empty());
            return request.file(Edit.create(Printings.idOf(run.id()), first)).value();
        });
        return addressees.stream()
                .map(addressee -> decisions.letterTo(
                        addressee,
                        Town.day(printing.at()),
                        printing.codes().contains(addressee.guardian().letter()) && isUnused(addressee)))
                .toList();
    }

    List<DecisionLetter> openNotices(OpenNotices open, WriteRequest request) {
        Hash officer = request.staff().orElseThrow().person();
        Operation.require(
                !town.dossiers()
                        .get(open.run(), PrintRun.class)
                        .value()
                        .printer()
                        .equals(officer),
                "OwnNotices");
        Version<Printing> version = printings.of(open.run()).orElseThrow(() -> Operation.refusal("NotFound"));
        Printing printing = version.value();
        if (printing.notifier().isEmpty()) {
            request.file(version.revise(new Printing(printing.at(), printing.codes(), Optional.of(officer))));
        }
        return printing.codes().stream()
                .flatMap(letter -> town.households().byLetter(letter).stream())
                .map(addressee -> decisions.letterTo(addressee, Town.day(printing.at()), false))
                .toList();
    }

    /** Leaves out the letters that have been replaced or blocked since. */
    private List<Addressee> addresseesOf(Stream<AccountId> letters) {
        return letters.flatMap(letter -> town.households().byLetter(letter).stream())
                .filter(addressee -> !new Handsets(town).stateOf(addressee).isBlocked())
                .toList();
    }

    private boolean isUnused(Addressee addressee) {
        return new Handsets(town).of(addressee.guardian().letter()).isEmpty();
    }

    List<ParentLetter> lettersOf(Hash household) {
        return Decisions.addressees(town.dossiers().get(household, Household.class))
                .map(addressee -> {
                    Handset handset = new Handsets(town).stateOf(addressee);
                    return new ParentLetter(
                            addressee.parent(),
                            addressee.guardian().name(),
                            printings.seenBy(handset.letter()),
                            handset.activated(),
                            handset.isBlocked());
                })
                .toList();
    }
}
