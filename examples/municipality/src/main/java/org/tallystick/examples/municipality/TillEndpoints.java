package org.tallystick.examples.municipality;

import static org.tallystick.examples.municipality.TownService.require;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.entitlement.EntitlementRecords.Admission;
import org.tallystick.contracts.entitlement.EntitlementRecords.AtTill;
import org.tallystick.contracts.entitlement.EntitlementRecords.Card;
import org.tallystick.contracts.entitlement.EntitlementRecords.Member;
import org.tallystick.contracts.entitlement.EntitlementRecords.Owner;
import org.tallystick.contracts.entitlement.EntitlementRecords.Pass;
import org.tallystick.contracts.entitlement.EntitlementRecords.PaymentId;
import org.tallystick.contracts.entitlement.EntitlementRecords.Plan;
import org.tallystick.contracts.entitlement.EntitlementRecords.Purchase;
import org.tallystick.contracts.entitlement.EntitlementRecords.Right;
import org.tallystick.contracts.entitlement.EntitlementRecords.ScanOf;
import org.tallystick.contracts.entitlement.EntitlementRecords.Scheme;
import org.tallystick.contracts.entitlement.EntitlementRecords.ShopOf;
import org.tallystick.contracts.entitlement.EntitlementRecords.State;
import org.tallystick.examples.municipality.Casework.Business;
import org.tallystick.examples.municipality.Endpoint.Caller;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.PublicKey;

/** Tells a till what is possible, and carries its question to a phone. The payment itself is the shop's own transaction. */
final class TillEndpoints {
    private static final Duration OPEN_FOR = Duration.ofMinutes(2);
    private static final Duration ASKED_FOR = Duration.ofSeconds(4);

    record Presented(Scheme scheme, PublicKey key) {}

    /** All that a shop learns: how many units this card can pay, or the reason why none. */
    record Possible(Scheme scheme, AccountId card, long units, String reason) {}

    record Asked(Member card, AccountId shop, String name, Amount amount) {}

    record PhoneScreen(String code, Optional<Asked> asked, Optional<Purchase> paid) {}

    record TillLine(AccountId card, String number, Purchase purchase, Instant at, Amount refunded) {}

    /** A phone whose paying screen is open. */
    private static final class Showing {
        final String code = String.format(Locale.ROOT, "%08d", new SecureRandom().nextInt(100_000_000));
        List<Member> cards = List.of();
        long number;
        Instant until = Instant.MAX;
        Instant askedUntil = Instant.MIN;
        Optional<Asked> asked = Optional.empty();
        Optional<Signed<Pass>> consent = Optional.empty();
        boolean declined;
    }

    private final TownService town;
    private final PaperEndpoints paper;
    private final Map<AccountId, Showing> showing = new HashMap<>(); // guarded by this; at most one for a phone

    TillEndpoints(TownService town, PaperEndpoints paper) {
        this.town = town;
        this.paper = paper;
    }

    /** @param withPin whether the keys are those of a card rather than of a phone or coupon */
    @Endpoint(Caller.SHOP)
    List<Possible> scan(AccountId caller, List<Presented> keys, boolean withPin) {
        require(keys.size() <= 20, "TooMany");
        return possible(
                caller,
                keys.stream()
                        .map(printed -> new Member(
                                printed.scheme(),
                                withPin ? paper.cardOf(printed.key()) : AccountCodec.idOf(printed.key())))
                        .toList());
    }

    /** For the eight digits on a phone's screen. */
    @Endpoint(Caller.SHOP)
    List<Possible> scanDigits(AccountId caller, String code) {
        List<Member> cards;
        synchronized (this) {
            cards = find(shown -> shown.code.equals(code)).cards;
        }
        return possible(caller, cards);
    }

    private List<Possible> possible(AccountId shop, List<Member> cards) {
        List<Possible> found = new ArrayList<>();
        for (Member member : cards) {
            town.ask(new ScanOf(member, shop)).ifPresent(scan -> {
                try {
                    found.add(new Possible(member.scheme(), member.account(), units(scan), ""));
                } catch (OperationRejectedException e) {
                    found.add(new Possible(member.scheme(), member.account(), 0, e.getMessage()));
                }
            });
        }
        require(!found.isEmpty(), "UnknownCode");
        found.removeIf(offer -> offer.reason().equals("NotAdmitted"));
        require(!found.isEmpty(), "NotAdmitted");
        return found;
    }

    private long units(AtTill scan) {
        Admission admission = scan.admission();
        Card card = scan.card();
        require(admission == Admission.ADMITTED, admission == Admission.DECLINED ? "Suspended" : "NotAdmitted");
        Plan plan = scan.plan();
        require(!town.hasEnded(plan), "Ended");
        require(plan.state() == State.ACTIVE, "WrongState");
        require(!town.now().isBefore(plan.terms().from()), "OutsideTerm");
        require(!card.limit().isZero(), "CardBlocked");
        Right right = scan.right();
        require(right.active(), "Blocked");
        require(!right.budget().left().isZero(), "NothingLeft");
        require(!card.left().isZero(), "CardUsedUp");
        return Math.min(right.budget().left().units(), card.left().units());
    }

