package org.tallystick.examples.municipality;

import static org.tallystick.examples.municipality.TownService.require;

import java.text.Normalizer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.contracts.entitlement.EntitlementRecords.Booking;
import org.tallystick.contracts.entitlement.EntitlementRecords.Cancel;
import org.tallystick.contracts.entitlement.EntitlementRecords.Correct;
import org.tallystick.contracts.entitlement.EntitlementRecords.Granted;
import org.tallystick.contracts.entitlement.EntitlementRecords.Member;
import org.tallystick.contracts.entitlement.EntitlementRecords.Owner;
import org.tallystick.contracts.entitlement.EntitlementRecords.Payment;
import org.tallystick.contracts.entitlement.EntitlementRecords.PaymentId;
import org.tallystick.contracts.entitlement.EntitlementRecords.PaymentOf;
import org.tallystick.contracts.entitlement.EntitlementRecords.Refund;
import org.tallystick.contracts.entitlement.EntitlementRecords.Right;
import org.tallystick.contracts.entitlement.EntitlementRecords.SetCard;
import org.tallystick.contracts.entitlement.EntitlementRecords.Settlement;
import org.tallystick.contracts.entitlement.EntitlementRecords.Shop;
import org.tallystick.contracts.entitlement.EntitlementRecords.ShopOf;
import org.tallystick.examples.municipality.Books.Sale;
import org.tallystick.examples.municipality.Casework.Business;
import org.tallystick.examples.municipality.Casework.Child;
import org.tallystick.examples.municipality.Casework.CostClaim;
import org.tallystick.examples.municipality.Casework.Credential;
import org.tallystick.examples.municipality.Casework.Family;
import org.tallystick.examples.municipality.Casework.SetCredential;
import org.tallystick.examples.municipality.Dossiers.Sheet;
import org.tallystick.examples.municipality.Endpoint.Caller;
import org.tallystick.examples.municipality.TownService.Medium;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/**
 * A family as it sees itself on its phone, and as the officer sees and corrects it.
 *
 * <p>A right is one child's budget in one scheme, and an {@link Owner} is its key. A card is any key that can pay with
 * a right, on a phone or on paper; a limit of zero blocks it. A letter has the code that signs the family's phone in.
 */
record FamilyEndpoints(TownService town) {
    /** The most cards of a right, blocked ones included. */
    private static final int MAX_CARDS = 200;

    /** The most families, payments or erasures in one answer. */
    private static final int MAX_LISTED = 50;

    private static final int LETTERS_PER_PAGE = 100;

    /** A fixed list, because the reason stays on the ledger for good. */
    enum Correction {
        MISTAKE,
        REVIEW
    }

    record Spending(AccountId card, String number, Instant at, String shop, Amount amount, Amount refunded) {}

    /**
     * A right as the pages show it.
     *
     * @param phone the accounts of the phone keys that can pay with it
     * @param papers the number of cards and coupons that can pay with it
     * @param grants the grant and its corrections, the newest first
     * @param spent the latest payments, the newest first
     */
    record RightView(
            Owner owner,
            Amount left,
            boolean active,
            List<AccountId> phone,
            int papers,
            List<Granted> grants,
            List<Spending> spent) {}

    record ChildView(String name, String born, List<RightView> rights) {}

    record Household(Hash id, String number, String name, String address, boolean activated) {}

    /** {@code edition} goes up with each new letter or phone. */
    record FamilyView(Household household, int edition, String iban, List<ChildView> children) {}

    record Letter(Household household, String code) {}

    record PhoneKey(Owner owner, AccountId card) {}

    /** A code works once. Its use ends the earlier phone's sign-in, and blocks that phone's keys. */
    @Endpoint(Caller.ANYONE)
    void activate(AccountId caller, String code) {
        Sheet<Family> family =
                town.dossiers.byLetter(code).orElseThrow(() -> new OperationRejectedException("UnknownCode"));
        Credential old = town.books.credential(family.id());
        if (!old.phone().equals(Optional.of(caller))) {
            require(code.equals(town.dossiers.letter(family, old)), "UsedLetter");
            require(!town.books.phones.containsKey(caller), "Overtaken");
            changePhone(family, old, Optional.of(caller));
        }
    }

    private void changePhone(Sheet<Family> family, Credential old, Optional<AccountId> phone) {
        town.call(new SetCredential(family.id(), old, new Credential(old.edition() + 1, phone, 0)));
        town.callAll(town.blocking(town.rightsOf(family.matter().children()), Medium.PHONE));
    }

