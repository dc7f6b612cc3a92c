package org.tallystick.examples.municipality.care;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Notification;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Adoption;
import org.tallystick.application.Orders.Content;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.Orders.Step;
import org.tallystick.application.PrintService.DeskCode;
import org.tallystick.application.PrintedCode;
import org.tallystick.application.WriteRequest;
import org.tallystick.examples.municipality.LetterKeys;
import org.tallystick.examples.municipality.Versions;
import org.tallystick.examples.municipality.care.CareCases.StoredCase;
import org.tallystick.examples.municipality.care.CareLetter.CareLetterValues;
import org.tallystick.examples.municipality.care.CareOperations.CareLetterOrder;
import org.tallystick.examples.municipality.care.CareOperations.SendCareLetter;
import org.tallystick.model.Hash;

/** Issues the mothers' letters, with four-eyes approval by the care office, and finds the approved ones. */
record CareLetters(Kit kit, CareCases cases) {
    private static final int MAX_LETTERS = 10;

    /** Returns the id of the dossier with a case's letters. */
    Hash idOf(Hash careCase) {
        return kit.secret("care letters " + careCase.toHex());
    }

    Optional<Version<CareLetter>> latest(Hash careCase) {
        return kit.dossiers().find(idOf(careCase), CareLetter.class);
    }

    /** Returns the approved letters, newest first. */
    List<CareLetter> all(Hash careCase) {
        return kit.dossiers().history(idOf(careCase), CareLetter.class).stream()
                .map(Version::value)
                .toList();
    }

    boolean hasDraft(Hash careCase) {
        return kit.dossiers().draftOf(idOf(careCase), CareLetter.class).isPresent();
    }

    /** Returns the latest letter. Rejects the operation if one employee has since changed the address or the policy. */
    CareLetter requireCovering(Hash careCase, Mother mother) {
        return latest(careCase)
                .map(Version::value)
                .filter(letter -> letter.covers(mother))
                .orElseThrow(() -> Operation.rejection("CareLetterOutdated"));
    }

    /** Whether a letter is blocked or contested. */
    boolean isBlocked(Hash credential) {
        return kit.devices()
                .find(credential)
                .filter(log -> log.value().isBlocked())
                .isPresent();
    }

    /** Returns the latest letter if it can still be used. */
    Optional<Version<CareLetter>> unused(StoredCase kept) {
        return latest(kept.id())
                .filter(letter -> kept.now().consent().positionOf(letter.value().credential()) < 0
                        && !isBlocked(letter.value().credential()));
    }

    /** Whether the mother has a phone on which she can answer. */
    boolean hasPhone(CareCase care) {
        return care.consent()
                .lastCredential()
                .filter(credential -> !isBlocked(credential))
                .isPresent();
    }

    /** Blocks her phone, and a letter that she has not used. */
    void block(StoredCase kept, Clerk clerk) {
        Stream.concat(
                        kept.now().consent().lastCredential().stream(),
                        unused(kept).map(letter -> letter.value().credential()).stream())
                .forEach(credential -> kit.devices().block(clerk, credential, kept.id()));
    }

    OrderKind kind() {
        return OrderKind.of("care-letter", CarePart.OFFICE).notes(this::notes).onEnded(this::announce);
    }

    CareLetterOrder prepare(SendCareLetter send, WriteRequest request, String page) {
        StoredCase kept = cases.get(send.id());
        Mother mother = kept.now().mother();
        Operation.require(Notification.LANGUAGES.contains(send.language()), "OutOfRange");
        Operation.require(all(kept.id()).size() < MAX_LETTERS, "CareLogFull");
        Operation.require(
                ofOtherCases(CareLetter.BY_INSURED, mother.insured(), kept.id())
                        .filter(other -> other.mother().hasSameBirth(mother))
                        .allMatch(other -> isHandedOver(other.careCase()) || isHandedOver(kept.id())),
                "CaseExists");
        kit.printService().requireConfigured();

        Optional<DeskCode> desk = send.atDesk()
                ? Optional.of(kit.printService().printAtDesk(request, CareLetter.CODE_KIND, page))
                : Optional.empty();
        PrintedCode code = desk.map(DeskCode::code).orElseGet(() -> PrintedCode.random(CareLetter.CODE_KIND));
        CareLetter letter =
                new CareLetter(kept.id(), mother, send.language(), LetterKeys.accountOf(code), send.atDesk());
        Edit<CareLetter> edit = latest(kept.id())
                .map(earlier -> earlier.revise(letter))
                .orElseGet(() -> Edit.create(idOf(kept.id()), letter));
        Step adoption = kit.dossiers().adoption(request.draft(edit));
        CareLetterValues values =
                new CareLetterValues(kept.now().indication().assessment().quarters());
        Step delivery = desk.map(DeskCode::step)
                .orElseGet(() -> kit.printService()
                        .sendWithOrder(
                                request,
                                List.of(letter.post(CareLetter.TEMPLATE, values).withCode(code))));
        return new CareLetterOrder(
                request.prepare(kind(), adoption.and(delivery)),
                desk.map(shares -> shares.firstShare().text()));
    }

    private boolean isHandedOver(Hash careCase) {
        return kit.dossiers()
                .find(careCase, CareCase.class)
                .filter(care -> care.value().course().departure().isPresent())
                .isPresent();
    }

    private Stream<CareLetter> ofOtherCases(Index<CareLetter> index, String value, Hash careCase) {
        return kit.dossiers().lookup(index, value).stream()
                .map(Version::value)
                .filter(other -> !other.careCase().equals(careCase));
    }

    private List<Note> notes(Content order) {
        List<Note> notes = new ArrayList<>();
        for (Adoption<CareLetter> adoption : order.adoptions(CareLetter.class)) {
            CareLetter letter = adoption.after().value();
            String recipient = String.join(", ", letter.recipient());
            notes.add(
                    letter.isFromDesk()
                            ? Note.warning("CareLetterAtDesk", "recipient", recipient)
                            : Note.of("CareLetterByPost", "recipient", recipient));
            adoption.before()
                    .map(Version::value)
                    .ifPresent(before -> notes.add(
                            before.covers(letter.mother())
                                    ? Note.warning("FurtherCareLetter")
                                    : Note.warning(
                                            "RedirectedCareLetter",
                                            "recipient",
                                            String.join(", ", before.recipient()))));
            if (hasRefused(letter.careCase())) {
                notes.add(Note.warning("CareLetterAfterRefusal"));
            }
            if (resemblesOtherCase(letter)) {
                notes.add(Note.warning("CareLetterLikeOther"));
            }
        }
        return notes;
    }

    private boolean hasRefused(Hash careCase) {
        return kit.dossiers()
                .find(careCase, CareCase.class)
                .map(Version::value)
                .filter(care -> !care.log().rejections().isEmpty()
                        || care.consent().withdrawnWith().isPresent()
                        || care.consent().isContested())
                .isPresent();
    }

    private boolean resemblesOtherCase(CareLetter letter) {
        Mother mother = letter.mother();
        return Stream.concat(
                        ofOtherCases(CareLetter.BY_INSURED, mother.insured(), letter.careCase()),
                        ofOtherCases(CareLetter.BY_HOUSE, mother.address().house(), letter.careCase()))
                .findAny()
                .isPresent();
    }

    private void announce(Content order, Clerk clerk) {
        Versions.discardUnadopted(order, clerk);
        if (order.summary().done() > 0) {
            order.adoptions(CareLetter.class)
                    .forEach(adoption ->
                            new MotherNotices(kit).newLetter(adoption.after().value(), clerk));
        }
    }
}