    /** The phone asks this every second while it shows passes with this number. */
    @Endpoint(Caller.HOLDER)
    PhoneScreen show(AccountId caller, List<Owner> rights, long number) {
        require(
                town.dossiers
                        .byPhone(caller)
                        .filter(own -> town.rightsOf(own.matter().children()).containsAll(rights))
                        .isPresent(),
                "NoRight");
        List<Member> cards = rights.stream()
                .distinct()
                .flatMap(owner -> town.cardsOf(owner, true).stream().map(card -> new Member(owner.scheme(), card)))
                .toList();
        Optional<Purchase> paid = cards.stream()
                .flatMap(card -> Stream.ofNullable(town.books.sales.get(new PaymentId(card.account(), number))))
                .findFirst()
                .map(sale -> sale.payment().purchase());
        synchronized (this) {
            Showing own =
                    showing.compute(caller, (phone, old) -> old == null || old.number != number ? new Showing() : old);
            own.cards = cards;
            own.number = number;
            own.until = town.now().plus(OPEN_FOR);
            own.asked = own.asked.filter(
                    any -> town.now().isBefore(own.askedUntil)); // a till that stops asking has given up

            return new PhoneScreen(own.code, own.asked.filter(any -> own.consent.isEmpty() && !own.declined), paid);
        }
    }

    /** The till asks this until the holder has answered. {@code seen} are the digits, or the number in the QR code. */
    @Endpoint(Caller.SHOP)
    synchronized Optional<Signed<Pass>> askHolder(AccountId caller, Member card, String seen, Amount amount) {
        Showing phone = find(shown -> shown.cards.contains(card)
                && (shown.code.equals(seen) || Long.toString(shown.number).equals(seen)));
        require(
                phone.declined
                        || phone.asked.stream().allMatch(open -> open.shop().equals(caller)),
                "NotShowing");
        Optional<Asked> asked = Optional.of(new Asked(
                card,
                caller,
                town.dossiers.get(caller.hash(), Business.class).matter().name(),
                amount));
        phone.askedUntil = town.now().plus(ASKED_FOR);
        if (!phone.asked.equals(asked)) {
            phone.asked = asked;
            phone.consent = Optional.empty();
            phone.declined = false;
        } else if (phone.declined) {
            phone.asked = Optional.empty();
            throw new OperationRejectedException("HolderDeclined");
        }
        return phone.consent;
    }

    /** Without a pass the holder declines. */
    @Endpoint(Caller.HOLDER)
    synchronized void answerTill(AccountId caller, Asked asked, Optional<Signed<Pass>> pass) {
        Showing own = showing.get(caller);
        require(own != null && own.asked.equals(Optional.of(asked)), "Overtaken");
        require(
                pass.stream()
                        .allMatch(signed -> signed.signatures().size() == 1
                                && signed.contract().length() < 64
                                && signed.statement()
                                        .scheme()
                                        .equals(asked.card().scheme())),
                "StatementRejected");
        own.consent = pass;
        own.declined = pass.isEmpty();
    }

    private Showing find(Predicate<Showing> wanted) {
        showing.values().removeIf(shown -> shown.until.isBefore(town.now()));
        return showing.values().stream()
                .filter(wanted)
                .findFirst()
                .orElseThrow(() -> new OperationRejectedException("NotShowing"));
    }

    /** For a till without connection: the first 80 bits of each card that still works in a scheme, and its limit. */
    @Endpoint(Caller.SHOP)
    Map<String, Long> workingCards(AccountId caller, Scheme scheme) {
        require(town.ask(new ShopOf(scheme, caller)).admission() == Admission.ADMITTED, "NotAdmitted");
        Map<String, Long> working = new TreeMap<>();
        boolean runs = town.plan(scheme).state() == State.ACTIVE;
        town.books.cards.forEach((owner, cards) -> {
            if (runs && owner.scheme().equals(scheme) && town.books.canPay(owner)) {
                cards.forEach((card, limit) -> {
                    if (!limit.isZero()
                            && !town.books.sales.containsKey(new PaymentId(card, 0))) { // coupons have number 0
                        working.put(card.toString().substring(0, 20), Math.min(limit.units(), 99_999));
                    }
                });
            }
        });
        return working;
    }

    /** 50 sales after the newest {@code skip}. */
    @Endpoint(Caller.SHOP)
    List<TillLine> mySales(AccountId caller, int skip) {
        return town.books
                .salesOf(caller)
                .skip(skip)
                .limit(50)
                .map(sale -> new TillLine(
                        sale.id().card(),
                        Long.toString(sale.id().number()),
                        sale.payment().purchase(),
                        sale.payment().at(),
                        sale.payment().refunded()))
                .toList();
    }
}
