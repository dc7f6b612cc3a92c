package org.tallystick.examples.municipality.demo;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.api.BlockRef;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.contracts.entitlement.EntitlementRecords.Redeem;
import org.tallystick.contracts.entitlement.EntitlementRecords.RightOf;
import org.tallystick.contracts.entitlement.EntitlementRecords.State;
import org.tallystick.examples.municipality.Casework;
import org.tallystick.examples.municipality.Casework.Expense;
import org.tallystick.examples.municipality.TownNode;
import org.tallystick.examples.municipality.demo.Townsfolk.Purse;
import org.tallystick.examples.municipality.demo.Townsfolk.Resident;
import org.tallystick.examples.municipality.demo.Townsfolk.Shopkeeper;
import org.tallystick.model.Bytes;
import tools.jackson.databind.JsonNode;

/** A year in the town, week by week, with what goes wrong in one. */
final class SchoolYear {
    /** The figures of a year in which all went right. */
    static final Map<String, Object> SOUND = Map.of(
            "overspent",
            0L,
            "wrong_refusals",
            0L,
            "personal_data_found",
            0L,
            "roots_equal",
            true,
            "differences",
            List.of());

    private static final int WEEKS = 52;
    private static final int TILLS_AT_ONCE = 24;

    private final MadeUpTown town;
    private final Consumer<String> log;
    private final ExecutorService people = Executors.newCachedThreadPool();
    private final MadeUpBank bank = new MadeUpBank();
    private final Queue<Long> tillNanos = new ConcurrentLinkedQueue<>();
    private final Queue<Runnable> refunds = new ConcurrentLinkedQueue<>();
    private final List<Double> outages = new ArrayList<>();
    private final Map<String, Object> report = new LinkedHashMap<>();
    private final long began = System.nanoTime();
    private Townsfolk folk;
    private SecondBooks books;

    SchoolYear(MadeUpTown town, Consumer<String> log) {
        this.town = town;
        this.log = line ->
                log.accept(String.format(Locale.ROOT, "%5.0f s  %s  %s", secondsSince(began), town.today(), line));
    }

    /** Lives the year in a town that is not open yet, with 30 payments for each family, and gives the figures. */
    Map<String, Object> live(int families) throws IOException {
        try {
            town.advance(Duration.between(town.now(), Instant.parse(town.today().getYear() + 1 + "-09-01T07:00:00Z")));
            town.open();
            folk = new Townsfolk(town);
            folk.settle(families, Math.max(6, families * 3 / 100));
            books = new SecondBooks(folk);
            log.accept(
                    families + " families have their letters; " + folk.shops.size() + " shops and providers take part");
            together(40, lane -> {
                for (int i = lane; i < families; i += 40) {
                    if (i % 25 == 24) {
                        folk.giveCards(folk.residents.get(i));
                    } else {
                        folk.activate(folk.residents.get(i));
                    }
                }
            });
            log.accept("phones are activated, and cards printed");
            for (int week = 0; week < WEEKS; week++) {
                week(week, 30L * families * (week + 1) / WEEKS);
            }
            endOfYear();
            return report;
        } finally {
            people.shutdownNow();
        }
    }

