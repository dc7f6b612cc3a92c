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
import org.tallystick.examples.municipality.TownService.Medium;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.PublicKey;

/** Tells a till what is possible, and carries its question to a phone. The payment itself is the shop's own transaction. */
final class TillEndpoints {
    /** How long a phone counts as showing its code after it last asked. */
    private static final Duration OPEN_FOR = Duration.ofMinutes(2);

    /** How long a request stays on the phone after the till last repeated it. */
    private static final Duration ASKED_FOR = Duration.ofSeconds(4);

    private static final int MAX_KEYS = 20;
    private static final int SALES_PER_PAGE = 50;
    private static final int POSSIBLE_DIGIT_CODES = 100_000_000;
    private static final int MAX_CONTRACT_NAME_LENGTH = 63;

    /** All passes of a coupon have this number, so the ledger books only one. */
    private static final long COUPON_NUMBER = 0;

    /** A till without connection knows a card by this many hexadecimal digits of its account. */
    private static final int CARD_ID_DIGITS = 20;

    /** Stands for any higher limit in the list of working cards. */
    private static final long MAX_LISTED_LIMIT = 99_999;

    record Presented(Scheme scheme, PublicKey key) {}

    /** All that a shop learns: how many units this card can pay, or the reason why none. */
    record Possible(Scheme scheme, AccountId card, long units, String reason) {}

    /** A shop's request to a phone to confirm an amount. */
    record Asked(Member card, AccountId shop, String name, Amount amount) {}

    /** What a phone shows: its eight digits, a request that waits, or the purchase that has been paid. */
    record PhoneScreen(String code, Optional<Asked> asked, Optional<Purchase> paid) {}

    record TillLine(AccountId card, String number, Purchase purchase, Instant at, Amount refunded) {}

    /** A phone whose paying screen is open. */
    private static final class Showing {
        final String code = String.format(Locale.ROOT, "%08d", new SecureRandom().nextInt(POSSIBLE_DIGIT_CODES));
        List<Member> cards = List.of();
        long number;
        Instant until = Instant.MAX;
        Instant askedUntil = Instant.MIN;
        Optional<Asked> asked = Optional.empty();
        Optional<Signed<Pass>> consent = Optional.empty();
        boolean declined;

        /** Whether a till has seen this screen: its digits, or the number in its QR code. */
        boolean wasSeenAs(String seen) {
            return code.equals(seen) || Long.toString(number).equals(seen);
        }

        /** A shop cannot replace the request of another, unless the holder has declined that. */
        boolean isFreeFor(AccountId shop) {
            return declined || asked.stream().allMatch(open -> open.shop().equals(shop));
        }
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
        require(keys.size() <= MAX_KEYS, "TooMany");
        List<Member> cards = new ArrayList<>();
        for (Presented presented : keys) {
            AccountId account = withPin ? paper.cardOf(presented.key()) : AccountCodec.idOf(presented.key());
            cards.add(new Member(presented.scheme(), account));
        }
        return possible(caller, cards);
    }

    /** For the eight digits on a phone's screen. */
    @Endpoint(Caller.SHOP)
    List<Possible> scanDigits(AccountId caller, String code) {
        List<Member> cards;
        synchronized (this) {
            cards = find(phone -> phone.code.equals(code)).cards;
        }
        return possible(caller, cards);
    }

    /** A shop does not learn of the schemes in which it takes no part. */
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
        found.removeIf(possible -> possible.reason().equals("NotAdmitted"));
        require(!found.isEmpty(), "NotAdmitted");
        return found;
    }

    /** The most that a card can pay; rejects the operation with the first reason why that is nothing. */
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
                .flatMap(owner ->
                        town.cardsOf(owner, Medium.PHONE).stream().map(card -> new Member(owner.scheme(), card)))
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
            if (!town.now().isBefore(own.askedUntil)) { // a till that stops asking has given up
                own.asked = Optional.empty();
            }
            boolean isAnswered = own.consent.isPresent() || own.declined;
            return new PhoneScreen(own.code, isAnswered ? Optional.empty() : own.asked, paid);
        }
    }

    /** The till asks this until the holder has answered. {@code seen} are the digits, or the number in the QR code. */
    @Endpoint(Caller.SHOP)
    synchronized Optional<Signed<Pass>> askHolder(AccountId caller, Member card, String seen, Amount amount) {
        Showing phone = find(candidate -> candidate.cards.contains(card) && candidate.wasSeenAs(seen));
        require(phone.isFreeFor(caller), "NotShowing");
        String shopName =
                town.dossiers.get(caller.hash(), Business.class).matter().name();
        Optional<Asked> asked = Optional.of(new Asked(card, caller, shopName, amount));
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
        require(pass.isEmpty() || isPlausibleAnswer(pass.get(), asked), "StatementRejected");
        own.consent = pass;
        own.declined = pass.isEmpty();
    }

    /** Bounds what is kept in memory. The ledger checks the signature. */
    private static boolean isPlausibleAnswer(Signed<Pass> pass, Asked asked) {
        return pass.signatures().size() == 1
                && pass.contract().length() <= MAX_CONTRACT_NAME_LENGTH
                && pass.statement().scheme().equals(asked.card().scheme());
    }

    private Showing find(Predicate<Showing> wanted) {
        showing.values().removeIf(phone -> phone.until.isBefore(town.now()));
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
        if (town.plan(scheme).state() == State.ACTIVE) {
            town.books.cards.forEach((owner, limits) -> {
                if (owner.scheme().equals(scheme) && town.books.canPay(owner)) {
                    addWorkingCards(limits, working);
                }
            });
        }
        return working;
    }

    private void addWorkingCards(Map<AccountId, Amount> limits, Map<String, Long> working) {
        limits.forEach((card, limit) -> {
            boolean isUsedCoupon = town.books.sales.containsKey(new PaymentId(card, COUPON_NUMBER));
            if (!limit.isZero() && !isUsedCoupon) {
                working.put(card.toString().substring(0, CARD_ID_DIGITS), Math.min(limit.units(), MAX_LISTED_LIMIT));
            }
        });
    }

    /** 50 sales after the newest {@code skip}. */
    @Endpoint(Caller.SHOP)
    List<TillLine> mySales(AccountId caller, int skip) {
        return town.books
                .salesOf(caller)
                .skip(skip)
                .limit(SALES_PER_PAGE)
                .map(sale -> new TillLine(
                        sale.id().card(),
                        Long.toString(sale.id().number()),
                        sale.payment().purchase(),
                        sale.payment().at(),
                        sale.payment().refunded()))
                .toList();
    }
}
