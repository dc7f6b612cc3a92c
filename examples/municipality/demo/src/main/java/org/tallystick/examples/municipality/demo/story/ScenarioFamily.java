package org.tallystick.examples.municipality.demo.story;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.application.PrintedCode;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.demo.DemoPeople.DemoFamily;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.PaperDesk;
import org.tallystick.examples.municipality.demo.PaperDesk.PinCard;
import org.tallystick.examples.municipality.demo.PayingPhone;
import org.tallystick.examples.municipality.demo.Phone;
import org.tallystick.examples.municipality.demo.Postroom;
import org.tallystick.examples.municipality.paper.PaperOperations.CardShare;
import org.tallystick.model.Hash;

/** A simulated family with its entitlements and a phone or cards. Not thread-safe. */
final class ScenarioFamily {
    private final DemoTown town;
    private final DemoFamily home;
    private final Hash id;
    private final List<ShadowBalance> pockets = new ArrayList<>();
    private final Map<ShadowBalance, PayingPhone> screens = new HashMap<>();
    private final Map<ShadowBalance, PinCard> cards = new HashMap<>();
    private PrintedCode letter;
    private Optional<Phone> phone = Optional.empty();

    /** Creates a family that has received its letter. */
    ScenarioFamily(DemoTown town, DemoFamily home, Hash id, PrintedCode letter) {
        this.town = town;
        this.home = home;
        this.id = id;
        this.letter = letter;
    }

    DemoFamily home() {
        return home;
    }

    /** The id of its dossier. */
    Hash id() {
        return id;
    }

    PrintedCode letter() {
        return letter;
    }

    void add(ShadowBalance pocket) {
        pockets.add(pocket);
    }

    /** Returns one balance per child, in list order. */
    List<ShadowBalance> in(Scheme scheme) {
        return pockets.stream().filter(pocket -> pocket.scheme().equals(scheme)).toList();
    }

    /** The first child's balance. */
    ShadowBalance first(Scheme scheme) {
        return in(scheme).get(0);
    }

    /** Has the office block the phone and send a new letter. */
    void replaceLetter() {
        letter = Postroom.replace(town, id, Parent.FIRST);
    }

    /** Activates the latest letter on a new phone. */
    void activate() {
        phone = Optional.of(Phone.activate(town, letter));
        screens.clear();
    }

    /** Enters the recovery code on a new phone, and returns that phone. */
    Phone moveToNewPhone() {
        phone = Optional.of(phone().moveToNewPhone());
        screens.clear();
        return phone();
    }

    boolean hasPhone() {
        return phone.isPresent();
    }

    Phone phone() {
        return phone.orElseThrow();
    }

    /** Returns the phone's payment screen for a right. */
    PayingPhone screen(ShadowBalance pocket) {
        return screens.computeIfAbsent(pocket, any -> new PayingPhone(town, phone().keyOf(pocket.right())));
    }

    /** Issues one PIN card for the remaining balance of a child's given rights. */
    void getCard(List<ShadowBalance> ofChild) {
        List<CardShare> shares = ofChild.stream()
                .map(pocket ->
                        new CardShare(pocket.right(), pocket.quantity(pocket.left()), pocket.quantity(pocket.left())))
                .toList();
        PinCard card = PaperDesk.card(town, shares);
        ofChild.forEach(pocket -> cards.put(pocket, card));
    }

    Optional<PinCard> card(ShadowBalance pocket) {
        return Optional.ofNullable(cards.get(pocket));
    }
}