    private void week(int week, long paymentsByItsEnd) throws IOException {
        books.mustWork(() -> mishaps(week));
        if (week == 26) {
            takeOver();
        }
        for (int due = week % 5 == 0 ? refunds.size() : 0, i = 0; i < due; i += TILLS_AT_ONCE) {
            together(TILLS_AT_ONCE, any -> Optional.ofNullable(refunds.poll()).ifPresent(books::mustWork));
        }
        CompletableFuture<Void> kill = week % 14 == 7 && week < 40
                ? CompletableFuture.runAsync(
                        () -> killTwo(week / 14), CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS, people))
                : CompletableFuture.completedFuture(null);
        AtomicLong open = new AtomicLong(paymentsByItsEnd - books.payments.get());
        together(TILLS_AT_ONCE, lane -> shop(lane, new SplittableRandom(1_000L * week + lane), open));
        kill.join();
        if (week % 5 == 4) {
            payOut();
            log.accept(books.payments + " payments so far; the shops are paid");
        }
        later(Duration.ofDays(week == 26 ? 6 : 7));
    }

    private void later(Duration by) {
        town.advance(by);
        folk.officer = town.staff(Casework.TOWN);
    }

    private void together(int lanes, IntConsumer work) {
        IntStream.range(0, lanes)
                .mapToObj(lane -> CompletableFuture.runAsync(() -> work.accept(lane), people))
                .toList()
                .forEach(CompletableFuture::join);
    }

    /** Each lane serves its own families. The first family is kept for the mishaps. */
    private void shop(int lane, SplittableRandom random, AtomicLong open) {
        List<Resident> own = IntStream.range(1, folk.residents.size())
                .filter(i -> i % TILLS_AT_ONCE == lane)
                .mapToObj(folk.residents::get)
                .toList();
        for (long tries = 10 * open.get(); tries > 0 && open.get() > 0; tries--) {
            Shopkeeper shop = pick(folk.shops, random);
            Purse purse = pick(pick(own, random).in(folk.schemeOf(shop)), random);
            long units = folk.schemeOf(shop).equals(folk.stadjerspas) ? 1 : 200 + random.nextInt(2_700);
            if (units > purse.left) {
                books.mustFail(
                        purse.left == 0 ? "NothingLeft" : "NotEnoughLeft",
                        purse,
                        units,
                        () -> folk.pay(shop, purse, units));
                if (purse.pin.isEmpty()) { // a till that ignores its scan
                    books.mustFail(
                            "NotEnoughLeft",
                            purse,
                            units,
                            () -> folk.send(shop, folk.sale(shop, purse, units, town.now())));
                }
            } else if (open.getAndDecrement() > 0) {
                books.mustWork(() -> {
                    long scanned = System.nanoTime();
                    Redeem sale = folk.pay(shop, purse, units);
                    tillNanos.add(System.nanoTime() - scanned);
                    books.book(purse, shop.business().iban(), units);
                    if (random.nextInt(60) == 0) { // it comes after the next payout
                        refunds.add(() -> {
                            folk.refund(shop, sale, (units + 1) / 2);
                            books.book(purse, shop.business().iban(), -(units + 1) / 2);
                        });
                    }
                });
            }
        }
    }

    private static <T> T pick(List<T> all, SplittableRandom random) {
        return all.get(random.nextInt(all.size()));
    }

    private void mishaps(int week) {
        List<Resident> some = folk.residents.stream()
                .skip(1 + (long) week * (folk.residents.size() - 10) / WEEKS)
                .filter(resident -> resident.phone != null)
                .limit(1 + folk.residents.size() / 200)
                .toList();
        switch (week % 6) {
            case 0 -> together(some.size(), i -> books.mustWork(() -> schoolBill(some.get(i), (week + i) % 4 == 2)));
            case 2 -> together(some.size(), i -> books.mustWork(() -> lostPhone(some.get(i))));
            case 4 -> offlineTill(some);
            default -> {}
        }
        switch (week) {
            case 1, 27 -> {
                folk.upload(folk.kindpakket);
                log.accept("the same list is uploaded again");
            }
            case 3 -> twoTillsAtOnce();
            case 9 -> bank.closed.add(folk.shops.get(0).business().iban());
            case 11 -> stoppedScheme();
            case 15 -> {
                bank.closed.clear();
                folk.officer.call(
                        "setAccount",
                        "id",
                        folk.shops.get(0).till().account,
                        "iban",
                        folk.shops.get(0).business().iban());
            }
            case 19 -> changedContract();
            default -> {}
        }
    }

    private void schoolBill(Resident resident, boolean declined) {
        Purse purse = resident.in(folk.schoolCosts).get(0);
        long cents = purse.left / 2;
        JsonNode claim = folk.claim(resident, purse, cents, declined ? Expense.OTHER : Expense.TRIP);
        folk.officer.call(
                "decide",
                "id",
                claim.get("id"),
                "approved",
                !declined,
                "reason",
                "Dear " + resident.home.name() + ", we have seen the bill.");
        books.book(purse, resident.home.iban(), declined ? 0 : cents);
    }

    private void lostPhone(Resident resident) {
        resident.letter =
                folk.officer.call("newLetter", "id", resident.id).get("code").asString();
        Purse found = resident.in(folk.kindpakket).get(0);
        Shopkeeper shop = folk.shops.get(0);
        books.mustFail("NotEnoughLeft", found, 100, () -> folk.send(shop, folk.sale(shop, found, 100, town.now())));
        folk.activate(resident);
    }

    /** The pool keeps its sales for half an hour, then sends each twice. The theatre was shown the same codes. */
    private void offlineTill(List<Resident> swimmers) {
        Shopkeeper pool = folk.shops.get(1);
        String working =
                pool.till().call("workingCards", "scheme", folk.stadjerspas).toString();
        List<Purse> purses = swimmers.stream()
                .map(resident -> resident.in(folk.stadjerspas).get(0))
                .filter(purse -> purse.left > 0)
                .toList();
        List<Redeem> kept = purses.stream()
                .map(purse -> folk.sale(pool, purse, 1, town.now()))
                .toList();
        town.advance(Duration.ofMinutes(30));
        together(
                kept.size(),
                i -> books.mustWork(() -> {
                    books.compare(
                            "known offline",
                            true,
                            working.contains(
                                    kept.get(i).pass().signer().toString().substring(0, 20)));
                    folk.send(pool, folk.send(pool, kept.get(i)));
                    books.book(purses.get(i), pool.business().iban(), 1);
                    books.mustFail(
                            "StatementRejected", purses.get(i), 1, () -> folk.send(folk.shops.get(3), kept.get(i)));
                }));
    }

    private void twoTillsAtOnce() {
        Purse purse = folk.residents.get(0).in(folk.kindpakket).get(1);
        long all = purse.left;
        together(2, i -> {
            Shopkeeper shop = folk.shops.get(2 * i);
            if (shop.till().submit(folk.sale(shop, purse, all, town.now())).isMissingNode()) {
                books.book(purse, shop.business().iban(), all);
            }
        });
        books.compare("left after two tills at once", 0L, purse.left);
    }

    private void stoppedScheme() {
        Purse purse = folk.residents.get(0).in(folk.kindpakket).get(0);
        Shopkeeper shop = folk.shops.get(0);
        folk.officer.call("setState", "scheme", folk.kindpakket, "state", State.PAUSED);
        books.mustFail("WrongState", purse, 100, () -> folk.send(shop, folk.sale(shop, purse, 100, town.now())));
        folk.officer.call("setState", "scheme", folk.kindpakket, "state", State.ACTIVE);
        log.accept("a scheme was stopped, and goes on");
    }

    /** A paper list from before Christmas is too late for version 1. */
    private void changedContract() {
        Purse purse = folk.residents.get(0).in(folk.stadjerspas).get(0);
        Shopkeeper pool = folk.shops.get(1);
        Redeem late = folk.sale(pool, folk.coupon(purse.owner, 1), 1, town.now().minus(Duration.ofDays(21)));
        books.mustFail("TooLate", purse, 1, () -> folk.send(pool, late));
        town.release(TownNode.secondVersion());
        TownClient.until(
                "version 2", () -> Optional.of(pool.till().submit(late)).filter(JsonNode::isMissingNode));
        books.book(purse, pool.business().iban(), 1);
        log.accept("version 2 of the contract is in force, and takes a late paper list");
    }

    private void killTwo(int turn) {
        List<String> victims = new ArrayList<>(List.of(MadeUpTown.AUDITOR, MadeUpTown.NEIGHBOUR, Casework.TOWN));
        victims.remove(turn);
        long killed = System.nanoTime();
        victims.forEach(town::stop);
        victims.forEach(town::start);
        victims.forEach(town::awaitServing);
        outages.add(secondsSince(killed));
        log.accept(victims + " were killed, and are back after " + secondsSince(killed) + " s");
    }

    /** What was printed after the backup must work too. */
    private void takeOver() throws IOException {
        folk.officer.call("backUp");
        later(Duration.ofDays(1));
        Resident resident = folk.residents.get(0);
        Purse purse = resident.in(folk.stadjerspas).get(0);
        Purse coupon = folk.coupon(purse.owner, 1);
        resident.letter =
                folk.officer.call("newLetter", "id", resident.id).get("code").asString();
        long gone = System.nanoTime();
        town.takeOver();
        books.mustWork(() -> {
            folk.activate(resident);
            folk.pay(folk.shops.get(1), coupon, 1);
            books.book(purse, folk.shops.get(1).business().iban(), 1);
        });
        report.put("takeover_s", secondsSince(gone));
        log.accept("the neighbour has taken over in " + secondsSince(gone) + " s");
    }

    /** Every step twice. */
    private void payOut() {
        long period = folk.officer.call("payouts").get("period").asLong();
        List<byte[]> statements = new ArrayList<>();
        for (int again = 0; again < 2; again++) {
            folk.officer.call("closePeriod", "period", period);
            statements.add(bank.execute(
                    folk.officer.call("paymentFile", "period", period).asString()));
        }
        statements.forEach(statement -> folk.officer.call("readStatement", "file", statement));
    }

    private void endOfYear() throws IOException {
        later(Duration.ofDays(3));
        Purse purse = folk.residents.get(0).in(folk.kindpakket).get(0);
        Shopkeeper shop = folk.shops.get(0);
        books.mustFail("OutsideTerm", purse, 100, () -> folk.send(shop, folk.sale(shop, purse, 100, town.now())));
        payOut();
        folk.officer.call("eraseFamily", "id", folk.residents.get(1).id);
        TownClient.until(
                "the receipt",
                () -> town.ledger()
                        .query(new AttachmentRecords.ReceiptOf(1))
                        .join()
                        .filter(receipt -> receipt.missing().isEmpty()));
        compareBooks();
        report.put("roots_equal", rootsEqual());
        List<String> personal = Stream.concat(
                        folk.residents.stream().flatMap(resident -> resident.home.personalData()),
                        folk.shops.stream()
                                .flatMap(keeper -> Stream.of(
                                        keeper.business().name(),
                                        keeper.business().iban())))
                .toList();
        books.compare(
                "the search finds planted data",
                true,
                new PersonalDataSearch(personal.stream()).search(Bytes.utf8(personal.toString())) >= personal.size());
        report.put("personal_data_found", new PersonalDataSearch(personal.stream()).search(town));
        long[] times = tillNanos.stream()
                .mapToLong(TimeUnit.NANOSECONDS::toMillis)
                .sorted()
                .toArray();
        report.put(
                "till_ms",
                new TreeMap<>(Map.of(
                        "p50",
                        times[times.length / 2],
                        "p95",
                        times[times.length * 95 / 100],
                        "p99",
                        times[times.length * 99 / 100],
                        "max",
                        times[times.length - 1])));
        report.put("outages_s", outages);
        report.put("families", folk.residents.size());
        report.put("shops", folk.shops.size());
        report.put("payments", books.payments.get());
        report.put("right_refusals", books.rightRefusals);
        report.put("differences", books.differences.stream().limit(20).toList());
        report.put("duration_s", secondsSince(began));
    }

    /** With the auditor's application, each right on the ledger, and each account at the bank. */
    private void compareBooks() {
        JsonNode totals = town.staff(MadeUpTown.AUDITOR).call("totals");
        books.totals.put("left", books.left());
        for (String name : List.of("granted", "paid", "refunded", "left")) {
            long sum = totals.valueStream()
                    .mapToLong(total -> total.get(name).asLong()
                            + (name.equals("left") ? total.get("lapsed").asLong() : 0))
                    .sum();
            report.put(name, sum);
            books.compare(name, books.totals.getOrDefault(name, 0L), sum);
        }
        folk.residents.stream()
                .flatMap(resident -> resident.purses.stream())
                .forEach(purse -> books.compare(
                        "a right",
                        purse.left,
                        town.ledger()
                                .query(new RightOf(purse.owner))
                                .join()
                                .orElseThrow()
                                .budget()
                                .left()
                                .units()));
        for (JsonNode owed : folk.officer.call("payouts").get("owed")) { // refunds above a shop's last sales
            bank.received.merge(
                    owed.get("iban").asString(), Math.min(0, owed.get("cents").asLong()), Long::sum);
        }
        books.earned.values().removeIf(cents -> cents == 0);
        books.compare("the bank", books.earned, bank.received);
        books.compare("payments", 30L * folk.residents.size(), books.payments.get());
        report.put("overspent", books.overspent.get());
        report.put("wrong_refusals", books.wrongRefusals.get());
    }

    private boolean rootsEqual() {
        BlockRef head = town.ledger().head();
        return MadeUpTown.ORGANISATIONS.stream().allMatch(name -> {
            town.staff(name); // signing in waits until that node has a later block
            return town.governor(name)
                    .get("/v1/blocks/" + head.height())
                    .contains(head.stateRoot().toHex());
        });
    }

    private static double secondsSince(long nanos) {
        return Math.round((System.nanoTime() - nanos) / 1e8) / 10.0;
    }
}
