package org.tallystick.examples.municipality.demo.story;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.application.PrintedCode;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.demo.MadeUpPeople.MadeUpFamily;
import org.tallystick.examples.municipality.demo.MadeUpTown;
import org.tallystick.examples.municipality.demo.PaperDesk;
import org.tallystick.examples.municipality.demo.PaperDesk.PinCard;
import org.tallystick.examples.municipality.demo.PayingPhone;
import org.tallystick.examples.municipality.demo.Phone;
import org.tallystick.examples.municipality.demo.Postroom;
import org.tallystick.examples.municipality.letters.LetterOperations.DecisionLetter;
import org.tallystick.examples.municipality.paper.PaperOperations;
import org.tallystick.examples.municipality.paper.PaperOperations.CardShare;
import org.tallystick.model.Hash;

/** A family with its rights, and with a phone or cards. One thread at a time acts for it. */
final class StoryFamily {
    private final MadeUpTown town;
    private final MadeUpFamily home;
    private final Hash id;
    private final List<Pocket> pockets = new ArrayList<>();
    private final Map<Pocket, PayingPhone> screens = new HashMap<>();
    private final Map<Pocket, PinCard> cards = new HashMap<>();
    private PrintedCode letter;
    private Optional<Phone> phone = Optional.empty();

    /** A family that has got its letter. */
    StoryFamily(MadeUpTown town, MadeUpFamily home, DecisionLetter letter) {
        this.town = town;
        this.home = home;
        this.id = letter.household();
        this.letter = Postroom.codeOf(town, letter.letter());
    }

    MadeUpFamily home() {
        return home;
    }

    /** Of its dossier. */
    Hash id() {
        return id;
    }

    PrintedCode letter() {
        return letter;
    }

    void add(Pocket pocket) {
        pockets.add(pocket);
    }

    /** One for each child, in the order of the list. */
    List<Pocket> in(Scheme scheme) {
        return pockets.stream().filter(pocket -> pocket.scheme().equals(scheme)).toList();
    }

    /** That of the first child. */
    Pocket first(Scheme scheme) {
        return in(scheme).get(0);
    }

    /** Has the office block the phone and send a new letter. */
    void replaceLetter() {
        letter = Postroom.replace(town, id, Parent.FIRST);
    }

    /** Uses the last letter on a new phone. */
    void activate() {
        phone = Optional.of(Phone.activate(town, letter));
        screens.clear();
    }

    boolean hasPhone() {
        return phone.isPresent();
    }

    Phone phone() {
        return phone.orElseThrow();
    }

    /** The phone's paying screen for a right. */
    PayingPhone screen(Pocket pocket) {
        return screens.computeIfAbsent(pocket, any -> new PayingPhone(town, phone().keyOf(pocket.right())));
    }

    /** Gets one PIN card for all that is left of some rights of one child. */
    void getCard(List<Pocket> ofChild) {
        PrintedCode code = PrintedCode.random(PaperOperations.CARD_KIND);
        List<CardShare> shares = ofChild.stream()
                .map(pocket -> PaperDesk.share(
                        town, code, pocket.right(), pocket.quantity(pocket.left()), pocket.quantity(pocket.left())))
                .toList();
        PinCard card = PaperDesk.card(town, code, shares);
        ofChild.forEach(pocket -> cards.put(pocket, card));
    }

    Optional<PinCard> card(Pocket pocket) {
        return Optional.ofNullable(cards.get(pocket));
    }
}
