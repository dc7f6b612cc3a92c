package org.tallystick.examples.municipality.demo.story;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.story.FraudAttempt.FraudVerdict;
import org.tallystick.examples.municipality.demo.story.SchoolYearResults.MoneyResults;
import org.tallystick.examples.municipality.demo.story.SchoolYearResults.TimeResults;
import org.tallystick.examples.municipality.families.FamilyOperations.BlockRights;

/** Scenario: a school year, week by week, with failures and fraud attempts. */
public final class SchoolYear {
    static final int WEEKS = 52;

    private static final int WEEKS_PER_PAYOUT = 5;
    private static final List<Integer> WEEKS_WITH_KILLS = List.of(7, 21, 35);

    /** Shop payments are in progress by then. */
    private static final Executor SOON =
            CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS, task -> new Thread(task, "kill").start());

    private final Scene scene;
    private final DemoTown town;
    private final ScenarioIncidents incidents;
    private final Outages outages;
    private final FraudJudge judge;
    private final List<Double> outageSeconds = new ArrayList<>();
    private double takeoverSeconds;
    private Instant takenOver = Instant.MIN;

    private SchoolYear(Scene scene) {
        this.scene = scene;
        this.town = scene.town();
        this.incidents = new ScenarioIncidents(scene);
        this.outages = new Outages(scene);
        this.judge = new FraudJudge(() -> MoneySnapshot.now(scene));
    }

    /**
     * Runs the scenario in a new, unopened town, and then closes the town.
     *
     * @param families 28 to 9,000
     * @param payments of all families together; from 10 to 30 for each
     * @param reader gets a line for each event
     */
    public static SchoolYearResults run(DemoTown town, int families, long payments, Consumer<String> reader)
            throws IOException {
        Stopwatch duration = new Stopwatch();
        Consumer<String> log = line ->
                reader.accept(String.format(Locale.ROOT, "%5.0f s  %s  %s", duration.seconds(), town.today(), line));
        town.advance(Duration.between(town.now(), Instant.parse(town.today().getYear() + 1 + "-09-01T07:00:00Z")));
        town.enableAllGateways();
        town.open(step -> {});
        log.accept("the town is open");
        Population people = Population.settle(town, families, Math.max(6, families * 3 / 100));
        log.accept(
                families + " families have their letters; " + people.shops().size() + " shops and providers take part");
        BenefitShadowBooks books = new BenefitShadowBooks();
        people.equip(town, books);
        log.accept("phones are activated, and cards printed");
        Scene scene = new Scene(town, people, books, new Shopping(town, people, books), new Payday(town, books), log);
        return new SchoolYear(scene).fromTheFirstDay(payments, duration);
    }

    private SchoolYearResults fromTheFirstDay(long payments, Stopwatch duration) throws IOException {
        BenefitShadowBooks books = scene.books();
        double firstRestart = outages.restart();
        for (int week = 0; week < WEEKS; week++) {
            week(week, (payments - 1) * (week + 1) / WEEKS);
            town.advance(Duration.ofDays(week < WEEKS - 1 ? 7 : 0));
        }
        double lastRestart = outages.restart(); // makes the year's last payment
        books.compare("payments", payments, books.payments());

        town.advance(Duration.ofDays(10));
        incidents.mustRejectASale("OutsideTerm");
        scene.payday().payOut();
        YearEnd end = new YearEnd(scene);
        MoneyResults money = new MoneyResults(end.compareBooks(), scene.payday().paid(), books.overspent());
        scene.log().accept("the auditor's findings: " + new AuditorsView(town).findingsByRule());
        hopesOnTheLostServer(end);
        boolean rootsEqual = NodeReader.rootsEqual(town);
        scene.log().accept("the books are compared, and a family is erased");
        Map<String, Long> personalData = end.searchPersonalData();
        return new SchoolYearResults(
                scene.people().families().size(),
                scene.people().shops().size(),
                books.payments(),
                money,
                books.unexpectedRejections(),
                books.expectedRejections(),
                books.differences(),
                rootsEqual,
                personalData,
                judge.attempts(),
                new TimeResults(
                        scene.shopping().tillMillis(),
                        outageSeconds,
                        takeoverSeconds,
                        firstRestart,
                        lastRestart,
                        duration.seconds()));
    }

    private void week(int week, long paymentsByItsEnd) throws IOException {
        incidents.ofFamilies(week);
        events(week);
        if (week % WEEKS_PER_PAYOUT == 0) { // just after a payout, so no earnings cover them
            scene.shopping().refundRegretted();
        }
        CompletableFuture<Void> kill = WEEKS_WITH_KILLS.contains(week)
                ? CompletableFuture.runAsync(
                        () -> outageSeconds.add(outages.killTwo(WEEKS_WITH_KILLS.indexOf(week))), SOON)
                : CompletableFuture.completedFuture(null);
        scene.shopping().until(paymentsByItsEnd, week);
        kill.join();
        if (week % WEEKS_PER_PAYOUT == WEEKS_PER_PAYOUT - 1) {
            scene.payday().payOut();
            scene.log().accept(scene.books().payments() + " payments so far; the shops are paid");
        }
    }

    private void events(int week) throws IOException {
        switch (week) {
            case 1, 27 -> incidents.sameListAgain();
            case 3 -> incidents.twoConcurrentTills();
            case 6 -> fraud("a shop", new DishonestShop(scene, judge)::tryAll);
            case 9 -> scene.payday().closeAccount(scene.people().bicycleShop().iban());
            case 11 -> incidents.stoppedScheme();
            case 15 -> scene.payday().reopenAccount(scene.people().bicycleShop().iban());
            case 19 -> incidents.changedContract();
            case 22 -> fraud("an officer", new DishonestOfficer(scene, judge)::tryAll);
            case 26 -> {
                takenOver = town.now();
                takeoverSeconds = outages.takeOver();
            }
            case 31 -> fraud("a parent", new DishonestParent(scene, judge)::tryAll);
            case 38 -> fraud("the holder of the service's key", new StolenServiceKey(scene, judge)::tryAll);
            case 43 -> {
                fraud("an issuer with a limit", new LimitedIssuer(scene, judge)::tryAll);
                fraud("a thief of the sign-in key", new StolenSignInKey(scene.town(), judge)::tryAll);
            }
            default -> {}
        }
    }

    private void fraud(String who, Runnable attempts) {
        int before = judge.attempts().size();
        attempts.run();
        Map<FraudVerdict, Long> verdicts = judge.attempts().stream()
                .skip(before)
                .collect(Collectors.groupingBy(FraudAttempt::verdict, TreeMap::new, Collectors.counting()));
        scene.log().accept(who + " tries to steal: " + verdicts);
    }

    private void hopesOnTheLostServer(YearEnd end) {
        AuditorsView auditor = new AuditorsView(town);
        judge.newAttempt(
                        "officer/lost-log",
                        "Count on restarts and the loss of the server to wipe out who blocked the robbed family")
                .mustBeDetected(
                        () -> takenOver,
                        before -> auditor.journalEntry(DemoTown.OFFICERS.get(0), BlockRights.class, before));
        judge.newAttempt(
                        "service-key/old-server",
                        "Keep the old server's files after the takeover, while a family is erased")
                .mustBeDetected(end::eraseAFamily, auditor::incompleteErasure);
    }
}