    /** Puts rights on keys that the phone has made, one for each. */
    @Endpoint(Caller.HOLDER)
    void linkKeys(AccountId caller, List<PhoneKey> keys) {
        List<Owner> own =
                new ArrayList<>(town.rightsOf(ownFamily(caller).matter().children()));
        List<SetCard> calls = new ArrayList<>();
        for (PhoneKey key : keys) {
            require(own.remove(key.owner()), "NoRight");
            Map<AccountId, Amount> cards = town.books.cards.getOrDefault(key.owner(), Map.of());
            require(cards.size() < MAX_CARDS, "TooMany");
            if (!cards.containsKey(key.card())) {
                calls.addAll(town.blocking(List.of(key.owner()), Medium.PHONE));
                calls.add(new SetCard(key.owner(), key.card(), Amount.UNLIMITED));
            }
        }
        try {
            town.callAll(calls);
        } finally {
            town.catchUp();
            if (!town.books.phones.containsKey(caller)) { // it was reported lost meanwhile
                town.callAll(keys.stream()
                        .map(key -> new SetCard(key.owner(), key.card(), Amount.ZERO))
                        .toList());
            }
        }
    }

    @Endpoint(Caller.HOLDER)
    FamilyView myFamily(AccountId caller) {
        return family(ownFamily(caller).id());
    }

    /** The code that activates the family's next phone. */
    @Endpoint(Caller.HOLDER)
    String movingCode(AccountId caller) {
        return town.dossiers.letter(ownFamily(caller));
    }

    private Sheet<Family> ownFamily(AccountId caller) {
        return town.dossiers.byPhone(caller).orElseThrow(() -> new OperationRejectedException("NotSignedIn"));
    }

    /** The first 50 with the text in a name, the address or the client number. */
    @Endpoint(Caller.OFFICER)
    List<Household> families(String search) {
        String wanted = searchable(search);
        return town.dossiers
                .all(Family.class)
                .filter(sheet -> searchable(sheet.matter()).contains(wanted))
                .map(this::household)
                .sorted(Comparator.comparing(Household::name))
                .limit(MAX_LISTED)
                .toList();
    }

    private static String searchable(Family family) {
        List<String> children = family.children().stream().map(Child::name).toList();
        return searchable(family.number() + family.name() + family.address() + children);
    }

