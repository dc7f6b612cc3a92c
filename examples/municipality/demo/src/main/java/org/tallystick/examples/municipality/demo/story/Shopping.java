package org.tallystick.examples.municipality.demo.story;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.tallystick.application.PrintedCode;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.entitlement.PaymentRecords.Pass;
import org.tallystick.contracts.entitlement.PaymentRecords.Pay;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PaymentRecords.PinCheck;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.crypto.Signer;
import org.tallystick.examples.municipality.demo.ConcurrentUsers;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.PaperDesk;
import org.tallystick.examples.municipality.demo.PaperDesk.PinCard;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.demo.story.BenefitShadowBooks.BookedPayment;
import org.tallystick.examples.municipality.paper.PaperOperations.CheckPin;
import org.tallystick.gateway.WebApplication.OperationRejectedException;

/** Simulates point-of-sale payments over HTTP and records them in the shadow accounts. Thread-safe. */
final class Shopping {
    private static final int SALES_PER_REFUND = 60;
    private static final int MIN_CENTS = 200;
    private static final int MAX_CENTS = 2_900;

    /** Maximum attempts per payment in a week, so that a worker stops when its families run out of credit. */
    private static final int MAX_TRIES = 10;

    /** A sale recorded both on the ledger and in the shadow books. */
    record Purchase(ScenarioShop shop, PaymentId payment, BookedPayment booked, long cents) {}

    private final DemoTown town;
    private final Population people;
    private final BenefitShadowBooks books;
    private final Queue<Long> tillNanos = new ConcurrentLinkedQueue<>();
    private final Queue<Purchase> regretted = new ConcurrentLinkedQueue<>();

    Shopping(DemoTown town, Population people, BenefitShadowBooks books) {
        this.town = town;
        this.people = people;
        this.books = books;
    }

    /** Sells continuously until the given number of payments is reached. Each worker serves its own families. */
    void until(long payments, long seed) {
        AtomicLong open = new AtomicLong(payments - books.payments());
        List<ScenarioFamily> shoppers = people.shoppers();
        ConcurrentUsers.runAll(ConcurrentUsers.COUNT, lane -> {
            List<ScenarioFamily> own = IntStream.iterate(lane, i -> i < shoppers.size(), i -> i + ConcurrentUsers.COUNT)
                    .mapToObj(shoppers::get)
                    .toList();
            SplittableRandom random = new SplittableRandom(1_000 * seed + lane);
            for (long tries = MAX_TRIES * open.get(); tries > 0 && open.get() > 0; tries--) {
                visit(pick(people.shops(), random), pick(own, random), random, open);
            }
        });
    }

    private static <T> T pick(List<T> all, SplittableRandom random) {
        return all.get(random.nextInt(all.size()));
    }

    private void visit(ScenarioShop shop, ScenarioFamily family, SplittableRandom random, AtomicLong open) {
        ShadowBalance pocket = pick(family.in(shop.scheme()), random);
        long cents =
                shop.scheme().equals(people.stadjerspas()) ? SchemeDesk.PRICE : random.nextInt(MIN_CENTS, MAX_CENTS);
        if (pocket.awaitsRefund()) {
            return;
        }
        if (cents > pocket.left()) {
            String reason = family.hasPhone() ? "NotEnoughLeft" : "CardHasLess";
            books.mustFail(reason, cents, () -> shop.till().book(signedSale(shop, family, pocket, cents)));
        } else if (open.getAndDecrement() > 0) {
            books.mustWork(() -> {
                long scanned = System.nanoTime();
                Purchase purchase = buy(shop, family, pocket, cents);
                tillNanos.add(System.nanoTime() - scanned);
                if (random.nextInt(SALES_PER_REFUND) == 0) {
                    regretted.add(purchase);
                }
            });
        }
    }

    /** Runs a purchase, from the phone's code or card scan to "paid". Throws the rejection that the point of sale shows. */
    Purchase buy(ScenarioShop shop, ScenarioFamily family, ShadowBalance pocket, long cents) {
        Pay sale = family.card(pocket).isPresent()
                ? signedSale(shop, family, pocket, cents)
                : shop.till().sale(shop.till().consent(family.screen(pocket), pocket.scheme(), pocket.quantity(cents)));
        return book(shop, pocket, sale, cents);
    }

    /** Submits a sale from a point of sale. */
    Purchase book(ScenarioShop shop, ShadowBalance pocket, Pay sale, long cents) {
        PaymentId payment = shop.till().book(sale).payment();
        return new Purchase(shop, payment, books.pay(pocket, shop.iban(), cents), cents);
    }

    /** A sale signed by the beneficiary regardless of balance: by card and PIN, or by a phone that skips the payment request. */
    Pay signedSale(ScenarioShop shop, ScenarioFamily family, ShadowBalance pocket, long cents) {
        Optional<PinCard> card = family.card(pocket);
        Signer key = card.isPresent()
                ? card.get().key(pocket.scheme())
                : family.phone().keyOf(pocket.right());
        Signed<Pass> pass =
                PaperDesk.exactPass(town, key, shop.account(), shop.details().trade(), pocket.quantity(cents));
        Optional<Signed<PinCheck>> check = card.map(held -> checkPin(shop, new CheckPin(pass, held.pin())));
        return new Pay(pass, check, pass.statement().product(), pass.statement().amount(), Optional.empty());
    }

    /** If the response is lost in a restart, the beneficiary re-enters the PIN. */
    private static Signed<PinCheck> checkPin(ScenarioShop shop, CheckPin check) {
        try {
            return shop.till().client().call(check);
        } catch (OperationRejectedException e) {
            if (!e.getMessage().equals("AlreadyReceived")) {
                throw e;
            }
            return shop.till().client().call(check);
        }
    }

    /** A sale with a coupon, not yet sent. */
    Pay couponSale(ScenarioShop shop, PrintedCode coupon, Quantity amount) {
        return PaperDesk.couponSale(town, coupon, shop.account(), shop.details().trade(), amount);
    }

    /** The shops refund half of each returned purchase, or the whole visit. */
    void refundRegretted() {
        Map<ScenarioShop, List<Purchase>> byShop = regretted.stream().collect(Collectors.groupingBy(Purchase::shop));
        regretted.clear();
        ConcurrentUsers.forEach(
                byShop.values(),
                purchases -> purchases.forEach(purchase -> {
                    boolean isVisit = purchase.shop().scheme().equals(people.stadjerspas());
                    books.mustWork(() -> refund(purchase, isVisit ? purchase.cents() : purchase.cents() / 2));
                }));
    }

    void refund(Purchase purchase, long cents) {
        purchase.shop()
                .till()
                .refund(purchase.payment(), purchase.booked().pocket().quantity(cents));
        books.refund(purchase.booked(), cents);
    }

    /** Returns latency percentiles for everyday payments. */
    Map<String, Long> tillMillis() {
        long[] times = tillNanos.stream()
                .mapToLong(TimeUnit.NANOSECONDS::toMillis)
                .sorted()
                .toArray();
        Map<String, Long> percentiles = new LinkedHashMap<>();
        for (int percent : List.of(50, 95, 99)) {
            percentiles.put("p" + percent, times[times.length * percent / 100]);
        }
        percentiles.put("max", times[times.length - 1]);
        return percentiles;
    }
}
