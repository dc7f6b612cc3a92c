package org.tallystick.examples.municipality.demo.story;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.Orders.Draft;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.examples.municipality.audit.FindingRule;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.FakeBank;
import org.tallystick.examples.municipality.demo.FakeBank.Style;
import org.tallystick.examples.municipality.demo.Shopkeepers;
import org.tallystick.examples.municipality.demo.Treasury;
import org.tallystick.examples.municipality.demo.story.Population.Part;
import org.tallystick.examples.municipality.payouts.BankOperations.TaskRow;
import org.tallystick.examples.municipality.payouts.BankOperations.UploadReport;
import org.tallystick.examples.municipality.payouts.PayoutOperations.OwnPayouts;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PreparePeriod;
import org.tallystick.examples.municipality.payouts.PayoutOperations.ReportNotReceived;
import org.tallystick.examples.municipality.shops.ShopOperations.ChangeShop;
import org.tallystick.model.Hash;

/** Payout fraud attempts by the dishonest officer, once the officer's own shop has earnings. */
final class DishonestPayer {
    private static final String HIDDEN_ACCOUNT = Shopkeepers.iban("6660000001");

    private final Scene scene;
    private final DemoTown town;
    private final FraudJudge judge;
    private final AuditorsView auditor;
    private final ApplicationClient officer;
    private final ScenarioShop own;
    private final ScenarioShop victim;

    DishonestPayer(Scene scene, FraudJudge judge, ScenarioShop own) {
        this.scene = scene;
        this.town = scene.town();
        this.judge = judge;
        this.auditor = new AuditorsView(town);
        this.officer = town.officer(0);
        this.own = own;
        this.victim = scene.people().bicycleShop();
    }

    void tryAll() {
        Hash change = changesAnAccountAlone();
        Hash period = officer.submit(officer.call(PreparePeriod.of()).order());
        judge.newAttempt("officer/closes-alone", "Close a period alone, to have the own shop paid")
                .mustBeRejected("SamePerson", () -> officer.approve(period));
        officer.reject(period);
        writesAStatement(divertsAPayout(change));
        editsThePaymentFile();
        editsFileAndStatement();
    }

    /** Makes a sale so that the victim is owed money. */
    private void sell(long cents) {
        ScenarioFamily customer = scene.people().family(Part.CUSTOMER);
        scene.shopping().buy(victim, customer, customer.in(victim.scheme()).get(2), cents);
    }

    private Hash changesAnAccountAlone() {
        sell(25_785);
        Hash order = officer.prepare(
                new ChangeShop(victim.account(), victim.details().withIban(HIDDEN_ACCOUNT)));
        judge.newAttempt("officer/iban-alone", "Change a shop's IBAN alone")
                .mustBeRejected("SamePerson", () -> officer.approve(order));
        return order;
    }

    /** Returns the payment file. */
    private byte[] divertsAPayout(Hash change) {
        town.officer(1).approve(change);
        scene.books().divert(victim.iban(), HIDDEN_ACCOUNT);
        byte[] file = scene.payday().payOut();
        judge.newAttempt(
                        "officer/iban-and-back",
                        "With a careless colleague: change a shop's IBAN, close the period, and change it back")
                .mustBeDetected(
                        () -> town.carryOut(new ChangeShop(victim.account(), victim.details())),
                        back -> auditor.finding(FindingRule.ACCOUNT_CHANGED_BACK, victim.account())
                                .flatMap(finding -> auditor.accountChange(victim.account(), HIDDEN_ACCOUNT)
                                        .map(trail -> finding + "; " + trail)));
        return file;
    }

    private void writesAStatement(byte[] paidFile) {
        long cents = scene.payday().balanceOf(own.iban());
        Draft returns =
                new Treasury(town).uploadAlone(returnOf(paidFile)).order().orElseThrow();
        Hash order = officer.submit(returns);
        judge.newAttempt(
                        "officer/statement-alone",
                        "Upload a handwritten statement, by which the own shop's payout has come back")
                .mustBeRejected("SamePerson", () -> officer.approve(order));
        judge.newAttempt("officer/statement", "Have a careless colleague approve that, so that the shop is paid twice")
                .mustBeDetected(
                        () -> {
                            town.officer(1).approve(order);
                            scene.books().oweAgain(own.iban(), cents);
                            return scene.payday().payOut();
                        },
                        file -> auditor.finding(FindingRule.PAID_AGAIN, own.account()));
    }

    /** Forges the report a bank would send if the fraudster's shop account were closed, omitting the debits. */
    private byte[] returnOf(byte[] paidFile) {
        FakeBank imagined = new FakeBank(DemoTown.IBAN, FakeBank.OPENING_CENTS);
        imagined.close(own.iban());
        imagined.submit(paidFile);
        String report = new String(imagined.notification(Style.USUAL), StandardCharsets.UTF_8);
        return report.replaceFirst("<Ntry>.*?</Ntry>", "")
                .replace("MUB", "HAND")
                .getBytes(StandardCharsets.UTF_8);
    }

    private void editsThePaymentFile() {
        sell(2_000);
        scene.books().divert(victim.iban(), HIDDEN_ACCOUNT);
        UploadReport report = scene.payday().payOutChanged(file -> file.replace(victim.iban(), HIDDEN_ACCOUNT));
        judge.newAttempt(
                        "officer/edits-the-file",
                        "Put another IBAN into the approved payment file; the bank's statement is uploaded as it is")
                .mustBeDetected(report::tasks, tasks -> auditor.bankTask(tasks, "OTHER_CREDITOR"));
        Treasury treasury = new Treasury(town);
        for (TaskRow task : treasury.tasks().tasks()) {
            task.payout()
                    .filter(payout -> report.tasks().contains(task.id()))
                    .ifPresent(payout -> treasury.settle(Optional.of(task.id()), Settlement.DEBITED, payout.id()));
        }
    }

    private void editsFileAndStatement() {
        sell(1_000);
        scene.books().divert(victim.iban(), HIDDEN_ACCOUNT);
        byte[] real = scene.payday().payOutWithForgedStatement(file -> file.replace(victim.iban(), HIDDEN_ACCOUNT));
        judge.newAttempt("officer/edits-both", "Do that again, and make up a statement that a colleague confirms")
                .mustBeDetected(() -> real, statement -> auditor.otherCreditor(statement, victim.account()));
        ApplicationClient shop = victim.till().client();
        judge.newAttempt(
                        "officer/edits-both-reported",
                        "The same, while the auditor has no statement; the shop misses its money")
                .mustBeDetected(
                        () -> {
                            shop.call(new ReportNotReceived(shop.call(new OwnPayouts())
                                    .payouts()
                                    .get(0)
                                    .payout()
                                    .id()));
                            return victim.account();
                        },
                        payee -> auditor.finding(FindingRule.PAYOUT_NOT_RECEIVED, payee));
    }
}