    /** Without accents, spaces and capitals. */
    private static String searchable(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFD)
                .replaceAll("[\\p{M} ]", "")
                .toLowerCase(Locale.ROOT);
    }

    private Household household(Sheet<Family> sheet) {
        Family family = sheet.matter();
        return new Household(
                sheet.id(),
                family.number(),
                family.name(),
                family.address(),
                town.books.credential(sheet.id()).phone().isPresent());
    }

    @Endpoint(Caller.OFFICER)
    FamilyView family(Hash id) {
        Sheet<Family> sheet = town.dossiers.get(id, Family.class);
        int edition = town.books.credential(id).edition();
        List<ChildView> children =
                sheet.matter().children().stream().map(this::childView).toList();
        return new FamilyView(household(sheet), edition, sheet.matter().iban(), children);
    }

    private ChildView childView(Child child) {
        List<RightView> rights =
                town.rightsOf(List.of(child)).stream().map(this::rightView).toList();
        return new ChildView(child.name(), child.born(), rights);
    }

    private RightView rightView(Owner owner) {
        Right right = town.right(owner);
        List<Spending> spent = town.books
                .salesOf(owner)
                .filter(sale -> sale.payment().booking() != Booking.CANCELLED
                        && sale.payment().booking() != Booking.CLAIMED)
                .limit(MAX_LISTED)
                .map(this::spending)
                .toList();
        return new RightView(
                owner,
                right.budget().left(),
                right.active(),
                town.cardsOf(owner, Medium.PHONE),
                town.cardsOf(owner, Medium.PAPER).size(),
                town.books.grants.get(owner),
                spent);
    }

    private Spending spending(Sale sale) {
        Payment payment = sale.payment();
        String shop = town.dossiers
                .find(payment.purchase().shop().hash(), Business.class)
                .map(business -> business.matter().name())
                .orElse("");
        return new Spending(
                sale.id().card(),
                Long.toString(sale.id().number()),
                payment.at(),
                shop,
                payment.purchase().amount(),
                payment.refunded());
    }

    /** Letters for 100 families without an activated phone, after a client number. Printing again gives the same codes. */
    @Endpoint(Caller.OFFICER)
    List<Letter> letters(String after) {
        return town.dossiers
                .all(Family.class)
                .filter(family -> family.matter().number().compareTo(after) > 0
                        && !household(family).activated())
                .sorted(Comparator.comparing(family -> family.matter().number()))
                .limit(LETTERS_PER_PAGE)
                .map(this::letter)
                .toList();
    }

    private Letter letter(Sheet<Family> family) {
        return new Letter(household(family), town.dossiers.letter(family));
    }

    /** For a lost phone or letter: both stop working. */
    @Endpoint(Caller.OFFICER)
    Letter newLetter(Hash id) {
        Sheet<Family> family = town.dossiers.get(id, Family.class);
        changePhone(family, town.books.credential(id), Optional.empty());
        return letter(family);
    }

    @Endpoint(Caller.OFFICER)
    void correct(Owner owner, Amount granted, boolean active, Correction reason) {
        town.call(new Correct(owner, granted, active, reason.name()));
    }

    /** Gives the family back all of a payment, at the payee's cost. */
    @Endpoint(Caller.OFFICER)
    void reverse(PaymentId payment) {
        Payment found = town.ask(new PaymentOf(payment)).orElseThrow(() -> new OperationRejectedException("NotFound"));
        Call<?> undo = found.booking() == Booking.PAID
                ? new Refund(payment, found.purchase().amount().minus(found.refunded()))
                : new Cancel(payment);
        town.call(undo);
    }

    /** Erases all versions of the family's dossier, requests and questions; its own dossier last, so that this can be repeated. */
    @Endpoint(Caller.OFFICER)
    void eraseFamily(Hash id) {
        Family family = town.dossiers.get(id, Family.class).matter();
        town.rightsOf(family.children()).forEach(this::requireAtRest);
        List<Sheet<CostClaim>> claims = town.dossiers.claimsOf(id);
        claims.forEach(claim -> requirePaidOut(claim.matter()));

        List<Hash> dossiers = new ArrayList<>();
        claims.forEach(claim -> dossiers.add(claim.id()));
        town.dossiers.questionsOf(id).forEach(question -> dossiers.add(question.id()));
        dossiers.add(id);
        eraseAllVersions(dossiers);
    }

    /** A right is at rest when it cannot pay any more, and no request waits for a decision. */
    private void requireAtRest(Owner owner) {
        Right right = town.right(owner);
        require(town.hasEnded(town.plan(owner.scheme())) || !right.active(), "StillRunning");
        require(right.budget().reserved().isZero(), "StillOwed");
    }

    /** The town needs the family's bank account until the bank has reported on all that was approved. */
    private void requirePaidOut(CostClaim claim) {
        Member payee = new Member(claim.owner().scheme(), claim.payment().card());
        Shop account = town.ask(new ShopOf(payee.scheme(), payee.account()));
        require(account.earned().compareTo(account.paidOut()) <= 0, "StillOwed");
        boolean isUnderWay = town.books.payouts.entrySet().stream()
                .filter(payout -> payout.getKey().payee().equals(payee))
                .anyMatch(payout -> payout.getValue().settlement() == Settlement.ORDERED);
        require(!isUnderWay, "StillOwed");
    }

    private void eraseAllVersions(List<Hash> dossiers) {
        List<Hash> commitments = dossiers.stream()
                .flatMap(dossier -> town.dossiers.history(dossier).stream())
                .map(Sheet::commitment)
                .toList();
        for (int from = 0; from < commitments.size(); from += AttachmentRecords.MAX_BATCH) {
            int to = Math.min(from + AttachmentRecords.MAX_BATCH, commitments.size());
            town.call(new AttachmentRecords.Erase(commitments.subList(from, to)));
        }
    }

    /** The latest orders to erase, the newest first. */
    @Endpoint(Caller.OFFICER)
    List<AttachmentRecords.ErasureReceipt> erasures() {
        return town.books.erasures.stream()
                .limit(MAX_LISTED)
                .flatMap(order -> town.ask(new AttachmentRecords.ReceiptOf(order)).stream())
                .toList();
    }

    /** The proof file of an erasure, which can be checked without the town. */
    @Endpoint(Caller.OFFICER)
    byte[] receipt(long order) {
        return town.ledger
                .prove(new AttachmentRecords.ReceiptOf(order))
                .join()
                .resultOrThrow()
                .toBytes()
                .toArray();
    }
}
